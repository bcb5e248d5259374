import type { MapWorkerReply, TextJob } from './text.worker.ts';

/** Runs a reader's text, off the main thread. */
export interface TextWorker {
  ask: (job: TextJob) => void;
  hear: (listener: (answer: MapWorkerReply) => void) => void;
}

/** @returns as many as there are processors: the first for all that is asked for once. */
export function startTextWorkers(): [TextWorker, ...TextWorker[]] {
  const others = Math.min(navigator.hardwareConcurrency || 1, 4) - 1;
  return [startWorker(), ...Array.from({ length: others }, startWorker)];
}

export function startWorker(): TextWorker {
  const worker = new Worker(new URL('./text.worker.ts', import.meta.url), { type: 'module' });
  return {
    ask: (job) => worker.postMessage(job),
    hear: (listener) => worker.addEventListener('message', ({ data }: MessageEvent<MapWorkerReply>) => listener(data)),
  };
}
