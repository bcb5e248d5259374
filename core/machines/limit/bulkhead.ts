/**
 * A bulkhead: limits the number of concurrent calls.
 *
 * Statechart:
 *   * in any state  ──call, settled, cancel, reconfigured──▶ .deciding
 *   ● open
 *     deciding      ──always [someoneMayGiveUp]────────────▶ full.besieged
 *                   ──always [isFull]──────────────────────▶ full
 *                   ──always [else]────────────────────────▶ open
 *     full
 *     ● quiet
 *       besieged    ──after patience───────────────────────▶ deciding
 *
 * Further calls wait in a bounded FIFO queue. A call that finds the queue full, or waits too long, is answered `full`.
 * A cancelled call gives its place to the next, unless its work is known to run on. A bulkhead limits what a slow
 * dependency can tie up, but also its throughput: k permits and a service time S allow at most k/S calls per unit of
 * time.
 *
 * Source: Nygard, Release It! (2007); resilience4j `Bulkhead` and `ThreadPoolBulkhead`, Polly's concurrency limiter,
 * cockatiel `bulkhead`. Needs the time.
 */

import { setup } from 'xstate';
import { dueRows, emptyTable, oldestRow, rowOf, rowsOf, soonestMs, type CallTable } from '../call-table.ts';
import { withChangedRow, withoutId, withoutRow, withRow, type TableRow } from '../call-table.ts';
import { forwardedCall, turnedAway, settled } from '../calls/layer.ts';
import type { Call, Cancel, Outcome, Reconfigured, Settled, Addressed, LayerMessage, Asking } from '../calls/layer.ts';
import {
  epsilonMs,
  planAction,
  updates,
  recording,
  type RecordingMeta,
  types,
  type Clocked,
  type Plan,
  type DrawResult,
} from '../plan.ts';
import {
  adjusted,
  drawn,
  probeNeedsDraw,
  permitsOf,
  startingLimit,
  type Limit,
  type LimitRule,
} from './adaptive-limit-rules.ts';

export interface BulkheadSettings extends Addressed {
  /**
   * How many more calls may wait.
   * @default 0, except in a bare machine, which has no defaults
   */
  queueLength: number;
  /** How long a call may wait in that queue. By default, only its own deadline limits it. */
  maxWaitMs?: number;
  /** Whether a call fails at once with `shed` if it couldn't finish before its deadline. */
  sheds?: boolean;
}

export interface BulkheadState extends BulkheadSettings {
  rule: LimitRule;
  limit: Limit;
  inside: CallTable<Inside>;
  /** A waiter's time in the table is when it gives up. */
  waiting: CallTable<Waiting>;
  /** A moving average of the service time. Undefined before the first sample. */
  serviceMs?: number;
  nowMs: number;
}

interface Inside extends Asking {
  sinceMs: number;
  /** How many were inside when it came in, itself included. */
  inFlight: number;
  /** Set once its caller has had an answer or has cancelled, while its work runs on. */
  isAbandoned?: true;
}

/** Ends a call. With `keepsPlace`, the call's work is still running, and keeps its place until a further `cancel`. */
type Ending<Event> = Clocked<Event> & { keepsPlace?: boolean };

interface Waiting {
  asked: Call;
  sinceMs: number;
}

type Resized = Reconfigured<{ maxConcurrent: number; queueLength: number }>;
type BulkheadEffect = LayerMessage | { type: 'draw' };
type Step = Plan<BulkheadState, BulkheadEffect>;

export interface BulkheadInput extends BulkheadSettings {
  /** How many calls may run at once. */
  maxConcurrent: number;
}

type BulkheadEvent = Clocked<LayerMessage | DrawResult | Resized>;

const act = planAction<BulkheadState, BulkheadEvent, BulkheadEffect>;

/** @internal Older versions of XState have no name for its type. */
export const bulkheadSetup = <Input extends BulkheadSettings>() =>
  setup({
    types: types<Input, BulkheadState, BulkheadEvent, BulkheadEffect>(),
    delays: { patience: ({ context }) => patienceLeftMs(context) ?? 0 },
    guards: {
      isFull: ({ context }) => context.inside.length >= permitsOf(context.limit),
      someoneMayGiveUp: ({ context }) => patienceLeftMs(context) !== undefined,
    },
    actions: {
      come: act(come),
      leave: act(leave),
      takeBack: act(takeBack),
      giveUpWaiting: act(giveUpWaiting),
      jitter: act(jitter),
      resize: act(resize),
    },
  });

/** @param deciding the absolute id of that state. */
export const bulkheadStates = <const Deciding extends string>(deciding: Deciding) =>
  ({
    open: { tags: 'idle', description: 'has room' },
    deciding: {
      always: [
        { guard: 'someoneMayGiveUp', target: 'full.besieged' },
        { guard: 'isFull', target: 'full' },
        { target: 'open' },
      ],
    },
    full: {
      tags: 'waits',
      description: 'is full',
      initial: 'quiet',
      states: { quiet: {}, besieged: { after: { patience: { target: deciding, actions: 'giveUpWaiting' } } } },
    },
  }) as const;

