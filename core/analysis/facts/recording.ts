/**
 * What a trace that was recorded in running programs shows. Every picture, sentence and verdict about such a trace is made from this.
 *
 * No period reaches into a gap, or back before the start of the history. Where there is no period, nothing is known. The
 * exception is a failure that was kept whole: what was trimmed around it hides none of its beliefs and calls.
 */
import { groupBy } from '../../collections/group-by.ts';
import { numberOf, textOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Trace, TraceRecord } from '../../trace/record.ts';
import { accountOf, type Gate, type GateAccount } from './gate/account.ts';
import { faultPeriodsOf } from './recording/fault-periods.ts';
import { type GapPeriod, gapsIn } from './recording/gaps.ts';
import {
  contendersOf,
  evidenceOf,
  ownersIn,
  type RecordedExpiry,
  turnsOf,
  type ZnodePeriod,
} from './recording/lock.ts';
import type { RecordedMachine } from './recording/machines.ts';
import { outside, periodBetween, type RecordPlace } from './recording/periods.ts';
import { type FailurePeriod, processOf, type RecordedProcess } from './recording/process.ts';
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
  lock: (Gate & { permits: number }) | undefined;
  /** Without an observer, the next three lists are empty. */
  isObserved: boolean;
  znodes: ZnodePeriod[];
  /** Who held the lock according to the server. */
  holdings: ZnodePeriod[];
  expiries: RecordedExpiry[];
  /** Who was wrong about the lock. Without a lock, it has nothing. */
  account: GateAccount;
  /** In order. If the history was trimmed, the first stands for everything before its start. */
  gaps: GapPeriod[];
  /** Those that hide what happened on the server. */
  serverGaps: GapPeriod[];
}

const byName = new Intl.Collator('en', { numeric: true }).compare;

export const recordingOf = oncePerTrace((trace): RecordingFacts => {
  const { recording } = trace.header;
  const end = { atMs: trace.records.at(-1)?.atMs ?? 0, seq: Infinity };
  const isHere = (lock: unknown): boolean => lock === undefined || lock === recording?.lock;
  const faults = faultPeriodsOf(recordsOfKind(trace, 'fault'), end).filter(({ fault }) => isHere(fault['lock']));
  const failures = keptFailuresOf(trace, end);
  const steps = recordsOfKind(trace, 'step');
  const sends = recordsOfKind(trace, 'send').filter(({ to }) => to === 'service' || to === 'gate');
  const recorded = gapsIn(faults);
  const { start, isTrimmed } = historyStartOf(trace, recorded, sends[0]?.atMs ?? Infinity, failures[0]?.fromMs);
  const gaps = [...(isTrimmed ? [gapBefore(start)] : []), ...recorded.filter(({ toMs }) => toMs > start.atMs)];
  const stepsBy = groupBy(steps, ({ actor }) => participantOf(actor));
  const sendsBy = groupBy(sends, ({ actor }) => participantOf(actor));
  const members = membersOf(trace);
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
          failures,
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
  const changes = groupBy(recordsOfKind(trace, 'znode'), ({ path }) => isHere(path.slice(0, path.lastIndexOf('/'))));
  const znodes = contendersOf(changes.get(true) ?? [], owners, end);
  const [here, elsewhere] = [true, false].map((key) => new Set(changes.get(key)?.map(({ owner }) => owner)));
  const kind = isElection ? 'election' : permits > 1 ? 'semaphore' : 'lock';
  const gate = { path: recording?.lock ?? '', kind, permits } as const;
  const isObserved = recording?.isObserved ?? false;
  const server = isObserved ? { znodes, gaps: serverGaps } : undefined;
  return {
    start,
    end,
    isTrimmed,
    processes,
    lock: recording?.lock === undefined ? undefined : gate,
    isObserved,
    znodes: outside(znodes, serverGaps),
    holdings: outside(turnsOf(znodes, permits), serverGaps),
    expiries: recordsOfKind(trace, 'session')
      .filter(({ change, seq }) => change === 'expired' && seq > start.seq)
      .filter(({ session }) => here!.has(session) || !elsewhere!.has(session))
      .map(({ atMs, seq, session }) => ({ atMs, seq, session, who: owners.get(session) })),
    account: accountOf(evidenceOf(gate, { processes, steps, server })),
    gaps,
    serverGaps,
  };
});

