/** How things are said. */
import { timeOfDay } from '../frame/figure/axis.ts';
import type { Ephemeral } from './ephemeral.ts';
import type { Aftermath } from './aftermath.ts';
import type { NameOf } from './names.ts';

/** Milliseconds since 1970. */
export interface TimeRange {
  fromMs: number;
  toMs: number;
}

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

/** @returns `2026-12-17T21:27:52.568Z`. */
export function formatIsoTime(atMs: number): string {
  // A damaged log may have any time, and toISOString throws on one that is out of range.
  return Math.abs(atMs) <= 8.64e15 ? new Date(atMs).toISOString() : 'an unknown time';
}

/** @returns `2026-12-17`. */
export function formatDay(atMs: number): string {
  return formatIsoTime(atMs).replace(/T.*/, '');
}

/** @returns `2026-12-17 21:27:52 UTC`. */
export function formatDayAndTime(atMs: number): string {
  return formatIsoTime(atMs).replace(/T(.{8}).*/, ' $1 UTC');
}
