/**
 * What a trace that was recorded in running programs shows. Every picture, sentence and verdict about such a trace is made from this.
 *
 * No period reaches into a gap, or back before the start of the history. Where there is no period, nothing is known.
 */
import { groupBy } from '../../collections/group-by.ts';
import { numberOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Trace } from '../../trace/record.ts';
import { type GapPeriod, gapsIn } from './recording/gaps.ts';
import { contendersOf, doubleClaimsOf, falseBeliefsOf, ownersIn, turnsOf } from './recording/lock.ts';
import type { DoubleClaim, RecordedExpiry, ZnodePeriod } from './recording/lock.ts';
import { outside, periodBetween, type RecordPlace } from './recording/periods.ts';
import { processOf, type RecordedProcess } from './recording/process.ts';
import { oncePerTrace, recordsOfKind } from './steps.ts';

export interface RecordingFacts {
  /** The history begins after this place. */
  start: RecordPlace;
  end: RecordPlace;
  /** Whether something happened before the start that the recording leaves out. */
  isTrimmed: boolean;
  /** In the order of their names. */
  processes: RecordedProcess[];
  /** The lock that is shown, if a process has used one. */
  lock: { path: string; permits: number; isElection: boolean } | undefined;
  /** Without an observer, the next four lists are empty. */
  isObserved: boolean;
  znodes: ZnodePeriod[];
  /** Who held the lock according to the server. */
  holdings: ZnodePeriod[];
  expiries: RecordedExpiry[];
  /** When a process believed that it held the lock, although its znode was gone. */
  falseBeliefs: ZnodePeriod[];
  overlaps: DoubleClaim[];
  /** In order. If the history was trimmed, the first stands for everything before its start. */
  gaps: GapPeriod[];
  /** Those that hide what happened on the server. */
  serverGaps: GapPeriod[];
}

const byName = new Intl.Collator('en', { numeric: true }).compare;

export const recordingOf = oncePerTrace((trace): RecordingFacts => {
  const { cast = {}, recording } = trace.header;
  const end = { atMs: trace.records.at(-1)?.atMs ?? 0, seq: Infinity };
  const faults = recordsOfKind(trace, 'fault');
  const steps = recordsOfKind(trace, 'step');
  // A program may run for long before it first uses one of our machines.
  const firstMs = trace.records.find((record) => record.kind !== 'step' || record.from !== null)?.atMs ?? 0;
  const startMs = Math.min(Math.max(recording?.fromMs ?? 0, 1000 * Math.floor(firstMs / 1000)), end.atMs);
  const start = { atMs: startMs, seq: trace.records.findLast(({ atMs }) => atMs < startMs)?.seq ?? -1 };
  const isTrimmed =
    (recording?.fromMs ?? 0) > 0 && (firstMs < startMs || faults.some(({ fault }) => fault['why'] === 'trimmed'));
  const gaps = [...(isTrimmed ? [gapBefore(start)] : []), ...gapsIn(faults, end).filter(({ toMs }) => toMs > startMs)];
  const stepsBy = groupBy(steps, ({ actor }) => participantOf(actor));
  const sends = recordsOfKind(trace, 'send').filter(({ to }) => to === 'service');
  const sendsBy = groupBy(sends, ({ actor }) => participantOf(actor));
  const members = Object.entries(cast).map(([address, member]) => ({ ...member, address }));
  const processes = [...groupBy(members, ({ address }) => participantOf(address))]
    .sort(([a], [b]) => byName(a, b))
    .map(([name, own]) =>
      processOf(
        {
          name,
          cast: own,
          steps: stepsBy.get(name) ?? [],
          sends: sendsBy.get(name) ?? [],
          faults: faults.filter(({ fault }) => fault['process'] === name),
          gaps: gaps.filter(({ of, who = name }) => of !== 'server' && who === name),
        },
        end,
      ),
    );
  // A contender waits as the smallest limit ahead of it demands, so the largest limit is the one that can never be exceeded.
  const limits = members.flatMap(({ machine, input }) => (machine === 'lock' ? (numberOf(input, 'permits') ?? 1) : []));
  const permits = Math.max(1, ...limits);
  const isElection = members.some(({ machine }) => machine === 'election');
  const serverGaps = gaps.filter(({ of, who }) => of === 'server' || (of !== 'calls' && who === undefined));
  const owners = ownersIn(steps);
  const znodes = contendersOf(recordsOfKind(trace, 'znode'), owners, end);
  return {
    start,
    end,
    isTrimmed,
    processes,
    lock: recording?.lock === undefined ? undefined : { path: recording.lock, permits, isElection },
    isObserved: recording?.isObserved ?? false,
    znodes: outside(znodes, serverGaps),
    holdings: outside(turnsOf(znodes, permits), serverGaps),
    expiries: recordsOfKind(trace, 'session')
      .filter(({ change, seq }) => change === 'expired' && seq > start.seq)
      .map(({ atMs, seq, session }) => ({ atMs, seq, session, who: owners.get(session) })),
    falseBeliefs: falseBeliefsOf(processes, znodes),
    overlaps: doubleClaimsOf(processes, permits),
    gaps,
    serverGaps,
  };
});

function gapBefore(start: RecordPlace): GapPeriod {
  return { ...periodBetween({ atMs: 0, seq: -2 }, start), of: 'all', why: 'trimmed', who: undefined };
}
