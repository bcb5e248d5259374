/** How things are said. */
import { timeOfDay } from '../frame/figure/axis.ts';
import type { Ephemeral } from './ephemeral.ts';
import type { Aftermath } from './aftermath.ts';
import type { NameOf } from './names.ts';

/** What to say first, and the id of the lesson that explains it. */
export interface Headline {
  text: string;
  lesson: string;
}

export interface NarrationOptions {
  nameOf: NameOf;
  aftermath?: Aftermath | undefined;
  /** When no client could reach the ensemble, as far as its logs tell. */
  outages?: readonly TimeRange[];
  /** Only a snapshot tells, of one moment. */
  isMoment?: boolean | undefined;
  /** Since when the reader wants to know. */
  sinceMs?: number | undefined;
  /** What a clock on the wall showed; for times from before the ensemble's clock was set back. */
  shownMs?: (atMs: number) => number;
}

/** A time of day, as the clock on the wall showed it. */
export function wallClockTime(atMs: number, { shownMs = (ms) => ms }: NarrationOptions): string {
  return `${timeOfDay(shownMs(atMs)).slice(0, 8)} UTC`;
}

/** @returns who deleted somebody's znode. A client that keeps a trace does not learn that. */
export function removerOf({ removedBy }: Ephemeral): string {
  return removedBy === undefined ? 'another client' : `another client, session ${removedBy},`;
}

/** Times as people read them. They are milliseconds since 1970, and texts are in UTC. */

export interface TimeRange {
  fromMs: number;
  toMs: number;
}

const dayMs = 86_400_000;

/** @returns `2026-12-17`. */
export function formatDay(atMs: number): string {
  // Years that begin in March end with the leap day; 400 of them have 146,097 days.
  const days = Math.floor(atMs / dayMs) + 719_468;
  const era = Math.floor(days / 146_097);
  const inEra = days - era * 146_097;
  const year = Math.floor(
    (inEra - Math.floor(inEra / 1460) + Math.floor(inEra / 36_524) - Math.floor(inEra / 146_096)) / 365,
  );
  const inYear = inEra - (365 * year + Math.floor(year / 4) - Math.floor(year / 100));
  const sinceMarch = Math.floor((5 * inYear + 2) / 153);
  const day = inYear - Math.floor((153 * sinceMarch + 2) / 5) + 1;
  const month = sinceMarch < 10 ? sinceMarch + 3 : sinceMarch - 9;
  const two = (count: number) => String(count).padStart(2, '0');
  return `${year + 400 * era + (month <= 2 ? 1 : 0)}-${two(month)}-${two(day)}`;
}

/** @returns `2026-12-17T21:27:52.568Z`. */
export function formatIsoTime(atMs: number): string {
  return `${formatDay(atMs)}T${timeOfDay(atMs)}Z`;
}

/** @returns `2026-12-17 21:27:52 UTC`. */
export function formatDayAndTime(atMs: number): string {
  return `${formatDay(atMs)} ${timeOfDay(atMs).slice(0, 8)} UTC`;
}
