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
import { dueRows, emptyTable, oldestRow, rowOf, soonestMs, type CallTable } from '../call-table.ts';
import { withoutId, withoutRow, withRow, type RowKey } from '../call-table.ts';
import { forwardedCall, settled } from '../calls/layer.ts';
import type { Call, Cancel, Settled, Addressed, LayerMessage, Asking } from '../calls/layer.ts';
import { book, bookMany, freshStanding, isAsNew, type Quota, type QuotaState } from './limiter-quota.ts';
import { epsilonMs, planAction, updates, noChange, recording, types, post } from '../plan.ts';
import type { Clocked, Plan, Post } from '../plan.ts';

export interface LimiterPolicyInput extends Addressed {
  /**
   * One of these. With an interval or window of `Infinity`, the quota never refills, and calls beyond it fail at once.
   *
   * - `{ kind: 'tokenBucket', capacity: 10, intervalMs: 100 }` allows a burst of 10 calls, and then one every 100 ms.
   * - `{ kind: 'fixedWindow', quota: 10, windowMs: 1000 }` allows 10 calls in each whole second.
   * - `{ kind: 'paced', intervalMs: 100, toleranceMs: 0 }` allows one call every 100 ms, or up to `toleranceMs` early.
   */
  quota: Quota;
  /**
   * Whether all callers share the quota, or each has its own. Only {@link limiterPolicyMachine} can tell callers apart.
   * @default `all`
   */
  per?: 'all' | 'caller';
  /** How long a call may wait for its turn. There is no limit by default. */
  maxWaitMs?: number;
}

/** A requester that asks over the network has no call to return. */
type Asked = { from: string; call?: Call | undefined };

interface Waiting extends Asked {
  cameMs: number;
  /** The turn that it was given when it came. A cancellation ahead of it replaces that: see `Account.rebooked`. */
  turnMs: number;
  /** Its row in `Limiter.waiting`. */
  ticket: RowKey;
}

/** One quota, and those who wait for it. */
interface Account {
  /** The state of the quota, counting the calls that have passed. */
  passed: QuotaState;
  /** The same, also counting the calls that wait. */
  booked: QuotaState;
  queue: CallTable<Waiting>;
  /**
   * After a cancellation at `atMs`, the first `count` waiters have the turns that would have been booked then, starting
   * from `state`. Each turn is worked out when its waiter reaches the front, so that cancelling doesn't touch them all.
   */
  rebooked: { state: QuotaState; atMs: number; count: number } | undefined;
}

interface Limiter extends LimiterPolicyInput {
  nowMs: number;
  /** By owner, the least recently used first. An account's time in the table is the turn of its first waiter. */
  accounts: CallTable<Account>;
  /** The owner of the account in which each call waits. */
  waiting: CallTable<string>;
  inFlight: CallTable<Asking>;
}

type Acquire = { type: 'acquire'; from: string };

type LimiterPolicyEvent = Clocked<LayerMessage | Acquire>;
type LimiterPolicyEffect = LayerMessage | Post<{ type: 'admitted' } | { type: 'throttled'; retryAfterMs: number }>;

type Step = Plan<Limiter, LimiterPolicyEffect>;
const act = planAction<Limiter, LimiterPolicyEvent, LimiterPolicyEffect>;

