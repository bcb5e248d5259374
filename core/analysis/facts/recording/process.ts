/** What one recorded process did and believed. */
import { groupBy } from '../../../collections/group-by.ts';
import { textOf } from '../../../trace/fields.ts';
import type { RecordOf } from '../../../trace/record.ts';
import type { Step } from '../steps.ts';
import { callsOf, type RecordedCall, type RecordedTry } from './calls.ts';
import type { FaultPeriod } from './fault-periods.ts';
import { type GapPeriod, gapsFor } from './gaps.ts';
import { type RecordedMachine, type StatePeriod, statePeriodsOf } from './machines.ts';
import { foldNested } from './nested-calls.ts';
import { covers, outside, type RecordedPeriod, type RecordPlace, startOf } from './periods.ts';

export type LockBelief = 'asking' | 'waiting' | 'holding' | 'doubting' | 'releasing' | 'leaving' | 'lost' | 'failed';

export interface BeliefPeriod extends RecordedPeriod, Pick<StatePeriod, 'entry'> {
  state: LockBelief;
  /** The lock machine, since a process may have several in one line. */
  address: string;
  /** The path of the znode with which it holds the lock. */
  znode?: string | undefined;
  /** Somebody was ahead of it. Every contender passes through `waiting` while it looks at the line. */
  isBehind: boolean;
}

export interface BreakerPeriod extends RecordedPeriod, Pick<StatePeriod, 'entry'> {
  /** `closed`, `open` or `half-open`, or the state of a manual override. */
  state: string;
}

export interface RecordedProcess {
  name: string;
  machines: RecordedMachine[];
  /** About the lock that is shown, in order of their start. */
  beliefs: BeliefPeriod[];
  calls: RecordedCall[];
  tries: RecordedTry[];
  breakers: { address: string; states: BreakerPeriod[] }[];
  freezes: RecordedPeriod[];
  /** Those that concern it, in order. */
  gaps: GapPeriod[];
  /** From each end of the process until another starts under the same name. */
  absences: (RecordedPeriod & { how: 'killed' | 'exited' })[];
}

/** A failure whose own records were all kept. */
export interface FailurePeriod extends RecordedPeriod {
  of: 'lock' | 'calls';
}

export interface ProcessRecords {
  name: string;
  cast: Omit<RecordedMachine, 'periods'>[];
  steps: Step[];
  /** To the program's functions, and to the gate that a function passes. */
  sends: RecordOf<'send'>[];
  faults: FaultPeriod[];
  gaps: GapPeriod[];
  failures: FailurePeriod[];
}

const beliefByState: Readonly<Record<string, LockBelief>> = {
  joining: 'asking',
  queued: 'waiting',
  held: 'holding',
  doubtful: 'doubting',
  releasing: 'releasing',
  cleaning: 'leaving',
  lost: 'lost',
  failed: 'failed',
};

export function processOf(
  { name, cast, steps, sends, faults, gaps, failures }: ProcessRecords,
  end: RecordPlace,
): RecordedProcess {
  const absences = absencesOf(faults);
  // What is left of a trimmed period makes the state right at its end, so only the other gaps break the chain of steps.
  const lost = gaps.filter(({ of, why }) => of === 'all' && why !== 'trimmed');
  const breaks = [...absences, ...lost].map(startOf).sort((a, b) => a.seq - b.seq);
  const stepsAt = groupBy(steps, ({ actor }) => actor);
  const whole = cast.map((own) => ({ ...own, periods: statePeriodsOf(stepsAt.get(own.address) ?? [], breaks, end) }));
  const machines = whole.map((own) => ({ ...own, periods: outside(own.periods, gapsFor(gaps, partOf(own.machine))) }));
  const policies = new Map(cast.flatMap((own) => (partOf(own.machine) === 'calls' ? [[own.address, own]] : [])));
  const policySteps = steps.filter(({ actor }) => policies.has(actor));
  const allCalls = foldNested(callsOf({ steps: policySteps, sends, policies, breaks }, end), sends);
  const calls = callsOutside(allCalls, gapsHiding('calls', gaps, failures));
  const sessions = whole.flatMap(({ machine, periods }) => (machine === 'session' ? periods : []));
  const beliefs = whole.flatMap((own) => (own.machine === 'lock' ? beliefsOf(own, sessions) : []));
  return {
    name,
    machines,
    beliefs: outside(beliefs, gapsHiding('lock', gaps, failures)).sort((a, b) => a.fromSeq - b.fromSeq),
    calls,
    tries: calls.flatMap(({ tries }) => tries).sort((a, b) => a.fromSeq - b.fromSeq),
    breakers: machines
      .filter(({ machine }) => machine === 'breaker')
      .map(({ address, periods }) => ({
        address,
        states: periods.map(({ state, ...period }) => ({ ...period, state: state.replace('halfOpen', 'half-open') })),
      })),
    freezes: faults.filter(({ fault }) => fault.type === 'pause'),
    gaps,
    absences,
  };
}

