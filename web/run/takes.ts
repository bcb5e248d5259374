import type { BeatScript, ReaderPick } from '../../lessons/kit/story/story.ts';
import type { Take, TakeWords } from '../../lessons/kit/source/finished/take.ts';
import { createTakeWorker } from './take-job.ts';
import { askOnce, nextTask } from '../worker.ts';

export interface TakeSource {
  (script: BeatScript, pick: ReaderPick): Promise<Take>;
  /** Quicker, because it draws nothing. */
  judge?: (script: BeatScript, pick: ReaderPick) => Promise<TakeWords>;
}

const mostCached = 32;

/** Simulates a lesson's takes in a worker, and caches the latest. */
export function createTakeSource(lesson: string): TakeSource {
  const worker = createTakeWorker<'simulated' | 'judged'>();
  const cache = new Map<string, Promise<Take>>();
  const arrived = new WeakSet<Promise<Take>>();
  const takes: TakeSource = async (script, pick) => {
    const job = { kind: 'simulated', lesson, script, pick } as const;
    const key = JSON.stringify(job);
    const reply = cache.get(key) ?? (askOnce(worker, job) as Promise<Take>);
    cache.set(key, reply);
    if (cache.size > mostCached) cache.delete(cache.keys().next().value!);
    reply.then(
      () => arrived.add(reply),
      () => cache.delete(key),
    );
    // A cached take would be drawn within the press that asks for it, and delay the frame that acknowledges that press.
    if (arrived.has(reply)) await nextTask();
    return reply;
  };
  takes.judge = (script, pick) => askOnce(worker, { kind: 'judged', lesson, script, pick });
  return takes;
}
