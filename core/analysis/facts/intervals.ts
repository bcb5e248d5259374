/** Arithmetic on intervals of time. It reads no trace, so a page can lay out a figure without loading the facts. */

import { bisect } from '../../collections/bisect.ts';
import type { Interval } from './steps.ts';

/** @returns the times that are in both lists. Each list is in order, without overlaps of its own. */
export function intersect(ours: readonly Interval[], theirs: readonly Interval[]): Interval[] {
  const both: Interval[] = [];
  for (let [i, j] = [0, 0]; i < ours.length && j < theirs.length;) {
    const [a, b] = [ours[i]!, theirs[j]!];
    const [fromMs, toMs] = [Math.max(a.fromMs, b.fromMs), Math.min(a.toMs, b.toMs)];
    if (fromMs < toMs) both.push({ fromMs, toMs });
    if (a.toMs <= b.toMs) i++;
    else j++;
  }
  return both;
}

/** @param items in order of `msOf`. @returns the index of the first one after an instant; their number if there is none. */
export function indexAfter<T>(items: readonly T[], atMs: number, msOf: (item: T) => number): number {
  return bisect(items, (item) => msOf(item) > atMs);
}

/** Joins intervals that overlap or are at most `gapMs` apart. @param intervals in order of their start. */
export function joinIntervals(intervals: readonly Interval[], gapMs = 0): Interval[] {
  const joined: Interval[] = [];
  for (const { fromMs, toMs } of intervals) {
    const last = joined.at(-1);
    if (last && fromMs - last.toMs <= gapMs) last.toMs = Math.max(last.toMs, toMs);
    else joined.push({ fromMs, toMs });
  }
  return joined;
}
