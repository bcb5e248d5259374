import type { BeatScript, ReaderPick } from '../../lessons/kit/story/story.ts';
import type { Take } from '../../lessons/kit/source/finished/take.ts';
import { createRunWorker } from './job.ts';
import { askOnce, nextTask } from '../worker.ts';

export type TakeSource = (script: BeatScript, pick: ReaderPick) => Promise<Take>;

const mostCached = 32;

/** Simulates a lesson's takes in a worker, and caches the latest. */
export function createTakeSource(lesson: string): TakeSource {
  const worker = createRunWorker<'take'>();
  const cache = new Map<string, Promise<{ take: Take }>>();
  return async (script, pick) => {
    const task = { kind: 'take', script, pick } as const;
    const key = JSON.stringify(task);
    const reply =
      cache.get(key) ?? askOnce(worker, { lesson, variant: script.variant, knobs: {}, decisions: [], task });
    cache.set(key, reply);
    if (cache.size > mostCached) cache.delete(cache.keys().next().value!);
    reply.catch(() => cache.delete(key));
    // A cached take would be drawn within the press that asks for it, and delay the frame that acknowledges that press.
    await nextTask();
    return (await reply).take;
  };
}
