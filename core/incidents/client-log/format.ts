import type { LogLines } from './client-log.ts';
import { formatDuration } from '../../text/duration.ts';

/** @returns a measured duration: `340 ms`, `26.7 s`, `6 min 57 s`, `1 h 52 min`. */
export function formatPreciseDuration(ms: number): string {
  if (ms < 120_000) return ms < 1000 ? formatDuration(ms) : `${Math.round(ms / 100) / 10} s`;
  const [large, small, count] =
    ms < 3_600_000 ? ['min', 's', Math.round(ms / 1000)] : ['h', 'min', Math.round(ms / 60_000)];
  return `${Math.floor(count / 60)} ${large}${count % 60 === 0 ? '' : ` ${count % 60} ${small}`}`;
}

/** A full stop inside “quotes” doesn't end it. */
export function firstSentence(text: string): string {
  return /^(?:“[^”]*”|[^“])*?\.(?= |$)/.exec(text)?.[0] ?? text;
}

export const placeOf = ({ file, time }: LogLines): string => (time === undefined ? file : `${file} at ${time}`);
