/** Simulates the run at an address, each job in a worker of its own. All functions throw as `ask` does. */
import type { Timeline } from '../../core/pictures/timeline/timeline.ts';
import type { RunAddress } from '../address/address.ts';
import { ask, nextTask } from '../worker.ts';
import { createRunWorker, type RunReplies, type RunResult, type RunTask } from './job.ts';
import { fetchRecording } from './fetch-recording.ts';
import { recordingOf } from './recordings.ts';

export async function runOnce(run: RunAddress, signal?: AbortSignal): Promise<RunResult> {
  return (await onlyReply(run, { kind: 'run', seed: run.seed }, signal)).run;
}

/** Reads the recording of the run on a real ensemble. */
export async function readRecorded(run: RunAddress, signal: AbortSignal): Promise<RunResult> {
  const ndjson = await fetchRecording(recordingOf(run) ?? '', signal);
  return (await onlyReply(run, { kind: 'read', ndjson }, signal)).run;
}

/** @returns the trace as NDJSON. */
export async function saveOnce(run: RunAddress): Promise<string> {
  return (await onlyReply(run, { kind: 'save', seed: run.seed })).ndjson;
}

export async function requestFigure(run: RunAddress, signal?: AbortSignal): Promise<Timeline> {
  return (await onlyReply(run, { kind: 'draw', seed: run.seed }, signal)).figure;
}

export async function* runTask<Kind extends RunTask['kind']>(
  { lesson, variant, knobs, decisions }: RunAddress,
  task: RunTask & { kind: Kind },
  signal?: AbortSignal,
): AsyncGenerator<RunReplies[Kind], void> {
  const worker = createRunWorker<Kind>();
  // Reactive objects can't be cloned, so they are copied.
  const job = { lesson: lesson.id, variant: variant.id, knobs: { ...knobs }, decisions: [...decisions], task };
  try {
    yield* ask(worker, job, signal);
  } finally {
    worker.stop();
  }
}

async function onlyReply<Kind extends RunTask['kind']>(
  run: RunAddress,
  task: RunTask & { kind: Kind },
  signal?: AbortSignal,
): Promise<RunReplies[Kind]> {
  for await (const reply of runTask<Kind>(run, task, signal)) {
    // Deserializing a run takes a while. Rendering it in the same task would make that a long one.
    await nextTask();
    signal?.throwIfAborted();
    return reply;
  }
  throw new Error(`the task "${task.kind}" has no result`);
}