export const limiterPolicyMachine = setup({
  types: types<LimiterPolicyInput, Limiter, LimiterPolicyEvent, LimiterPolicyEffect>(),
  delays: { turn: ({ context }) => Math.max(0, soonestMs(context.accounts)! - context.nowMs) },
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
  context: ({ input }) => ({ nowMs: 0, accounts: emptyTable, waiting: emptyTable, inFlight: emptyTable, ...input }),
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

function ask(limiter: Limiter, asked: Asked, nowMs: number): Step {
  const { quota } = limiter;
  const owner = ownerOf(limiter, asked);
  const known = rowOf(limiter.accounts, owner)?.item;
  const account = known ?? freshAccount(quota);
  const turn = book(quota, account.booked, nowMs);
  const waitMs = turn.atMs - nowMs;
  const patienceMs = Math.min(limiter.maxWaitMs ?? Infinity, asked.call?.leftMs ?? Infinity);
  if (waitMs === Infinity || waitMs > patienceMs + epsilonMs)
    return { change: { nowMs }, effects: [throttled(asked, waitMs)] };
  const kept = known ? limiter.accounts : forgetting(limiter, nowMs);
  const waiter = waiterOf(limiter.waiting, asked, nowMs, turn.atMs);
  if (waitMs <= epsilonMs) {
    const passed = passedWith(quota, account, turn.atMs, nowMs);
    const accounts = withAccount(quota, kept, owner, { ...account, passed, booked: turn.after });
    const inFlight = withPassed(limiter.inFlight, asked);
    return { change: { accounts, inFlight, nowMs }, effects: [admission(limiter, waiter, nowMs)] };
  }
  const queue = withRow(account.queue, waiter.ticket.id, waiter);
  const accounts = withAccount(quota, kept, owner, { ...account, booked: turn.after, queue });
  return updates({ accounts, waiting: withRow(limiter.waiting, waiter.ticket.id, owner), nowMs });
}

/** Drops quotas that are back in their initial state, so that the table doesn't grow with every new caller. */
function forgetting({ quota, accounts }: Limiter, nowMs: number): CallTable<Account> {
  const isIdle = ({ passed, booked, queue }: Account) =>
    queue.length === 0 && isAsNew(quota, passed, nowMs) && isAsNew(quota, booked, nowMs);
  for (let row = oldestRow(accounts); row && isIdle(row.item); row = oldestRow(accounts))
    accounts = withoutRow(accounts, row);
  return accounts;
}

/** Admits the waiters whose turn has come. */
function passOn(limiter: Limiter, { nowMs }: Clocked<Settled>): Step {
  const { quota } = limiter;
  const isDue = (turnMs: number) => turnMs <= nowMs + epsilonMs;
  const due: Waiting[] = [];
  let { accounts, waiting, inFlight } = limiter;
  for (const { id: owner, item } of dueRows(accounts, isDue)) {
    let account = item;
    for (
      let turnMs = nextTurnMs(quota, account);
      turnMs !== undefined && isDue(turnMs);
      turnMs = nextTurnMs(quota, account)
    ) {
      const first = oldestRow(account.queue)!;
      due.push({ ...first.item, turnMs });
      account = {
        passed: passedWith(quota, account, turnMs, nowMs),
        booked: account.booked,
        queue: withoutRow(account.queue, first),
        rebooked: afterFirstTurn(quota, account.rebooked),
      };
    }
    accounts = withAccount(quota, accounts, owner, account);
  }
  due.sort((a, b) => a.turnMs - b.turnMs || a.ticket.order - b.ticket.order);
  for (const waiter of due) {
    waiting = withoutRow(waiting, waiter.ticket);
    inFlight = withPassed(inFlight, waiter);
  }
  const effects = due.map((waiter) => admission(limiter, waiter, nowMs));
  return { change: { accounts, waiting, inFlight, nowMs }, effects };
}

/** A caller has cancelled, so those behind it move up. */
function takeBack(limiter: Limiter, { call: id, nowMs }: Clocked<Cancel>): Step {
  if (rowOf(limiter.inFlight, id))
    return { change: { inFlight: withoutId(limiter.inFlight, id), nowMs }, effects: [{ type: 'cancel', call: id }] };
  const { quota } = limiter;
  let { accounts, waiting } = limiter;
  for (let row = rowOf(waiting, id); row; row = rowOf(waiting, id)) {
    const { passed, queue: before } = rowOf(accounts, row.item)!.item;
    const queue = withoutId(before, id);
    const booked = bookMany(quota, passed, nowMs, queue.length);
    const rebooked = queue.length > 0 ? { state: passed, atMs: nowMs, count: queue.length } : undefined;
    accounts = withAccount(quota, accounts, row.item, { passed, booked, queue, rebooked });
    waiting = withoutRow(waiting, row);
  }
  return updates({ accounts, waiting, nowMs });
}

function answer({ inFlight }: Limiter, { call: id, outcome }: Settled): Step {
  const ours = rowOf(inFlight, id);
  if (!ours) return noChange;
  return { change: { inFlight: withoutRow(inFlight, ours) }, effects: [settled(ours.item, outcome)] };
}

function ownerOf({ per = 'all' }: LimiterPolicyInput, { from }: Asked): string {
  return per === 'all' ? 'all' : from;
}

function freshAccount(quota: Quota): Account {
  const fresh = freshStanding(quota);
  return { passed: fresh, booked: fresh, queue: emptyTable, rebooked: undefined };
}

/** Stores an account as the most recently used. */
function withAccount(quota: Quota, accounts: CallTable<Account>, owner: string, account: Account): CallTable<Account> {
  return withRow(withoutId(accounts, owner), owner, account, nextTurnMs(quota, account));
}

/** @returns the turn of an account's first waiter, if anybody waits. */
function nextTurnMs(quota: Quota, { queue, rebooked }: Account): number | undefined {
  return rebooked ? book(quota, rebooked.state, rebooked.atMs).atMs : oldestRow(queue)?.item.turnMs;
}

function afterFirstTurn(quota: Quota, rebooked: Account['rebooked']): Account['rebooked'] {
  if (!rebooked || rebooked.count === 1) return undefined;
  const { state, atMs, count } = rebooked;
  return { state: book(quota, state, atMs).after, atMs, count: count - 1 };
}

function passedWith(quota: Quota, { passed }: Account, turnMs: number, nowMs: number): QuotaState {
  return book(quota, passed, Math.max(nowMs, turnMs)).after;
}

function withPassed(inFlight: CallTable<Asking>, { call }: Asked): CallTable<Asking> {
  return call ? withRow(inFlight, call.call, { call: call.call, from: call.from }) : inFlight;
}

/** @returns the waiter that the next row of `waiting` will stand for. */
function waiterOf(waiting: Limiter['waiting'], { from, call }: Asked, cameMs: number, turnMs: number): Waiting {
  return { from, call, cameMs, turnMs, ticket: { id: call?.call ?? '', order: waiting.nextOrder } };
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

interface ListedLimiter extends LimiterPolicyInput {
  nowMs: number;
  passed: Record<string, QuotaState>;
  booked: Record<string, QuotaState>;
  waiting: Omit<Waiting, 'ticket'>[];
  inFlight: Asking[];
}

/** Reads the context of a stored snapshot, which may have its calls in arrays. */
export function restoredLimiter(stored: Limiter): Limiter {
  if (!Array.isArray(stored.waiting)) return stored;
  const { passed, booked, waiting: waiters, inFlight: calls, ...settings } = stored as unknown as ListedLimiter;
  const { quota } = settings;
  let accounts: Limiter['accounts'] = emptyTable;
  let waiting: Limiter['waiting'] = emptyTable;
  let inFlight: Limiter['inFlight'] = emptyTable;
  const accountOf = (owner: string) => rowOf(accounts, owner)?.item ?? freshAccount(quota);
  for (const [owner, state] of Object.entries(passed))
    accounts = withAccount(quota, accounts, owner, { ...accountOf(owner), passed: state });
  for (const [owner, state] of Object.entries(booked))
    accounts = withAccount(quota, accounts, owner, { ...accountOf(owner), booked: state });
  for (const listed of waiters) {
    const owner = ownerOf(settings, listed);
    const waiter = waiterOf(waiting, listed, listed.cameMs, listed.turnMs);
    const account = accountOf(owner);
    const queue = withRow(account.queue, waiter.ticket.id, waiter);
    accounts = withAccount(quota, accounts, owner, { ...account, queue });
    waiting = withRow(waiting, waiter.ticket.id, owner);
  }
  for (const call of calls) inFlight = withRow(inFlight, call.call, call);
  return { ...settings, accounts, waiting, inFlight };
}
