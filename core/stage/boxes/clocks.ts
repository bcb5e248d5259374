/** Wall clocks, and values that tick. */

import type { StagePart } from '../../frame/stage/stage.ts';
import type { Instant, Track } from '../../frame/stage/track.ts';
import type { Feed } from '../../trace/feed.ts';
import { fieldOf, numberOf } from '../../trace/fields.ts';
import type { Member } from '../cast.ts';
import { dropForecasts, forecast, put } from '../fold.ts';

/** Limitation: shows the offset that the clock starts with, and neither its drift nor later adjustments. */
export function wallClockPart({ input }: Member, owner: string): StagePart {
  return { is: 'clock', label: `${owner}’s clock`, offsetMs: numberOf(fieldOf(input, 'wall'), 'offsetMs') ?? 0 };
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
