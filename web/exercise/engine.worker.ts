/** Runs a reader's code. Every job gets a sandbox of its own, which is opened while the reader is still typing. */
import wasmUrl from '@jitl/quickjs-wasmfile-release-sync/wasm?url';
import guest from 'virtual:guest';
import { openSandbox, type Sandbox } from '../../core/sandbox/sandbox.ts';
import type { OpponentProgress, RunPlan } from '../../core/search/opponent.ts';
import type { ProgramSource } from '../../core/trace/record.ts';
import type { Exercise } from '../../lessons/kit/exercise/exercise.ts';
import { judgeInSteps, verdictOfRun } from '../../lessons/kit/exercise/judge.ts';
import { loadProgram, playExercise } from '../../lessons/kit/exercise/play.ts';
import { withRematch } from '../../lessons/kit/exercise/rematch.ts';
import { debuggedExercise } from '../../lessons/kit/exercise/stage.ts';
import { exerciseFigure } from '../../lessons/kit/exercise/views.ts';
import { gunzip } from '../gunzip.ts';
import { nextTask, onJob } from '../worker.ts';
import type { CodeOutcome, StagedOutcome } from './outcome.ts';

export interface EngineJob {
  id: string;
  /** Without it, the job only loads the engine and the exercise, and warms them up. */
  source?: ProgramSource;
  /** Stages this one run. Without it, the opponent searches. */
  plan?: RunPlan;
  /** The run that broke the starting code. It is shown if the search finds nothing. */
  rematch?: RunPlan;
}

/** The first progress says that the engine has loaded. */
export type EngineReply = OpponentProgress | CodeOutcome | StagedOutcome;

/** Not `compileStreaming`, which depends on the host's content type. */
async function compileQuickJs(): Promise<WebAssembly.Module> {
  const response = await fetch(wasmUrl).catch(() => undefined);
  if (!response?.ok) throw new Error('the download failed');
  const bytes = await (await gunzip(response)).arrayBuffer();
  try {
    return await WebAssembly.compile(bytes);
  } catch (cause) {
    throw new Error('WebAssembly isn’t allowed here', { cause });
  }
}

const files = import.meta.glob<Record<string, Exercise | Exercise[]>>('../../lessons/*/exercise.ts');

/** Loads only its lesson's file. */
async function findExercise(id: string): Promise<Exercise> {
  const file = await files[`../../lessons/${id.replace(/-\d+$/, '')}/exercise.ts`]!();
  return Object.values(file)
    .flat()
    .find((exercise) => exercise.id === id)!;
}

const compiled = compileQuickJs();
const open = async (): Promise<Sandbox> => openSandbox({ wasmModule: await compiled, guest });
let nextSandbox = open();
let hasHadCode = false;

/** The first runs are several times slower than later ones, so the solution is tried until the reader's code arrives. */
async function warmUp(exercise: Exercise): Promise<void> {
  const { source } = exercise.edits.find(({ holds }) => holds)!;
  let steps: Iterator<OpponentProgress> | undefined;
  for (await nextTask(); !hasHadCode; await nextTask()) {
    steps ??= judgeInSteps(await open(), exercise, source);
    if (steps.next().done) return;
  }
}

onJob<EngineJob, EngineReply>(async ({ id, source, plan, rematch }, reply) => {
  const [sandbox, exercise] = await Promise.all([nextSandbox, findExercise(id)]);
  if (!source) return warmUp(exercise);
  hasHadCode = true;
  nextSandbox = nextTask().then(open);
  reply({ runs: 0, part: 0 });
  if (plan) {
    const run = playExercise(loadProgram(sandbox, exercise, source), plan);
    const debugged = debuggedExercise(exercise, run);
    reply({ verdict: verdictOfRun(exercise, run), run: { plan, figure: debugged.figure }, debugged });
    return;
  }
  const steps = judgeInSteps(sandbox, exercise, source);
  let step = steps.next();
  for (; !step.done; step = steps.next()) reply(step.value);
  const { verdict, run, caption } = withRematch(step.value, rematch);
  if (!run) return reply({ verdict });
  // Runaway code can leave a trace that takes seconds to stage.
  const debugged = verdict.verdict === 'error' || run.isCutShort ? undefined : debuggedExercise(exercise, run);
  reply({
    verdict,
    run: { plan: run.plan, figure: debugged?.figure ?? exerciseFigure(exercise, run), caption },
    debugged,
  });
});
