import type { Interval } from './steps.ts';

/** Puts each interval, in the order of their starts, into the first row that is free. @returns at least `least` rows. */
export function inRows<Item extends Interval>(intervals: readonly Item[], least: number): Item[][] {
  const rows = Array.from({ length: least }, (): Item[] => []);
  for (const interval of intervals) {
    const free = rows.find((row) => (row.at(-1)?.toMs ?? 0) <= interval.fromMs);
    if (free) free.push(interval);
    else rows.push([interval]);
  }
  return rows;
}
