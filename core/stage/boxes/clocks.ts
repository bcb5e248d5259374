/** Wall clocks, and values that tick. */

import type { PartOf, StagePart } from '../../frame/stage/stage.ts';
import type { Instant, Track } from '../../frame/stage/track.ts';
import type { WallClock } from '../../machines/clock/clocks.ts';
import type { Stamp } from '../../machines/clock/node.ts';
import { formatDuration } from '../../text/duration.ts';
import type { Feed } from '../../trace/feed.ts';
import { numberOf, textOf } from '../../trace/fields.ts';
import type { Cast, Member } from '../cast.ts';
import { inputOf } from '../code/listing.ts';
import { changesOf, dropForecasts, forecast, latest, put, trackOf } from '../fold.ts';

/** By the clock that orders writes: the parts of a stamp that it keeps. */
const countersByClock: Readonly<Record<string, Record<string, (stamp: Stamp) => string | number>>> = {
  lamport: { count: ({ lamport }) => lamport },
  hybrid: { seen: ({ hybrid }) => formatDuration(hybrid.l), count: ({ hybrid }) => hybrid.c },
};

/** Limitation: shows the offset that the clock starts with, and neither its drift nor later adjustments. */
export function clockParts(feed: Feed, { actors }: Cast, { input, steps }: Member): StagePart[] {
  const { wall, phoned } = input as { wall?: WallClock } & Pick<PartOf<'clock'>, 'phoned'>;
  if (!wall) {
    const value = trackOf(feed, steps, ({ event }) => numberOf(event, 'version')?.toString(), '0');
    return [{ is: 'clock', counters: [{ label: 'last version seen', value }], phoned }];
  }
  const stamps = trackOf(feed, steps, ({ effects }) => effects[0]?.['stamp'] as Stamp | undefined);
  const kept = countersByClock[textOf(inputOf(actors, 'stamped-store'), 'clock') ?? ''] ?? {};
  const counters = Object.entries(kept).map(([label, read]) => ({
    label,
    value: trackOf(feed, changesOf(stamps), () => String(read(latest(stamps)!)), '0'),
  }));
  return [{ is: 'clock', offsetMs: wall.offsetMs, counters, phoned }];
}

/** How far a ticker's values reach beyond the latest record. Limitation: an open run that is silent for longer shows the last. */
const aheadMs = 120_000;

/** While it runs, it gives a track a new value at every tick, also between records. `stop` returns how long it has run. */
export function tickerOf<T>(
  feed: Feed,
  track: Track<T>,
  valueAfter: (ms: number) => T,
  tickMs: number,
  longestMs = Infinity,
): { start: (now: Instant) => void; stop: (now: Instant) => number | undefined } {
  let since: Instant | undefined;
  let ms = 0;
  const tickUntil = (untilMs: number) => {
    while (since && ms < Math.min(longestMs, untilMs - since.atMs)) {
      ms = Math.min(ms + tickMs, longestMs);
      // Timers count whole microseconds.
      forecast(track, since, since.atMs + ms - 0.001, valueAfter(ms));
    }
  };
  feed.all.forEach(({ atMs }) => tickUntil(atMs + aheadMs));
  const stop = ({ atMs }: Instant) => {
    const tookMs = since && atMs - since.atMs;
    tickUntil(atMs);
    dropForecasts(track, atMs);
    since = undefined;
    return tookMs;
  };
  const start = (now: Instant) => {
    stop(now);
    [since, ms] = [now, 0];
    put(track, now, valueAfter(0));
  };
  return { start, stop };
}
