/** Harm as plain data. The judges of lessons, texts and exercises find it; views show it, and never find their own. */

import { indexAfter } from '../facts/intervals.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Trace, TraceRecord } from '../../trace/record.ts';

/** The record of such a harm is the damage itself, so its step already describes it. */
const actKinds = ['late-write', 'lost-update', 'stale-use', 'extra-charge', 'failed-call'] as const;

/** `too-late`: a deadline passes. `never`: the run ends without it. `misled`: somebody is told what isn't true. */
type HarmKind = (typeof actKinds)[number] | 'too-late' | 'never' | 'misled' | 'unlisted' | 'deadlock' | 'broken-rule';

/**
 * One occurrence, such as the second charge of an order. `seq` and `atMs` are the record from which it is true. A failure that the
 * goal tolerates, such as a shed call, is no harm.
 */
export interface Harm {
  kind: HarmKind;
  seq: number;
  atMs: number;
  /** When the wait or the state began that turns out to be harm; otherwise `atMs`. */
  sinceMs: number;
  /** The participant that suffers. */
  victim: string;
  /** The participant to blame, if there is one. */
  culprit?: string | undefined;
  /** For a late write or a lost update: the participant whose write it replaces. */
  overwritten?: string;
  /** In a reader's code: the culprit's line, from 1, a few words to put beside it, and the record at which it ran. */
  blame?: { line: number; note: string; seq: number } | undefined;
  /** One sentence about this occurrence, without its first capital. */
  text: string;
}

/** @param details the victim is the record's participant by default. */
export function harmAt(
  { seq, atMs, actor }: Pick<TraceRecord, 'seq' | 'atMs' | 'actor'>,
  kind: HarmKind,
  text: string,
  details?: Partial<Pick<Harm, 'sinceMs' | 'victim' | 'culprit' | 'overwritten' | 'blame'>>,
): Harm {
  return { kind, seq, atMs, sinceMs: atMs, victim: participantOf(actor), text, ...details };
}

/** A missed deadline has no record of its own, so it is harm from the next one. */
export function missedDeadline(trace: Trace, dueMs: number, victim: string, text: string): Harm {
  return harmAt(recordFrom(trace, dueMs), 'too-late', text, { victim, sinceMs: dueMs });
}

/** Without a deadline, what never happens is harm only at the last record. @param sinceMs from when it was waited for. */
export function neverHappens({ records }: Trace, victim: string, text: string, sinceMs = 0): Harm {
  return harmAt(records.at(-1)!, 'never', text, { victim, sinceMs });
}

/** @returns the first record at or after a time, or else the last. Timers count whole microseconds. */
export function recordFrom({ records }: Trace, atMs: number): TraceRecord {
  return records[indexAfter(records, atMs - 0.0005, (record) => record.atMs)] ?? records.at(-1)!;
}

export function isAct({ kind }: Harm): boolean {
  return (actKinds as readonly HarmKind[]).includes(kind);
}

/** @returns the harms that a participant suffers or is blamed for. */
export function involving(harms: readonly Harm[], who: string): Harm[] {
  return harms.filter(({ victim, culprit }) => who === victim || who === culprit);
}
