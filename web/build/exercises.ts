import guest from 'virtual:guest';
import { openNodeSandbox } from '../../core/node/sandbox.ts';
import { exercises } from '../../lessons/exercises.ts';
import type { Exercise, ExerciseTask } from '../../lessons/kit/exercise/exercise.ts';
import { judgeProgram } from '../../lessons/kit/exercise/judge.ts';
import { withRematch } from '../../lessons/kit/exercise/rematch.ts';
import { debuggedExercise } from '../../lessons/kit/exercise/stage.ts';
import { preparedSources, type StagedOutcome } from '../exercise/outcome.ts';
import { dataModule } from './deflate.ts';
import { cachedAsync } from './generator/cache.ts';
import { lazyImports, type Targets, targetsFor } from './target.ts';

const moduleOf = (id: string): string => `zootrope:exercise/exercise-${id}`;

/** Judges each exercise's start and edits, so that a reader who only presses needs no engine. */
export function exerciseTargets(): Targets {
  const ids = exercises.map(({ id }) => id);
  return {
    'zootrope:exercises': { kind: 'module', make: () => `export const exercises = ${lazyImports(ids, moduleOf)};` },
    ...targetsFor(exercises, modulesOf),
  };
}

function modulesOf(exercise: Exercise): Targets {
  const { id, goal, titles, start, calls, edits, hints, notTried } = exercise;
  const task: ExerciseTask = { id, goal, titles, start, calls, edits, hints, notTried };
  const stages = preparedSources(task).map((_, at) => moduleOf(`stage-${id}-${at}`));
  const outcomeAt = (at: number) => preparedOutcome(exercise, at);
  async function make(): Promise<string> {
    const outcomes = await Promise.all(stages.map((_, at) => outcomeAt(at)));
    const withoutStages = outcomes.map(({ verdict, run }) => ({ verdict, run }));
    return `${dataModule(withoutStages, 'outcomes')}
export const task = ${JSON.stringify(task)};
export const stages = Object.values(${lazyImports(stages, (name) => name)});`;
  }
  return {
    ...targetsFor([...stages.entries()], ([at, name]) => ({
      [name]: { kind: 'module', make: async () => stageModule(await outcomeAt(at)) },
    })),
    [moduleOf(id)]: { kind: 'module', needs: stages, make },
  };
}

/** The page has the figure already, and a prepared run takes no faults. */
function stageModule({ debugged: { stage, why, keySteps } }: StagedOutcome): string {
  return dataModule({ stage, why: { ...why, nodeOf: Array.from(why.nodeOf) }, keySteps });
}

function preparedOutcome(exercise: Exercise, at: number): Promise<StagedOutcome> {
  return cachedAsync(['exercise', exercise.id, at], () => judgePrepared(exercise, at));
}

/** @throws unless the edit marked `holds` holds, and the rest run and fail. */
async function judgePrepared(exercise: Exercise, at: number): Promise<StagedOutcome> {
  const sandbox = await openNodeSandbox(guest);
  const judged = judgeProgram(sandbox, exercise, preparedSources(exercise)[at]!);
  const start = judged.verdict.verdict === 'holds' && at > 0 ? await preparedOutcome(exercise, 0) : undefined;
  const { verdict, run, caption } = withRematch(judged, start?.run?.plan);
  const { label = 'the starting code', holds = false } = exercise.edits[at - 1] ?? {};
  if (!run || verdict.verdict === 'error' || holds !== (verdict.verdict === 'holds'))
    throw new Error(`${exercise.id}: "${label}" should ${holds ? 'hold' : 'run and fail'}, but: ${verdict.text}`);
  const debugged = debuggedExercise(exercise, run);
  return { verdict, run: { plan: run.plan, figure: debugged.figure, caption }, debugged };
}
