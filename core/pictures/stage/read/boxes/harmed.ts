/** The only source of the harm tone in a box: the run's harms. */

import { type Harm, involving } from '../../../../analysis/check/harm.ts';
import { bisect } from '../../../../collections/bisect.ts';
import type { Tone } from '../../../timeline/timeline.ts';
import type { StagePart, Status } from '../../stage.ts';
import type { Instant, Track } from '../../track.ts';
import type { Feed, Stream } from '../../../../trace/feed.ts';
import type { Cast } from '../cast.ts';
import { Channel, derived, latest, oncePerFeed, trackOf } from '../open-tracks.ts';

/** Each harm, at its record. One that its judge finds later comes at the record at which it is found. */
export const harmsOf = oncePerFeed((feed, { harms }: Cast): Stream<Harm> => {
  const found = new Channel<Harm>();
  let next = 0;
  feed.all.forEach(({ atMs, seq }) => {
    while (next < harms.length && harms[next]!.seq <= seq) found.send({ ...harms[next++]!, atMs, seq });
  });
  return found;
});

/** @returns the same items, each held back until the judge has seen its record. */
export function judged<Item>(feed: Feed, items: Stream<Item>): Stream<Item> {
  const [held, released] = [[] as Item[], new Channel<Item>()];
  items.forEach((item) => held.push(item));
  feed.all.forEach(() => {
    while (held.length > 0) released.send(held.shift()!);
  });
  return released;
}

/** @returns the harm tone if harm is done at this moment, which must have been `judged`. */
export function toneAt({ harms }: Cast, { atMs }: Instant, otherwise: Tone): Tone {
  return harms[bisect(harms, (harm) => harm.atMs >= atMs)]?.atMs === atMs ? 'harm' : otherwise;
}

/** A count of failed calls, which takes the harm tone once the judge has found one that does harm. */
export function failureCount(
  feed: Feed,
  cast: Cast,
  label: string,
  count: Track<number>,
): Extract<StagePart, { is: 'count' }> {
  const part = { is: 'count' as const, label, tone: 'waits' as Tone, count };
  harmsOf(feed, cast).forEach(({ kind }) => {
    if (kind === 'failed-call') part.tone = 'harm';
  });
  return part;
}

/** @returns the tone of what is amiss, such as a count of refusals: harm if the judge has found some of this kind. */
export function toneOfKind({ harms }: Cast, kind: Harm['kind']): Tone {
  return harms.some((harm) => harm.kind === kind) ? 'harm' : 'waits';
}

/** A participant's false belief takes the harm tone from the first harm that it is involved in meanwhile. */
export function withHarms<T extends Status | null>(feed: Feed, cast: Cast, who: string, beliefs: Track<T>): Track<T> {
  const latestMs = trackOf(feed, harmsOf(feed, cast), (harm) => involving([harm], who)[0]?.atMs);
  let falseSinceMs = Infinity;
  return derived(feed, [beliefs, latestMs], (now) => {
    const belief = latest(beliefs);
    falseSinceMs = belief?.isFalse ? Math.min(falseSinceMs, now.atMs) : Infinity;
    return belief && (latest(latestMs) ?? -1) >= falseSinceMs ? { ...belief, tone: 'harm' } : belief;
  });
}
