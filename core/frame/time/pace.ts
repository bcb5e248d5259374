import type { Interval } from '../../facts/steps.ts';
import type { NarratedIndex } from '../narration/moments.ts';

/**
 * The boundaries of the intervals between decisive moments, ascending from 0 to the end. Each interval takes a few
 * seconds on screen, whether it lasts 40 ms or 40 s in the run.
 */
export type Pace = readonly number[];

const shortestOnScreenMs = 2_500;
const longestOnScreenMs = 15_000;
/** Intervals shorter than this get less screen time, down to a third of the minimum. */
const longEnoughMs = 100;
/** This fraction of an interval's own length is added to its screen time. */
const lengthShare = 0.4;

export function paceOf(decisiveMs: readonly number[], endMs: number): Pace {
  return [...new Set([0, ...decisiveMs.filter((atMs) => atMs > 0 && atMs < endMs), endMs])];
}

/** @returns milliseconds of run time per millisecond on screen. */
export function speedAt(stopsMs: Pace, atMs: number): number {
  const after = stopsMs.findIndex((stop) => stop > atMs);
  const next = after === -1 ? stopsMs.length - 1 : after;
  const intervalMs = (stopsMs[next] ?? 0) - (stopsMs[next - 1] ?? 0);
  if (intervalMs <= 0) return 1;
  const leastMs = shortestOnScreenMs * (0.35 + 0.65 * Math.min(1, intervalMs / longEnoughMs));
  return intervalMs / Math.min(longestOnScreenMs, leastMs + lengthShare * intervalMs);
}

/** An idle interval must be longer than both this and this fraction of the run. */
const leastMs = 1000;
const leastShare = 0.06;

/** @returns the intervals without moments or visible messages, in order. */
export function idleOf(
  { momentsMs, flights }: Pick<NarratedIndex, 'momentsMs' | 'flights'>,
  endMs: number,
): Interval[] {
  const busy = [
    ...momentsMs.map((atMs) => [atMs, atMs] as const),
    ...flights.all.flatMap(({ background, sentMs, endMs }) => (background ? [] : [[sentMs, endMs ?? sentMs] as const])),
  ].sort(([a], [b]) => a - b);
  const gaps: Interval[] = [];
  let untilMs = 0;
  for (const [fromMs, toMs] of [...busy, [endMs, endMs] as const]) {
    if (fromMs - untilMs > Math.max(leastMs, leastShare * endMs) && fromMs <= endMs)
      gaps.push({ fromMs: untilMs, toMs: fromMs });
    untilMs = Math.max(untilMs, toMs);
  }
  return gaps;
}
