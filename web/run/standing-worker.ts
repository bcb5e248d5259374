import type { RunReply, RunJob } from './job.ts';

/** A worker that stays, until `signal` ends it, for answers that take less time than to start one; it starts with the first job. */
export function createStandingWorker(hear: (answer: RunReply) => void, signal?: AbortSignal): (job: RunJob) => void {
  let worker: Worker | undefined;
  return (job) => {
    if (signal?.aborted) return;
    worker ??= startWorker(hear);
    signal?.addEventListener('abort', () => worker?.terminate(), { once: true });
    worker.postMessage(job);
  };
}

export function startWorker(hear: (answer: RunReply) => void): Worker {
  const worker = new Worker(new URL('./run.worker.ts', import.meta.url), { type: 'module' });
  worker.addEventListener('message', ({ data }: MessageEvent<RunReply>) => hear(data));
  worker.addEventListener('error', ({ message }) => hear({ kind: 'failed', why: message }));
  return worker;
}
