/**
 * A rate limiter: admits calls up to a quota, and delays or rejects the rest.
 *
 * Statechart:
 *   * in any state  ──call, acquire, cancel──▶ .deciding
 *                   ╌╌settled╌╌
 *   ● open
 *     deciding      ──always [someoneWaits]──▶ pacing
 *                   ──always [else]──────────▶ open
 *     pacing        ──after turn─────────────▶ deciding
 *
 * It limits the rate of calls, not their concurrency, which is the rate times their duration. The quota is shared or
 * per caller. A call that would wait longer than `maxWaitMs` or its own deadline is answered `throttled` at once, with
 * a time to retry. A cancelled waiter gives its turn to the next.
 *
 * It can be a layer in a stack, or a remote service that answers `acquire` with `admitted` or `throttled`.
 *
 * Source: "When LLM Failures Weren't About Load, But Timing"; the algorithms in limiter-quota.ts; waiting with a bound as
 * in resilience4j's `RateLimiter` (`timeoutDuration`). Needs the time.
 */

import { setup } from 'xstate';
import { forwardedCall, settled } from '../calls/layer.ts';
import type { Call, Cancel, Settled, Addressed, LayerMessage, Asking } from '../calls/layer.ts';
import { book, freshStanding, isAsNew, type Quota, type QuotaState } from './limiter-quota.ts';
import { epsilonMs, planAction, updates, noChange, recording, types, post, ownEntry } from '../plan.ts';
import type { Clocked, Plan, Post } from '../plan.ts';

export interface LimiterPolicyInput extends Addressed {
  quota: Quota;
  /** Whether all callers share the quota, or each has its own; `all` by default. */
  per?: 'all' | 'caller';
  /** How long a call may wait for its turn: unlimited if absent, and not at all if 0. */
  maxWaitMs?: number;
}

/** A requester that asks over the network has no call to return. */
type Asked = { from: string; call?: Call };

interface Waiting extends Asked {
  cameMs: number;
  turnMs: number;
}

interface Limiter extends LimiterPolicyInput {
  nowMs: number;
  /** The state of each quota, counting the calls that have passed. */
  passed: Readonly<Record<string, QuotaState>>;
  /** The same, also counting the calls that wait. */
  booked: Readonly<Record<string, QuotaState>>;
  /** Soonest turn first. */
  waiting: readonly Waiting[];
  inFlight: readonly Asking[];
}

type Acquire = { type: 'acquire'; from: string };

type LimiterPolicyEvent = Clocked<LayerMessage | Acquire>;
type LimiterPolicyEffect = LayerMessage | Post<{ type: 'admitted' } | { type: 'throttled'; retryAfterMs: number }>;

type Step = Plan<Limiter, LimiterPolicyEffect>;
const act = planAction<Limiter, LimiterPolicyEvent, LimiterPolicyEffect>;

export const limiterPolicyMachine = setup({
  types: types<LimiterPolicyInput, Limiter, LimiterPolicyEvent, LimiterPolicyEffect>(),
  delays: { turn: ({ context }) => Math.max(0, context.waiting[0]!.turnMs - context.nowMs) },
  guards: { someoneWaits: ({ context }) => context.waiting.length > 0 },
  actions: {
    takeCall: act((limiter, event: Clocked<Call>) => ask(limiter, { from: event.from, call: event }, event.nowMs)),
    takeAsking: act((limiter, { from, nowMs }: Clocked<Acquire>) => ask(limiter, { from }, nowMs)),
    passOn: act(passOn),
    takeBack: act(takeBack),
    answer: act(answer),
  },
}).createMachine({
  id: 'limiterPolicy',
  context: ({ input }) => ({ nowMs: 0, passed: {}, booked: {}, waiting: [], inFlight: [], ...input }),
  meta: recording<Limiter>({
    waiting: ({ waiting }) => waiting.length,
  }),
  initial: 'open',
  on: {
    call: { target: '.deciding', actions: 'takeCall' },
    acquire: { target: '.deciding', actions: 'takeAsking' },
    cancel: { target: '.deciding', actions: 'takeBack' },
    settled: { actions: 'answer' },
  },
  states: {
    open: { tags: 'idle', description: 'lets calls through' },
    deciding: { always: [{ guard: 'someoneWaits', target: 'pacing' }, { target: 'open' }] },
    pacing: {
      tags: 'backs-off',
      description: 'spaces calls out',
      after: { turn: { target: 'deciding', actions: 'passOn' } },
    },
  },
});

