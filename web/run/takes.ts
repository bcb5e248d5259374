import type { BeatScript, ReaderPick } from '../../lessons/kit/story/story.ts';
import type { Take } from '../../lessons/kit/source/finished/take.ts';
import { createTakeWorker } from './take-job.ts';
import { askOnce, nextTask } from '../worker.ts';

export type TakeSource = (script: BeatScript, pick: ReaderPick) => Promise<Take>;

const mostCached = 32;

/** Simulates a lesson's takes in a worker, and caches the latest. */
export function createTakeSource(lesson: string): TakeSource {
  const worker = createTakeWorker<'simulated'>();
  const cache = new Map<string, Promise<Take>>();
  return async (script, pick) => {
    const job = { kind: 'simulated', lesson, script, pick } as const;
    const key = JSON.stringify(job);
    const reply = cache.get(key) ?? askOnce(worker, job);
    cache.set(key, reply);
    if (cache.size > mostCached) cache.delete(cache.keys().next().value!);
    reply.catch(() => cache.delete(key));
    // A cached take would be drawn within the press that asks for it, and delay the frame that acknowledges that press.
    await nextTask();
    return reply;
  };
}