export const bulkheadValues: RecordingMeta<BulkheadState> = recording({
  busy: ({ inside }) => inside.length,
  limit: ({ limit }) => permitsOf(limit),
  waiting: ({ waiting }) => waiting.length,
});

export const bulkheadMachine = bulkheadSetup<BulkheadInput>().createMachine({
  id: 'bulkhead',
  context: ({ input }) => emptyBulkhead({ kind: 'fixed', limit: input.maxConcurrent }, input),
  meta: bulkheadValues,
  initial: 'open',
  on: {
    call: { target: '.deciding', actions: 'come' },
    settled: { target: '.deciding', actions: 'leave' },
    cancel: { target: '.deciding', actions: 'takeBack' },
    reconfigured: { target: '.deciding', actions: 'resize' },
  },
  states: bulkheadStates('#bulkhead.deciding'),
});

/** Errors from below that indicate overload. */
const signsOfOverload: readonly string[] = ['timeout', 'throttled', 'full', 'shed', 'unavailable'];

export function emptyBulkhead(rule: LimitRule, input: BulkheadSettings): BulkheadState {
  return { ...input, rule, limit: startingLimit(rule), inside: emptyTable, waiting: emptyTable, nowMs: 0 };
}

/** Reads the context of a stored snapshot, which may have its calls in arrays. */
export function restoredBulkhead(stored: BulkheadState): BulkheadState {
  if (!Array.isArray(stored.inside)) return stored;
  const lists = stored as unknown as { inside: Inside[]; waiting: (Waiting & { untilMs?: number })[] };
  let inside: CallTable<Inside> = emptyTable;
  let waiting: CallTable<Waiting> = emptyTable;
  for (const call of lists.inside) inside = withRow(inside, call.call, call);
  for (const { untilMs, ...waiter } of lists.waiting) waiting = withRow(waiting, waiter.asked.call, waiter, untilMs);
  return { ...stored, inside, waiting };
}

function come(places: BulkheadState, asked: Clocked<Call>): Step {
  const { nowMs } = asked;
  const waiter: Waiting = { asked, sinceMs: nowMs };
  const permits = permitsOf(places.limit);
  const full = places.inside.length >= permits;
  const backlog = { ahead: places.waiting.length, permits, full, serviceMs: places.serviceMs };
  if (places.sheds && cannotMeet(asked.leftMs, backlog))
    return { change: { nowMs }, effects: [turnedAway(asked, 'shed')] };
  if (!full) {
    const next = admitted(places, { nowMs, waiting: withRow(places.waiting, asked.call, waiter) });
    return { change: next.change, effects: [...next.effects, ...draws(places.rule, places.limit)] };
  }
  if (places.waiting.length >= places.queueLength) return { change: { nowMs }, effects: [turnedAway(asked, 'full')] };
  const patienceMs = Math.min(places.maxWaitMs ?? Infinity, asked.leftMs ?? Infinity);
  const untilMs = patienceMs < Infinity ? nowMs + patienceMs : undefined;
  return updates({ nowMs, waiting: withRow(places.waiting, asked.call, waiter, untilMs) });
}

/** A call returns: its outcome goes up, and its place goes to the next waiter. */
function leave(places: BulkheadState, { call: id, outcome, nowMs, keepsPlace }: Ending<Settled>): Step {
  const ours = rowOf(places.inside, id);
  if (!ours || ours.item.isAbandoned) return updates({ nowMs });
  const known = learned(places, ours.item, outcome, nowMs);
  const { limit = places.limit } = known;
  const next = admitted(places, { nowMs, limit, inside: ended(places.inside, ours, keepsPlace) });
  return {
    change: Object.assign(known, next.change),
    effects: [settled(ours.item, outcome), ...next.effects, ...draws(places.rule, limit)],
  };
}

function ended(inside: CallTable<Inside>, row: TableRow<Inside>, keepsPlace: boolean | undefined): CallTable<Inside> {
  return keepsPlace ? withChangedRow(inside, row, { ...row.item, isAbandoned: true }) : withoutRow(inside, row);
}

function jitter({ limit }: BulkheadState, { draw, nowMs }: Clocked<DrawResult>): Step {
  return updates({ limit: drawn(limit, draw), nowMs });
}

function draws(rule: LimitRule, limit: Limit): BulkheadEffect[] {
  return probeNeedsDraw(rule, limit) ? [{ type: 'draw' }] : [];
}

/**
 * A call is cancelled: its place, inside or in the queue, goes to the next. A cancelled call says nothing about call
 * durations.
 */
