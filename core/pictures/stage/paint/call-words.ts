/** Captions about calls that several painters share. The longest wording comes first, and a screen reader gets that one. */

import { counted, formatCount } from '../../../text/count.ts';
import type { StagePool, StageQueue, StageTry } from '../stage.ts';
import { type Instant, type Track, valueAt } from '../track.ts';

export function queueWords({ length, abandoned = [] }: StageQueue, now: Instant, label = 'in the queue'): string[] {
  const [count = 0, dead = 0] = [length, abandoned].map((track) => valueAt(track, now));
  const plain = [label, 'queued'].map((words) => `${formatCount(count)} ${words}`);
  const waste = `${formatCount(dead)} abandoned`;
  // A few come and go too quickly to read.
  return dead > count / 3 ? [...plain.map((words) => `${words}, ${waste}`), waste] : plain;
}

export function countRetrying(tries: readonly Track<StageTry>[], now: Instant): number {
  return tries.filter((track) => {
    const { phase, attempt = 1 } = valueAt(track, now) ?? {};
    return phase === 'sleeping' || (phase === 'calling' && attempt > 1);
  }).length;
}

export function poolWords({ tasks, claims, queue }: StagePool, now: Instant): string[] {
  const [all = 0, claimed = 0] = [tasks, claims].map((track) => valueAt(track ?? [], now));
  const waiting = queue ? [`${valueAt(queue, now)?.length ?? 0} ${tasks ? 'in the queue' : 'queued'}`] : [];
  if (!tasks) return waiting;
  return [`${counted(all, 'tasks')}, ${Math.max(0, all - claimed)} free`, ...waiting];
}
