/** Types and phrases that headlines, timelines and reports share. All times are written in UTC. */
import type { GateAccount } from '../analysis/facts/gate/account.ts';
import { groupBy } from '../collections/group-by.ts';
import { timeOfDay } from '../pictures/timeline/axis.ts';
import type { Ephemeral, TimeRange } from './ephemeral.ts';
import type { Aftermath } from './aftermath.ts';
import type { NameOf } from './names.ts';

/** What an incident is an example of. One lesson explains each topic. */
export const incidentTopics = [
  'overlapping-holders',
  'absent-holder',
  'blocked-queue',
  'orderly-queue',
  'leadership',
  'membership',
] as const;
export type IncidentTopic = (typeof incidentTopics)[number];

/** The first sentences of a report, and what they are about. */
export interface Headline {
  text: string;
  topic: IncidentTopic;
}

/** What a statement that nobody lost a lock is limited to. Without an end, that is the end of the logs. */
export interface Period {
  sinceMs?: number | undefined;
  untilMs?: number | undefined;
  /** Transactions from this time are missing. */
  isPartial?: boolean;
}

export interface NarrationOptions extends Period {
  nameOf: NameOf;
  aftermath?: Aftermath | undefined;
  account: GateAccount;
  /** When the ensemble may have been unreachable: between the transactions around a restart or a new leader. */
  outages?: readonly TimeRange[];
  /** A test's fault ended the session that lost the lock, so its client was not silent. */
  isForced?: boolean;
  /** The time that the logs cover. */
  logged?: TimeRange;
  /** There is only a snapshot, which shows a single moment. */
  isMoment?: boolean | undefined;
  /** Converts steady time to what the leader's clock showed. They differ if that clock was set back. */
  shownMs?: (atMs: number) => number;
}

/** @returns `21:27:52 UTC`, as the leader's clock showed it. */
export function wallClockTime(atMs: number, { shownMs = (ms) => ms }: NarrationOptions): string {
  return `${timeOfDay(shownMs(atMs)).slice(0, 8)} UTC`;
}

export const downgradeFlaw =
  'Curator before 5.5 grants the read lock at once to the thread that holds the write lock, and a writer that is already queued doesn’t wait for it (CURATOR-621).';

/** @returns who deleted the znode. A client's trace can't tell, since an expiry may send the same notification. */
export function removerOf({ removedBy }: Ephemeral): string {
  return removedBy === undefined ? 'another client or a session expiry' : `another client, session ${removedBy},`;
}

/** @returns `2026-12-17T21:27:52.568Z`. */
export function formatIsoTime(atMs: number): string {
  // A damaged log may have any time, and toISOString throws on one that is out of range.
  // oxlint-disable-next-line no-restricted-globals -- calendar arithmetic, which reads no clock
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

const mostAlike = 3;
const mostNotes = 12;

/** Shortens a list of notes for display. Each names a file and ends with its reason, so one stands for many that end alike. */
export function fewNotes(notes: readonly string[]): string[] {
  const groups = [...groupBy(notes, (note) => note.split(' ').slice(-5).join(' ')).values()];
  const few = groups.flatMap((own) =>
    own.length > mostAlike ? `${own[0]} (and ${own.length - 1} more like it)` : own,
  );
  return few.length > mostNotes + 1
    ? [...few.slice(0, mostNotes), `${few.length - mostNotes} more notes omitted`]
    : few;
}
