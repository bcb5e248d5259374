/** What a circuit breaker did. Limitation: a trace is assumed to have at most one. */

import { isSuccess } from './calls.ts';
import { type Interval, oncePerTrace, stepsOf, topStateOf } from './steps.ts';
import { textOf } from '../../trace/fields.ts';
import type { Typed, Trace } from '../../trace/record.ts';

export interface BreakerStep {
  seq: number;
  atMs: number;
  /** Its first step, or the first after its process restarted. */
  begins: boolean;
  /** The top-level state only: `open`, not `open.resting`. */
  from: string;
  to: string;
  /** The calls it let through and the calls it rejected. */
  passed: string[];
  rejected: string[];
  /** An admitted call that ended in this step, and its outcome. */
  ended: { call: string; ok: boolean } | null;
}

export const breakerSteps = oncePerTrace((trace): readonly BreakerStep[] =>
  stepsOf(trace, 'breaker').map(({ seq, atMs, event, from, to, effects }) => {
    const callsIn = (test: (effect: Typed) => boolean) => effects.filter(test).map(({ call }) => String(call));
    return {
      seq,
      atMs,
      begins: from === null,
      from: topStateOf(from ?? to),
      to: topStateOf(to),
      passed: callsIn(({ type }) => type === 'call'),
      rejected: callsIn(({ type, outcome }) => type === 'settled' && textOf(outcome, 'error') === 'rejected'),
      ended: event.type === 'settled' ? { call: String(event['call']), ok: isSuccess(event) } : null,
    };
  }),
);

export const openingsOf = oncePerTrace((trace): readonly BreakerStep[] =>
  breakerSteps(trace).filter(({ from, to }) => from !== 'open' && to === 'open'),
);

/** `by-hand` stands for all states that an operator sets. */
export type BreakerPosition = 'closed' | 'open' | 'half-open' | 'by-hand';

const positions: Readonly<Record<string, BreakerPosition>> = { closed: 'closed', open: 'open', halfOpen: 'half-open' };

export interface Breaker {
  moves: readonly { atMs: number; from: BreakerPosition; to: BreakerPosition }[];
  /** The calls that it let through. `endedMs` is null for one that never ends. */
  calls: readonly { atMs: number; endedMs: number | null; ok: boolean }[];
  rejectedMs: readonly number[];
}

/** @returns null if the trace has no breaker. */
export const breakerOf = oncePerTrace((trace): Breaker | null => {
  const steps = breakerSteps(trace);
  if (steps.length === 0) return null;
  const calls = new Map<string, Breaker['calls'][number]>();
  for (const { atMs, passed, ended } of steps) {
    const call = ended && calls.get(ended.call);
    if (call?.endedMs === null) Object.assign(call, { endedMs: atMs, ok: ended?.ok });
    for (const id of passed) calls.set(id, { atMs, endedMs: null, ok: false });
  }
  const moves = steps
    .filter(({ from, to }) => from !== to)
    .map(({ atMs, from, to }) => ({ atMs, from: positions[from] ?? 'by-hand', to: positions[to] ?? 'by-hand' }))
    .filter(({ from, to }) => from !== to);
  return {
    moves,
    calls: [...calls.values()],
    rejectedMs: steps
      .filter(({ rejected }) => rejected.length > 0)
      .flatMap(({ atMs, rejected }) => rejected.map(() => atMs)),
  };
});

/** @returns when a breaker was in a position. @param moves all of its moves, or only those that count. */
export function periodsIn(position: BreakerPosition, moves: Breaker['moves']): Interval[] {
  return [{ atMs: 0, to: moves[0]?.from ?? 'closed' }, ...moves].flatMap(({ atMs, to }, at) =>
    to === position ? [{ fromMs: atMs, toMs: moves[at]?.atMs ?? Infinity }] : [],
  );
}

/** @returns the most calls that it let through in one half-open period, and the step at which it reached that. */
export function mostProbes(trace: Trace): { count: number; seq: number } {
  let [count, most] = [0, { count: 0, seq: -1 }];
  for (const { seq, to, passed } of breakerSteps(trace)) {
    count = to === 'halfOpen' ? count + passed.length : 0;
    if (count > most.count) most = { count, seq };
  }
  return most;
}