function ask(before: Limiter, asked: Asked, nowMs: number): Step {
  const quotaKey = quotaOf(before, asked);
  const limiter = Object.hasOwn(before.booked, quotaKey) ? before : forgetting(before, nowMs);
  const turn = book(limiter.quota, standing(limiter, limiter.booked, quotaKey), nowMs);
  const waitMs = turn.atMs - nowMs;
  const booked = { ...limiter.booked, [quotaKey]: turn.after };
  const patienceMs = Math.min(limiter.maxWaitMs ?? Infinity, asked.call?.leftMs ?? Infinity);
  if (waitMs === Infinity || waitMs > patienceMs + epsilonMs)
    return { change: { nowMs }, effects: [throttled(asked, waitMs)] };
  const waiter = { ...asked, cameMs: nowMs, turnMs: turn.atMs };
  if (waitMs <= epsilonMs) {
    const { change, effects } = pass(limiter, [waiter], nowMs);
    return { change: { ...change, booked, nowMs }, effects };
  }
  const waiting = [...limiter.waiting, waiter].toSorted((a, b) => a.turnMs - b.turnMs);
  return updates({ passed: limiter.passed, booked, waiting, nowMs });
}

/** Drops quotas that are back in their initial state, so that the table doesn't grow with every new caller. */
function forgetting(limiter: Limiter, nowMs: number): Limiter {
  const kept = (standings: Limiter['passed']) =>
    Object.fromEntries(Object.entries(standings).filter(([, state]) => !isAsNew(limiter.quota, state, nowMs)));
  return { ...limiter, passed: kept(limiter.passed), booked: kept(limiter.booked) };
}

/** Admits the waiters whose turn has come. */
function passOn(limiter: Limiter, { nowMs }: Clocked<Settled>): Step {
  const due = limiter.waiting.filter(({ turnMs }) => turnMs <= nowMs + epsilonMs);
  const { change, effects } = pass(limiter, due, nowMs);
  return { change: { ...change, waiting: limiter.waiting.slice(due.length), nowMs }, effects };
}

function pass(limiter: Limiter, admitted: readonly Waiting[], nowMs: number): Step {
  const passed = admitted.reduce((before, waiting) => {
    const whose = quotaOf(limiter, waiting);
    const turn = book(limiter.quota, standing(limiter, before, whose), Math.max(nowMs, waiting.turnMs));
    return { ...before, [whose]: turn.after };
  }, limiter.passed);
  const calls = admitted.flatMap(({ call }) => (call ? [{ call: call.call, from: call.from }] : []));
  const effects = admitted.map((waiting) => admission(limiter, waiting, nowMs));
  return { change: { passed, inFlight: [...limiter.inFlight, ...calls] }, effects };
}

/** A caller has cancelled, so those behind it move up. */
function takeBack(limiter: Limiter, { call: id, nowMs }: Clocked<Cancel>): Step {
  if (limiter.inFlight.some(({ call }) => call === id)) {
    const inFlight = limiter.inFlight.filter(({ call }) => call !== id);
    return { change: { inFlight, nowMs }, effects: [{ type: 'cancel', call: id }] };
  }
  if (!limiter.waiting.some(({ call }) => call?.call === id)) return updates({ nowMs });
  let booked = limiter.passed;
  const waiting = limiter.waiting
    .filter(({ call }) => call?.call !== id)
    .map((waiting) => {
      const whose = quotaOf(limiter, waiting);
      const turn = book(limiter.quota, standing(limiter, booked, whose), nowMs);
      booked = { ...booked, [whose]: turn.after };
      return { ...waiting, turnMs: turn.atMs };
    });
  return updates({ waiting: waiting.toSorted((a, b) => a.turnMs - b.turnMs), booked, nowMs });
}

function answer(limiter: Limiter, { call: id, outcome }: Settled): Step {
  const ours = limiter.inFlight.find(({ call }) => call === id);
  if (!ours) return noChange;
  const inFlight = limiter.inFlight.filter((other) => other !== ours);
  return { change: { inFlight }, effects: [settled(ours, outcome)] };
}

function quotaOf({ per = 'all' }: Limiter, { from }: Asked): string {
  return per === 'all' ? 'all' : from;
}

function standing({ quota }: Limiter, standings: Limiter['passed'], whose: string): QuotaState {
  return ownEntry(standings, whose) ?? freshStanding(quota);
}

function admission({ name }: Limiter, { call, from, cameMs }: Waiting, nowMs: number): LimiterPolicyEffect {
  if (!call) return post(from, { type: 'admitted' });
  return forwardedCall(call, name, nowMs - cameMs);
}

function throttled({ call, from }: Asked, retryAfterMs: number): LimiterPolicyEffect {
  if (!call) return post(from, { type: 'throttled', retryAfterMs });
  const outcome = { type: 'failed', error: 'throttled', definite: true, retryAfterMs } as const;
  return settled(call, outcome);
}
