import { formatDuration, formatLongDuration } from '../../../text/duration.ts';

/** @returns a duration as its author would write it. Unlike in `formatLongDuration`, 150 s doesn't become 3 min. */
export function durationText(ms: number): string {
  const seconds = Math.round(ms / 1000);
  if (ms >= 1000 && seconds < 120 && Math.round(ms) % 50 === 0) return `${Math.round(ms) / 1000} s`;
  if (seconds < 300 || (seconds < 600 && seconds % 60 > 0)) return formatDuration(ms);
  if (seconds % 86_400 === 0) return formatLongDuration(ms);
  return seconds % 3600 === 0 || seconds > 36_000
    ? `${Number((seconds / 3600).toFixed(1))} h`
    : `${Number((seconds / 60).toFixed(1))} min`;
}
