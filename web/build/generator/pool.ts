import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import type { CacheSettings } from './cache.ts';

export interface WorkerSettings {
  /** The repository. */
  root: string;
  cache: CacheSettings;
}

export type PoolRequest = { type: 'list' } | { type: 'make'; name: string; group?: string };
export type PoolReply = { value: unknown; error?: undefined } | { error: Error };

export interface Pool {
  /** Rejects with what the worker threw. An urgent request goes to the front of the queue. */
  run(request: PoolRequest, isUrgent?: boolean): Promise<unknown>;
  /** Ends the workers, and rejects what they haven't finished. */
  close(): Promise<void>;
}

interface Job {
  request: PoolRequest;
  group: string | undefined;
  settle(reply: PoolReply): void;
}

interface Slot {
  worker: Worker;
  job?: Job;
  /** The group that it worked on last. If that is a lesson, it still has its traces. */
  group?: string;
}

/** At least two, so that the dev server can answer a request during its background work. Each extra worker costs a warm-up. */
const size = Math.max(2, Math.min(4, availableParallelism()));
/** Simulating allocates many short-lived objects. */
const resourceLimits = { maxYoungGenerationSizeMb: 192 };

/** Runs requests on worker threads in the order of their arrival, except that a worker finishes its group first. */
export function startPool(file: string, workerData: WorkerSettings): Pool {
  const queue: Job[] = [];
  const slots: Slot[] = Array.from({ length: size }, () => ({
    worker: new Worker(file, { workerData, resourceLimits }),
  }));
  let failure: Error | undefined;

  function take(slot: Slot, fits: (job: Job) => boolean): void {
    const at = slot.job ? -1 : queue.findIndex(fits);
    if (at < 0) return;
    const job = (slot.job = queue.splice(at, 1)[0]!);
    slot.group = job.group ?? slot.group;
    slot.worker.postMessage(job.request);
  }

  function dispatch(): void {
    const isRunning = (group: string): boolean => slots.some(({ job }) => job?.group === group);
    for (const slot of slots)
      take(slot, ({ group }) => group !== undefined && group === slot.group && !isRunning(group));
    for (const slot of slots) take(slot, ({ group }) => group === undefined || !isRunning(group));
  }

  function fail(error: Error): void {
    failure ??= error;
    for (const job of [...queue.splice(0), ...slots.flatMap((slot) => slot.job ?? [])]) job.settle({ error });
  }

  for (const slot of slots)
    slot.worker.on('error', fail).on('message', (reply: PoolReply) => {
      slot.job?.settle(reply);
      slot.job = undefined;
      dispatch();
    });

  return {
    run: (request, isUrgent) =>
      new Promise((resolve, reject) => {
        if (failure) return reject(failure);
        const settle = (reply: PoolReply): void => (reply.error ? reject(reply.error) : resolve(reply.value));
        const job = { request, group: request.type === 'make' ? request.group : undefined, settle };
        if (isUrgent) queue.unshift(job);
        else queue.push(job);
        dispatch();
      }),
    async close() {
      fail(new Error('the site’s generator was stopped'));
      await Promise.all(slots.map(({ worker }) => worker.terminate()));
    },
  };
}