/** @returns a recording's facts about another of its locks, without its calls. */
export function recordingAt({ header, records }: Trace, lock: string): RecordingFacts {
  const recording = { ...header.recording!, lock, fromMs: 0 };
  const { machines } = recording.locks.find(({ path }) => path === lock) ?? {};
  const own = new Set(machines);
  const isNeeded = ({ kind, actor }: TraceRecord): boolean =>
    kind === 'step' ? !machines || own.has(actor) : kind !== 'send' && kind !== 'arrive';
  return recordingOf({ header: { ...header, recording }, records: records.filter(isNeeded) });
}

/** @returns in order, the stretches with the kept failures of the lock that is shown, and of the calls. */
function keptFailuresOf({ header: { recording }, records }: Trace, end: RecordPlace): FailurePeriod[] {
  // The records at a failure's two ends belong to it, however their times were rounded.
  const marginMs = 1;
  return (recording?.judged?.failures ?? [])
    .filter(({ lock }) => lock === undefined || lock === recording!.lock)
    .map(({ fromMs, toMs, lock }): FailurePeriod => {
      const from = records.findLast(({ atMs }) => atMs < fromMs - marginMs);
      const to = records.find(({ atMs }) => atMs > toMs + marginMs);
      const start = { atMs: Math.max(0, fromMs - marginMs), seq: from?.seq ?? -1 };
      const period = periodBetween(start, to ? { atMs: toMs + marginMs, seq: to.seq } : end);
      return { ...period, of: lock === undefined ? 'calls' : 'lock' };
    })
    .sort((a, b) => a.fromMs - b.fromMs);
}

/** A trace may have several locks. @returns the machines, without those that belong only to the other locks. */
function membersOf(trace: Trace): Omit<RecordedMachine, 'periods'>[] {
  const { cast = {}, recording } = trace.header;
  const all = Object.entries(cast).map(([address, member]) => ({ ...member, address }));
  const listed = new Set(recording?.locks.flatMap(({ machines = [] }) => machines));
  const own = new Set(recording?.locks.find(({ path }) => path === recording.lock)?.machines);
  if (listed.size > 0) return all.filter(({ address }) => own.has(address) || !listed.has(address));
  // Before version 1.7, a client's trace didn't say which machines belong together.
  const isOtherLock = (address = ''): boolean =>
    cast[address]?.machine === 'lock' && textOf(cast[address].input, 'path') !== recording?.lock;
  if (!all.some(({ address }) => isOtherLock(address))) return all;
  // An election is told of its turn by the lock that has just taken it.
  const elections = new Set<string>();
  let holder: string | undefined;
  for (const { actor, event, effects } of recordsOfKind(trace, 'step')) {
    if (effects.some(({ type }) => type === 'held')) holder = actor;
    if (event.type === 'held' && !isOtherLock(holder)) elections.add(actor);
  }
  return all.filter(({ address, machine }) =>
    machine === 'election' ? elections.has(address) : !isOtherLock(address),
  );
}

/** Skips the time in which there is nothing to draw, because it was trimmed or because the programs had yet to use our machines. */
function historyStartOf(
  { header, records }: Trace,
  gaps: readonly GapPeriod[],
  firstTryMs: number,
  firstFailureMs = Infinity,
): Pick<RecordingFacts, 'start' | 'isTrimmed'> {
  const endMs = records.at(-1)?.atMs ?? 0;
  const firstMs = records.find((record) => record.kind !== 'step' || record.from !== null)?.atMs ?? 0;
  const keptMs = header.recording?.fromMs ?? 0;
  const trimmed = gaps.filter(({ why }) => why === 'trimmed');
  const lockMs = trimmed.find(({ of, fromMs }) => of === 'lock' && fromMs <= keptMs)?.toMs ?? 0;
  const usedMs = 1000 * Math.floor(Math.max(firstMs, Math.min(lockMs, firstTryMs)) / 1000);
  const atMs = Math.min(endMs, firstFailureMs, Math.max(keptMs, usedMs, lockMs <= firstTryMs ? lockMs : 0));
  return {
    start: { atMs, seq: records.findLast((record) => record.atMs < atMs)?.seq ?? -1 },
    isTrimmed: firstMs < atMs || trimmed.some(({ fromMs }) => fromMs < atMs),
  };
}

function gapBefore(start: RecordPlace): GapPeriod {
  return { ...periodBetween({ atMs: 0, seq: -2 }, start), of: 'all', why: 'trimmed', who: undefined };
}
