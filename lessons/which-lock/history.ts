import { oncePerTrace, type Interval, type Step } from '../../core/analysis/facts/steps.ts';
import { faultRecordsOf, killed } from '../../core/analysis/facts/faults.ts';
import { type Holding, leasesOf } from '../../core/analysis/facts/holdings.ts';
import { beliefsOf } from '../../core/analysis/facts/beliefs.ts';
import { type ResourceWrite, writesOf } from '../../core/analysis/facts/writes.ts';
import type { Trace } from '../../core/trace/record.ts';
import { inWords } from '../kit/outcome/note.ts';
import type { Match } from '../kit/story/events.ts';
import { locks, type ServiceLock } from './cast.ts';

/** What became of one lock and its report. */
export interface History extends ServiceLock {
  /** Who held it, according to the server. */
  turns: Holding[];
  /** When Ana believed that it was hers. */
  beliefs: Interval[];
  writes: ResourceWrite[];
}

/** @returns the history of every lock that takes part in a run. */
export const historiesOf = oncePerTrace((trace): History[] =>
  locks
    .filter(({ id }) => trace.records.some(({ actor }) => actor === id))
    .map((lock) => ({
      ...lock,
      turns: leasesOf(trace, lock.id),
      beliefs: beliefsOf(trace, `ana/${lock.id}/lock`),
      writes: writesOf(trace, ({ step }) => step.actor === `resource/${lock.id}` || step.actor === `${lock.id}/report`),
    })),
);

/** @returns when Bo first had the lock; Infinity if he never did. */
export function boGotMs({ turns }: History): number {
  return turns.find(({ participant }) => participant === 'bo')?.fromMs ?? Infinity;
}

/** The server has ended Ana's turn, and she hadn't let go. */
export function isTakenAway({ turns: [turn], beliefs: [belief], writes }: History): boolean {
  const doneMs = writes.find(({ who }) => who === 'ana')?.atMs ?? belief?.toMs ?? 0;
  return turn !== undefined && turn.toMs < doneMs;
}

/** Its server crashed before this time, and ended Ana's turn as it came back. */
export function isWipedBefore(trace: Trace, { id, turns: [turn] }: History, atMs: number): boolean {
  return faultRecordsOf(trace).some(
    (record) => killed(record) === id && record.atMs < atMs && record.fault.toMs === turn?.toMs,
  );
}

/** @returns `Redis and etcd`. */
export function servicesWhere(trace: Trace, happens: (history: History) => boolean): string {
  return inWords(
    historiesOf(trace)
      .filter(happens)
      .map(({ service }) => service),
  );
}

/** She writes all her reports within a few milliseconds. */
export function anasLastWrite(trace: Trace): Step | undefined {
  return writesOf(trace, ({ who }) => who === 'ana').at(-1)?.step;
}

export const workTimesOut: Match = (record) => record.kind === 'step' && record.event.type.includes('.holdDeadline.');