function takeBack(places: BulkheadState, { call: id, nowMs, keepsPlace }: Ending<Cancel>): Step {
  const ours = rowOf(places.inside, id);
  const next = admitted(places, {
    nowMs,
    inside: ours ? ended(places.inside, ours, keepsPlace) : places.inside,
    waiting: withoutId(places.waiting, id),
  });
  return {
    change: next.change,
    effects: [...(ours && !ours.item.isAbandoned ? [{ type: 'cancel', call: id } as const] : []), ...next.effects],
  };
}

/** Changes the number of places. Waiters that no longer fit in the queue are rejected. */
function resize(places: BulkheadState, { nowMs, ...event }: Clocked<Resized>): Step {
  const { maxConcurrent, queueLength = places.queueLength } = event;
  const limit = maxConcurrent === undefined ? places.limit : startingLimit({ kind: 'fixed', limit: maxConcurrent });
  const next = admitted(places, { limit, nowMs });
  const { waiting = emptyTable } = next.change;
  const refused = withoutWaiters(waiting, waiting.length > queueLength ? rowsOf(waiting).slice(queueLength) : []);
  return {
    change: { ...next.change, ...refused.change, limit, queueLength },
    effects: [...next.effects, ...refused.effects],
  };
}

function giveUpWaiting({ waiting }: BulkheadState, { nowMs }: Clocked<object>): Step {
  const over = dueRows(waiting, (untilMs) => untilMs <= nowMs + epsilonMs);
  const { change, effects } = withoutWaiters(waiting, over);
  return { change: { ...change, nowMs }, effects };
}

/** Takes these waiters out of the queue, and answers them `full`. */
function withoutWaiters(waiting: CallTable<Waiting>, refused: readonly TableRow<Waiting>[]): Step {
  return {
    change: { waiting: refused.reduce(withoutRow, waiting) },
    effects: refused.map(({ item }) => turnedAway(item.asked, 'full')),
  };
}

/** @returns the time until the first waiter gives up, or undefined if none will. */
function patienceLeftMs({ waiting, nowMs }: BulkheadState): number | undefined {
  const firstMs = soonestMs(waiting);
  return firstMs === undefined ? undefined : Math.max(0, firstMs - nowMs);
}

/** Admits waiters in order of arrival while there are free places, once `change` has been made. */
function admitted(places: BulkheadState, change: Clocked<Partial<BulkheadState>>): Step {
  const { nowMs, limit = places.limit } = change;
  let { inside = places.inside, waiting = places.waiting } = change;
  const effects: BulkheadEffect[] = [];
  while (waiting.length > 0 && inside.length < permitsOf(limit)) {
    const next = oldestRow(waiting)!;
    const { asked, sinceMs } = next.item;
    const { call, from } = asked;
    waiting = withoutRow(waiting, next);
    inside = withRow(inside, call, { call, from, sinceMs: nowMs, inFlight: inside.length + 1 });
    effects.push(forwardedCall(asked, places.name, nowMs - sinceMs));
  }
  return { change: { nowMs, inside, waiting }, effects };
}

/** Updates the limit from a finished call. Failures that don't indicate overload are ignored. */
function learned(
  places: BulkheadState,
  { sinceMs, inFlight }: Inside,
  outcome: Outcome,
  nowMs: number,
): Partial<BulkheadState> {
  const dropped = outcome.type === 'failed' && signsOfOverload.includes(outcome.error);
  if (outcome.type === 'failed' && !dropped) return {};
  const rttMs = Math.max(0.001, nowMs - sinceMs);
  const limit = adjusted(places.rule, places.limit, { rttMs, inFlight, dropped });
  return dropped ? { limit } : { limit, serviceMs: averageServiceMs(places.serviceMs, rttMs) };
}

/**
 * Load shedding by deadline: refusing a call at once is better than answering it too late.
 *
 * Source: Google's SRE book, "Handling Overload" and "Addressing Cascading Failures".
 */

/** The weight of a new sample in the moving average. */
const weight = 0.1;

export function averageServiceMs(averageMs: number | undefined, serviceMs: number): number {
  return averageMs === undefined ? serviceMs : averageMs + weight * (serviceMs - averageMs);
}

interface Backlog {
  ahead: number;
  /** How many are served at once, and whether all of these places are taken. */
  permits: number;
  full: boolean;
  /** Undefined before the first sample, and then nothing is shed. */
  serviceMs: number | undefined;
}

/** Estimates a new call's wait plus its service time. */
export function expectedStayMs({ ahead, permits, full, serviceMs = 0 }: Backlog): number {
  // With all permits taken, one frees up every `serviceMs / permits`.
  const waitMs = full ? ((ahead + 1) * serviceMs) / Math.max(1, permits) : 0;
  return waitMs + serviceMs;
}

export function cannotMeet(leftMs: number | undefined, backlog: Backlog): boolean {
  return leftMs !== undefined && backlog.serviceMs !== undefined && expectedStayMs(backlog) > leftMs;
}
