/** A cache in front of a fast store and a slow source: what it knows, and where it sends its calls. */

import { sum } from '../../collections/sum.ts';
import { formatCount } from '../../text/count.ts';
import { indexAt, type Instant, instantAt, type Track, valueAt } from './track.ts';

export interface StageCache {
  /** An entry for each lookup in the store, when it ends: how long it took. */
  latencies: Track<number>;
  /** How many of the latest latencies make the average. */
  windowSize: number;
  timeoutMs: number;
  /** It skips the store while the average is above `aboveMs`. */
  bypass?: { aboveMs: number; isOn: Track<boolean> };
  /** For each key: until when its last answer is kept, and when that was last served. Empty if it keeps none. */
  keys: Track<{ untilMs?: number; servedMs?: number }>[];
  /** Running totals. */
  source: CacheRoute;
  refused: Track<number>;
  /** How many calls the source may have at once. */
  limit?: number;
}

interface CacheRoute {
  asked: Track<number>;
  answered: Track<number>;
}

const rateWindowMs = 4000;
/** A number that changed at every frame couldn't be read. */
const rateStepMs = 500;

/** @returns by how much a total has lately grown in a second. */
export function rateOf(total: Track<number>, now: Instant): number {
  const toMs = Math.floor(now.atMs / rateStepMs) * rateStepMs;
  const forMs = Math.min(rateWindowMs, toMs);
  const totalAt = (atMs: number) => valueAt(total, instantAt(atMs)) ?? 0;
  return forMs > 0 ? ((totalAt(toMs) - totalAt(toMs - forMs)) * 1000) / forMs : 0;
}

/** Oldest first. */
export function latencyWindow(
  { latencies, windowSize }: StageCache,
  now: Instant,
): { samples: number[]; averageMs: number } {
  const end = indexAt(latencies, now) + 1;
  const samples = latencies.slice(Math.max(0, end - windowSize), end).map(([, , ms]) => ms);
  return { samples, averageMs: sum(samples) / Math.max(1, samples.length) };
}

export function openQueries({ source, refused }: StageCache, now: Instant): number {
  const [asked = 0, answered = 0, turnedAway = 0] = [source.asked, source.answered, refused].map((total) =>
    valueAt(total, now),
  );
  return asked - answered - turnedAway;
}

function knownKeys({ keys }: StageCache, now: Instant): number {
  return keys.filter((key) => (valueAt(key, now)?.untilMs ?? 0) > now.atMs).length;
}

/** For a screen reader. */
export function describeCache(cache: StageCache, now: Instant): string {
  const { keys, bypass, limit } = cache;
  return [
    `its lookups take ${Math.round(latencyWindow(cache, now).averageMs)} ms on average`,
    bypass && `it skips them above ${bypass.aboveMs} ms${valueAt(bypass.isOn, now) ? ', as it does now' : ''}`,
    keys.length > 0 && `${formatCount(knownKeys(cache, now))} of ${formatCount(keys.length)} known`,
    `${formatCount(openQueries(cache, now))} queries open, ${limit === undefined ? 'with no limit' : `of at most ${limit}`}`,
  ]
    .filter(Boolean)
    .join('; ');
}
