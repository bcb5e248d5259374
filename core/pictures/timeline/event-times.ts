import { timeOfDay } from './axis.ts';

const dayMs = 86_400_000;
/** `Date` has no day beyond this, and a damaged log may have any time. */
const latestMs = 8.64e15;

/**
 * Formats the times of a list of events in UTC: `21:05:30.250`. All get their date unless all are on one day.
 *
 * @param headingMs a time whose date the reader sees above the list.
 */
export function eventTimes(timesMs: readonly number[], headingMs: number): string[] {
  const days = new Set([...timesMs, headingMs].map((atMs) => Math.floor(atMs / dayMs)));
  return timesMs.map((atMs) =>
    days.size > 1 && Math.abs(atMs) <= latestMs
      ? // oxlint-disable-next-line no-restricted-globals -- calendar arithmetic, which reads no clock
        new Date(atMs).toISOString().replace('T', ' ').slice(0, -1)
      : timeOfDay(atMs),
  );
}
