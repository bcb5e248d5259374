/** The captions of workers, queues, retries and breakers. The longest wording comes first, and a screen reader gets that one. */

import { counted, formatCount } from '../../text/count.ts';
import { formatDuration } from '../../text/duration.ts';
import { seconds } from './pen.ts';
import { isAlive } from './scene.ts';
import type { PartOf, StagePool, StageQueue, StageTry, StageWindow } from './stage.ts';
import { indexAt, type Instant, type Track, valueAt } from './track.ts';

export function queueWords({ length, abandoned = [] }: StageQueue, now: Instant, label = 'in the queue'): string[] {
  const [count = 0, dead = 0] = [length, abandoned].map((track) => valueAt(track, now));
  const plain = [label, 'queued'].map((words) => `${formatCount(count)} ${words}`);
  const waste = `${formatCount(dead)} abandoned`;
  // A few come and go too quickly to read.
  return dead > count / 3 ? [...plain.map((words) => `${words}, ${waste}`), waste] : plain;
}

export function busyWords({ is, count, jobs }: PartOf<'slots' | 'threads'>, now: Instant): string[] {
  const busy = jobs.filter((job) => isAlive(job, now)).length;
  if (count === undefined) return [`${busy} in progress`];
  if (count === 1) return [busy > 0 ? 'working' : 'idle'];
  return [`${busy} of ${count} ${is} busy`, `${busy} of ${count} busy`, `${busy}/${count}`];
}

export function tryWords({ limit, tries }: PartOf<'tries'>, now: Instant): string[] {
  const { phase, attempt } = valueAt(tries, now) ?? {};
  if (phase === 'idle' || limit === 1 || !attempt) return [];
  const which = `try ${attempt}${limit ? ` of ${limit}` : ''}`;
  return phase === 'sleeping' ? [`after ${which}`, `after try ${attempt}`] : [which];
}

export function retriesWords({ calling, sleeping }: PartOf<'retries'>, now: Instant): string[] {
  const asleep = `${valueAt(sleeping, now) ?? 0} asleep`;
  return [`${valueAt(calling, now) ?? 0} calling, ${asleep}`, asleep];
}

export function countRetrying(tries: readonly Track<StageTry>[], now: Instant): number {
  return tries.filter((track) => {
    const { phase, attempt = 1 } = valueAt(track, now) ?? {};
    return phase === 'sleeping' || (phase === 'calling' && attempt > 1);
  }).length;
}

/** What a breaker is counting or waiting for. */
export function breakerWords({ state, failures, limit, window }: PartOf<'breaker'>, now: Instant): string[] {
  const { position, dueMs } = valueAt(state, now) ?? {};
  if (position === 'half-open') return ['trial only'];
  if (position === 'open' && dueMs === undefined) return ['refuses calls', 'refuses'];
  if (position === 'open') return [`for ${seconds(dueMs! - now.atMs)}`];
  if (window?.opensAt) return [`opens at ${window.opensAt}%`, `limit ${window.opensAt}%`];
  const count = valueAt(failures, now);
  if (count === undefined) return [];
  if (limit === undefined) return [counted(count, 'recent failures'), `${count} failed`];
  return [`${count} of ${limit} failures`, `${count} of ${limit}`];
}

/** The calls that a breaker counts now, or counted when it opened. */
export function countedCalls(
  { calls, counting, keeps }: StageWindow,
  now: Instant,
): Record<'fromMs' | 'toMs' | 'total' | 'failures', number> {
  const { fromMs: startMs = 0, toMs = now.atMs } = valueAt(counting, now) ?? {};
  const fromMs = typeof keeps === 'number' ? Math.max(startMs, toMs - keeps) : startMs;
  const ended = calls
    .slice(0, indexAt(calls, now) + 1)
    .filter(([atMs, , outcome]) => atMs > fromMs && atMs <= toMs && outcome !== 'refused');
  return { fromMs, toMs, total: ended.length, failures: ended.filter(([, , outcome]) => outcome === 'failed').length };
}

export function windowWords(window: StageWindow, now: Instant): string {
  const { total, failures } = countedCalls(window, now);
  if (window.keeps === 'consecutive') return `${failures} failed in a row`;
  if (window.keeps === 'cumulative') return `${counted(failures, 'failures')} in ${counted(total, 'calls')}`;
  return `${formatDuration(window.keeps)} window: ${Math.floor((100 * failures) / Math.max(1, total))}% failed`;
}

export function poolWords({ tasks, claims, queue }: StagePool, now: Instant): string[] {
  const [all = 0, claimed = 0] = [tasks, claims].map((track) => valueAt(track ?? [], now));
  const waiting = queue ? [`${valueAt(queue, now)?.length ?? 0} ${tasks ? 'in the queue' : 'queued'}`] : [];
  if (!tasks) return waiting;
  return [`${counted(all, 'tasks')}, ${Math.max(0, all - claimed)} free`, ...waiting];
}

export function jarWords(tokens: number): string {
  return counted(Math.floor(tokens), 'tokens');
}

export function elapsedMs({ call }: PartOf<'stopwatch'>, now: Instant): number {
  const { fromMs = now.atMs, toMs = now.atMs } = valueAt(call, now) ?? {};
  return toMs - fromMs;
}

export function stopwatchWords(part: PartOf<'stopwatch'>, now: Instant): string[] {
  const isLate = Math.round(elapsedMs(part, now)) > part.deadlineMs;
  return isLate
    ? ['deadline missed', 'overdue']
    : [`deadline: ${seconds(part.deadlineMs)}`, `of ${seconds(part.deadlineMs)}`];
}
