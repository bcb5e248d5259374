/** When the clients of a simulated run believed that they held something, as evidence for `gate/account.ts`. */

import { faultRecordsOf, killed } from './faults.ts';
import { byTime, falsePartsOf, type GateBelief, type GateGrant } from './gate/account.ts';
import type { Holding } from './holdings.ts';
import { type Interval, stepsOf, isInState, endMsOf } from './steps.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Trace } from '../../trace/record.ts';

/** By machine: the state in which it believes that it holds or leads. `held` for any other machine. */
const believingStates: Readonly<Record<string, string>> = {
  election: 'leading',
  log: 'up.leader',
  registrar: 'registered',
  errand: 'working.locked',
};

/** A shorter overlap is just a notification in flight. Figures and outcomes mention it only if it does harm. */
export const noticeableMs = 500;

export interface BeliefInterval extends GateBelief {
  /** The step at which it begins. */
  seq: number;
}

/**
 * A belief begins and ends in the client's own machine, substates included. A client in doubt no longer believes, a
 * frozen or uninformed one still does, and a killed one believes nothing.
 *
 * @param machine as in `stepsOf`: `lock`, `election`.
 * @returns the beliefs in the order in which they begin.
 */
export function beliefsOf(trace: Trace, machine: string): BeliefInterval[] {
  const state = believingStates[machine] ?? 'held';
  const deaths = faultRecordsOf(trace).filter((record) => killed(record) !== undefined);
  const beliefs: (Interval & { who: string; seq: number })[] = [];
  const latest = new Map<string, { belief: Interval; endSeq: number }>();
  for (const { seq, atMs, actor, to } of stepsOf(trace, machine)) {
    const last = latest.get(actor);
    const believed = last !== undefined && seq < last.endSeq;
    const believes = isInState(to, state);
    if (believed && !believes) [last.belief.toMs, last.endSeq] = [atMs, seq];
    if (believed || !believes) continue;
    const who = participantOf(actor);
    const death = deaths.find((record) => record.seq > seq && killed(record) === who);
    const belief = { who, seq, fromMs: atMs, toMs: death?.atMs ?? Infinity };
    latest.set(actor, { belief, endSeq: death?.seq ?? Infinity });
    beliefs.push(belief);
  }
  return beliefs.map((belief) => byTime({ ...belief, key: belief.who }));
}

/** @returns how long an interval lasts within the trace. */
export function lengthIn(trace: Trace, { fromMs, toMs }: Interval): number {
  return Math.min(toMs, endMsOf(trace)) - fromMs;
}

/** @param holdings in order. */
export function grantsFrom(holdings: readonly Holding[]): GateGrant[] {
  return holdings.map(({ participant: who, fromMs, toMs }) => byTime({ who, key: who, fromMs, toMs }));
}

/**
 * @param holdings in order.
 * @returns the times at which a participant would be wrong to believe that it holds, or to work as if it did.
 */
export function lapsesOf(trace: Trace, who: string, holdings: readonly Holding[]): Interval[] {
  // A client that closes its session knows that the lock goes with it, a moment before the answer comes.
  const closesMs = stepsOf(trace, `${who}/session`).find(({ event }) => event.type === 'close')?.atMs ?? Infinity;
  const always = byTime({ who, key: who, fromMs: 0, toMs: Infinity });
  return falsePartsOf([always], grantsFrom(holdings))
    .filter(({ fromMs }) => fromMs < closesMs)
    .map(({ fromMs, toMs }) => ({ fromMs, toMs }));
}
