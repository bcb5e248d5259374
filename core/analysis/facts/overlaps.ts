/** When clients believed that they held something, when too many did at once, and when they were wrong. */

import { faultRecordsOf, killed } from './faults.ts';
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

export interface BeliefInterval extends Interval {
  who: string;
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
  const beliefs: BeliefInterval[] = [];
  const latest = new Map<string, { belief: BeliefInterval; endSeq: number }>();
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
  return beliefs;
}

export interface Overlap extends Interval {
  /** The beliefs at its start. The last one is the one too many. */
  beliefs: readonly BeliefInterval[];
}

/**
 * @param beliefs in the order in which they begin.
 * @returns the intervals with more than `permits` beliefs at once. One may begin at the instant another ends.
 */
export function findOverlaps(beliefs: readonly BeliefInterval[], permits = 1): Overlap[] {
  const overlaps: Overlap[] = [];
  let current: BeliefInterval[] = [];
  for (const belief of beliefs) {
    const { fromMs } = belief;
    if (belief.toMs === fromMs) continue;
    current = [...current.filter(({ toMs }) => toMs > fromMs), belief];
    if (current.length <= permits) continue;
    const { toMs } = current.toSorted((a, b) => b.toMs - a.toMs || 0)[permits]!;
    const last = overlaps.at(-1);
    if (last && last.toMs >= fromMs) last.toMs = Math.max(last.toMs, toMs);
    else overlaps.push({ fromMs, toMs, beliefs: current });
  }
  return overlaps;
}

/** @returns how long an interval lasts within the trace. */
export function lengthIn(trace: Trace, { fromMs, toMs }: Interval): number {
  return Math.min(toMs, endMsOf(trace)) - fromMs;
}

/**
 * @param holdings in order.
 * @returns from the end of each of a participant's holdings to its next one: a belief during this time is false.
 */
export function lapsesOf(trace: Trace, who: string, holdings: readonly Holding[]): Interval[] {
  const own = holdings.filter(({ participant }) => participant === who);
  // A client that closes its session knows that the lock goes with it, a moment before the answer comes.
  const closesMs = stepsOf(trace, `${who}/session`).find(({ event }) => event.type === 'close')?.atMs ?? Infinity;
  let lostMs = 0;
  return own
    .map(({ toMs }, at) => ({ fromMs: (lostMs = Math.max(lostMs, toMs)), toMs: own[at + 1]?.fromMs ?? Infinity }))
    .filter(({ fromMs, toMs }) => fromMs <= toMs && fromMs < closesMs);
}
