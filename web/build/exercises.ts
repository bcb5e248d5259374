import guest from 'virtual:guest';
import { openNodeSandbox } from '../../core/node/sandbox.ts';
import type { StoryScene } from '../../core/pictures/stage/read/cast.ts';
import { exercises } from '../../lessons/exercises.ts';
import { lessons } from '../../lessons/index.ts';
import { attackOn } from '../../lessons/kit/exercise/attack.ts';
import type { Exercise, ExerciseTask } from '../../lessons/kit/exercise/exercise.ts';
import { wordsOf } from '../../core/text/verdict.ts';
import { type JudgedProgram, verdictOfRun } from '../../lessons/kit/exercise/judge.ts';
import { loadProgram, playExercise } from '../../lessons/kit/exercise/play.ts';
import { withRematch } from '../../lessons/kit/exercise/rematch.ts';
import { lessonIdOf } from '../../lessons/kit/exercise/setting.ts';
import { exerciseTake } from '../../lessons/kit/exercise/take.ts';
import { storyScene } from '../../lessons/kit/stage.ts';
import { type CodeOutcome, preparedSources } from '../exercise/outcome.ts';
import { cachedAsync } from './generator/cache.ts';
import { resultOf } from './searches/saved.ts';
import { exerciseSearch } from './searches/searches.ts';
import { dataModule, lazyImports, type Targets, targetsFor } from './target.ts';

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
  const { id, goal, brief, titles, start, calls, edits, hints, notTried } = exercise;
  const task: ExerciseTask = { id, goal, brief, titles, start, calls, edits, hints, notTried };
  const stages = preparedSources(task).map((_, at) => moduleOf(`stage-${id}-${at}`));
  const outcomeAt = (at: number) => preparedOutcome(exercise, at);
  async function make(): Promise<string> {
    const outcomes = await Promise.all(stages.map((_, at) => outcomeAt(at)));
    const verdicts = outcomes.map(({ verdict }) => verdict);
    return `${dataModule(verdicts, 'verdicts')}
export const task = ${JSON.stringify(task)};
export const scene = ${JSON.stringify(sceneOf(exercise))};
export const rematch = ${JSON.stringify(outcomes[0]!.take!.plan)};
export const takes = Object.values(${lazyImports(stages, (name) => name)});`;
  }
  return {
    ...targetsFor([...stages.entries()], ([at, name]) => ({
      [name]: { kind: 'module', group: 'QuickJS', make: async () => dataModule((await outcomeAt(at)).take) },
    })),
    [moduleOf(id)]: { kind: 'module', needs: stages, make },
  };
}

function sceneOf(exercise: Exercise): StoryScene {
  return storyScene(lessons.find(({ id }) => id === lessonIdOf(exercise.id))!);
}

function preparedOutcome(exercise: Exercise, at: number): Promise<CodeOutcome> {
  return cachedAsync(['exercise', exercise.id, at, sceneOf(exercise)], () => judgePrepared(exercise, at));
}

/** Plays and judges the run that the opponent found. @throws if the saved verdict no longer fits that run. */
async function replayVerdict(exercise: Exercise, at: number): Promise<JudgedProgram> {
  const { verdict, plan } = await resultOf(exerciseSearch(exercise, at, guest));
  if (!plan) return { verdict };
  const program = loadProgram(await openNodeSandbox(guest), exercise, preparedSources(exercise)[at]!);
  const run = playExercise(program, plan);
  const replayed = { ...verdictOfRun(exercise, run), runs: verdict.runs };
  if (replayed.failure !== verdict.failure)
    throw new Error(`${exercise.id}: a saved verdict is out of date. Run "npm run searches".`);
  return { verdict: run.failure ? replayed : verdict, run, program };
}

/** @throws unless the edit marked `holds` holds, and the rest run and fail. */
async function judgePrepared(exercise: Exercise, at: number): Promise<CodeOutcome> {
  const judged = await replayVerdict(exercise, at);
  const start = judged.verdict.status === 'holds' && at > 0 ? await preparedOutcome(exercise, 0) : undefined;
  const { verdict, run, program } = withRematch(judged, start?.take?.plan);
  const { label = 'the starting code', holds = false } = exercise.edits[at - 1] ?? {};
  if (!run || verdict.failure === 'error' || verdict.status !== (holds ? 'holds' : 'broken'))
    throw new Error(`${exercise.id}: "${label}" should ${holds ? 'hold' : 'run and fail'}, but: ${wordsOf(verdict)}`);
  return { verdict, take: exerciseTake(exercise, run, sceneOf(exercise), attackOn(program!, run)) };
}