/** @param failures in order. What was trimmed during one belongs to other turns or calls, so it doesn't hide that failure. */
function gapsHiding(
  part: FailurePeriod['of'],
  gaps: readonly GapPeriod[],
  failures: readonly FailurePeriod[],
): GapPeriod[] {
  const whole = failures.filter(({ of }) => of === part);
  return gapsFor(gaps, part)
    .flatMap((gap) => (gap.why === 'trimmed' ? outside([gap], whole) : gap))
    .sort((a, b) => a.fromSeq - b.fromSeq);
}

/** @returns the kind of gap that hides a machine's states. Only a gap in everything hides those of a session. */
function partOf(machine: string): GapPeriod['of'] {
  if (machine === 'lock' || machine === 'election') return 'lock';
  return machine === 'session' || machine === 'registrar' ? 'all' : 'calls';
}

function callsOutside(calls: readonly RecordedCall[], gaps: readonly GapPeriod[]): RecordedCall[] {
  const withoutTornEnd = <Made extends RecordedTry | RecordedCall>(made: Made): Made =>
    made.isTornTo ? { ...made, outcome: undefined, error: undefined } : made;
  return outside(calls, gaps).map((call) => {
    const tries = outside(call.tries, gaps).filter(({ fromSeq }) => call.fromSeq <= fromSeq && fromSeq <= call.toSeq);
    return withoutTornEnd({ ...call, tries: tries.map(withoutTornEnd) });
  });
}

function absencesOf(faults: readonly FaultPeriod[]): RecordedProcess['absences'] {
  return faults.flatMap(({ fault: { type }, ...period }) =>
    type === 'kill' || type === 'exit' ? { ...period, how: type === 'kill' ? 'killed' : 'exited' } : [],
  );
}

/** @returns the step at which the only session that is open during a belief begins to close. */
function closeDuring(belief: RecordedPeriod, sessions: readonly StatePeriod[]): Step | undefined {
  const [only, another] = sessions.filter((period) => period.state === 'connected' && covers(period, belief.fromSeq));
  const next = another
    ? undefined
    : sessions.find(({ state, fromSeq }) => state === 'closing' && fromSeq === only?.toSeq);
  return next && covers(belief, next.fromSeq) ? next.entry : undefined;
}

/** @returns the id of the session that a step tells of. */
export function sessionIdIn({ event, effects }: Step): string | undefined {
  return textOf(event.type === 'connected' ? event : effects.find(({ type }) => type === 'connected'), 'sessionId');
}

/** @returns the path of the znode that a lock has created, or with which it holds. */
export function znodeIn({ event, effects }: Step): string | undefined {
  const held = effects.find(({ type }) => type === 'held');
  if (held) return textOf(held, 'path');
  return event.type === 'replied' && textOf(event, 'id')?.endsWith('enter') ? textOf(event['body'], 'path') : undefined;
}

function beliefsOf({ address, periods }: RecordedMachine, sessions: readonly StatePeriod[]): BeliefPeriod[] {
  let znode: string | undefined;
  return periods.flatMap(({ steps, state: machineState, ...period }): BeliefPeriod[] => {
    // Across a gap, the machine at this address may have taken another turn.
    if (!period.entry || machineState === 'joining') znode = undefined;
    for (const step of steps) znode = znodeIn(step) ?? znode;
    const state = beliefByState[machineState];
    if (!state) return [];
    const isBehind = state === 'waiting' && steps.some(({ to }) => /^queued\.(watching|waiting)/.test(to));
    const belief = { ...period, state, address, znode, isBehind };
    const close = state === 'holding' ? closeDuring(belief, sessions) : undefined;
    if (!close) return [belief];
    // A client that closes its session knows that the lock goes with it, a moment before its lock machine is told.
    return [
      { ...belief, toMs: close.atMs, toSeq: close.seq },
      { ...belief, fromMs: close.atMs, fromSeq: close.seq, state: 'releasing', entry: undefined },
    ];
  });
}
