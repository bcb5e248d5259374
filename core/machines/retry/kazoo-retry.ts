/**
 * KazooRetry as it is written: repeats a command after a connection error.
 *
 * Statechart:
 *   * in any state  ╌╌call, interrupted, cancel, stepped╌╌
 *   ● idle          ──call─────────────────────────▶ trying
 *                   ╌╌cancel, interrupted╌╌
 *     trying        ──settled [isRetryable]────────▶ weighing
 *                   ──settled [isOurs]─────────────▶ idle
 *     weighing      ──always [isExhausted]─────────▶ idle
 *                   ──always [else]────────────────▶ drawing
 *     drawing       ──drawn────────────────────────▶ planned
 *     planned       ──always [endsTooLate]─────────▶ idle
 *                   ──always [else]────────────────▶ sleeping
 *     sleeping      ──after slice [isInterrupted]──▶ idle
 *                   ──after slice [hasMore]────────▶ sleeping
 *                   ──after slice [else]───────────▶ trying
 *
 * It checks the deadline only between attempts, never during one, and the interrupt every tenth of a second of a wait.
 * Its final error hides the cause. It doesn't check whether a command is safe to repeat.
 *
 * Source: kazoo 2.8.0 and 2.11.0, `KazooRetry.__call__`; kazoo issue #62.
 */

import { assign, emit, setup } from 'xstate';
import { nextWait, type Backoff, type BackoffWait } from './backoff.ts';
import { forwardedCall, settled, turnedAway, failure } from '../calls/layer.ts';
import type { Call, Cancel, Outcome, Settled, LayerMessage, Addressed } from '../calls/layer.ts';
import { planAction, recording, types, type Clocked, type Plan, type DrawResult } from '../plan.ts';

export interface KazooRetryPolicy {
  /** Including the first. May be Infinity. */
  totalCalls: number;
  backoff: Backoff;
  retryOn: readonly string[];
  /** Counted from the first call, and checked only between calls. */
  deadlineMs: number;
  /** Setting a wall clock moves the deadline. */
  deadlineClock: 'wall' | 'monotonic';
  /** Whether it checks for an interrupt while it waits. */
  interrupt: 'heeded' | 'none';
}

type KazooRetryInput = KazooRetryPolicy & Addressed;

interface KazooRetryContext extends KazooRetryInput {
  call: Call | null;
  attempt: number;
  stopAtMs: number;
  wait: BackoffWait | undefined;
  remainingMs: number;
  interrupted: boolean;
  /** The caller has stopped waiting, but the retries continue. */
  abandoned: boolean;
}

type KazooRetryEvent = Clocked<
  | LayerMessage
  | DrawResult
  /** A request to stop retrying. */
  | { type: 'interrupted' }
  /** The wall clock was set. */
  | { type: 'stepped'; byMs: number }
>;
type KazooRetryEffect = Call | Settled | { type: 'draw' };

/** How often it checks for an interrupt. */
const lookMs = 100;

/** Run it `clocked`. Wires: call to the layer below, settled to those above. */
export const kazooRetryMachine = setup({
  types: types<KazooRetryInput, KazooRetryContext, KazooRetryEvent, KazooRetryEffect>(),
  delays: { slice: ({ context }) => sliceMs(context) },
  guards: {
    isOurs: ({ context, event }) => (event as Settled).call === attemptId(context),
    isCurrent: ({ context, event }) => (event as Cancel).call === context.call?.call,
    isRetryable: ({ context, event }) => isRetryable(context, event as Settled),
    isExhausted: ({ context }) => context.attempt >= context.totalCalls,
    endsTooLate: ({ context, event }) => event.nowMs + context.remainingMs >= context.stopAtMs,
    // A zero wait ends before the check.
    isInterrupted: ({ context }) => context.interrupted && context.interrupt === 'heeded' && context.remainingMs > 0,
    hasMore: ({ context }) => leftAfterSlice(context) > 0,
    goesByWallClock: ({ context }) => context.deadlineClock === 'wall',
  },
  actions: {
    begin: assign(({ context, event }) => {
      const call = event as Call;
      const fresh = { attempt: 1, wait: undefined, remainingMs: 0, interrupted: false, abandoned: false };
      return { ...fresh, call: forwardedCall(call, call.from), stopAtMs: event.nowMs + context.deadlineMs };
    }),
    try: emit(({ context }) => attemptOf(context)),
    draw: emit({ type: 'draw' }),
    plan: assign(({ context, event }) => {
      const wait = nextWait(context.backoff, context.wait, (event as { draw: number }).draw);
      return { wait, remainingMs: wait.delayMs };
    }),
    sleepOn: assign(({ context }) => ({ remainingMs: leftAfterSlice(context) })),
    countAttempt: assign(({ context }) => ({ attempt: context.attempt + 1 })),
    interrupt: assign({ interrupted: true }),
    abandon: assign({ interrupted: true, abandoned: true }),
    setClock: assign(({ context, event }) => ({ stopAtMs: context.stopAtMs - (event as { byMs: number }).byMs })),
    answer: planAction((context: KazooRetryContext, event: Settled) => answered(context, event.outcome)),
    fail: planAction((context: KazooRetryContext) => answered(context, failure('retryFailed', false))),
    failInterrupted: planAction((context: KazooRetryContext) => answered(context, failure('interrupted', false))),
    turnAway: emit(({ event }) => turnedAway(event as Call, 'full')),
  },
}).createMachine({
  id: 'kazooRetry',
  context: ({ input }) => ({
    call: null,
    attempt: 0,
    stopAtMs: Infinity,
    wait: undefined,
    remainingMs: 0,
    interrupted: false,
    abandoned: false,
    ...input,
  }),
  meta: recording<KazooRetryContext>({
    attempt: ({ attempt }) => attempt,
  }),
  initial: 'idle',
  on: {
    call: { actions: 'turnAway' },
    interrupted: { actions: 'interrupt' },
    cancel: { guard: 'isCurrent', actions: 'abandon' },
    stepped: { guard: 'goesByWallClock', actions: 'setClock' },
  },
  states: {
    idle: {
      tags: 'idle',
      description: 'is idle',
      on: { call: { target: 'trying', actions: 'begin' }, cancel: {}, interrupted: {} },
    },
    trying: {
      tags: 'calls',
      description: 'tries',
      entry: 'try',
      on: {
        settled: [
          { guard: 'isRetryable', target: 'weighing' },
          { guard: 'isOurs', target: 'idle', actions: 'answer' },
        ],
      },
    },
    weighing: { always: [{ guard: 'isExhausted', target: 'idle', actions: 'fail' }, { target: 'drawing' }] },
    drawing: {
      tags: 'backs-off',
      description: 'waits to try again',
      entry: 'draw',
      on: { drawn: { target: 'planned', actions: 'plan' } },
    },
    planned: { always: [{ guard: 'endsTooLate', target: 'idle', actions: 'fail' }, { target: 'sleeping' }] },
    sleeping: {
      tags: 'backs-off',
      description: 'waits to try again',
      after: {
        slice: [
          { guard: 'isInterrupted', target: 'idle', actions: 'failInterrupted' },
          { guard: 'hasMore', target: 'sleeping', reenter: true, actions: 'sleepOn' },
          { target: 'trying', actions: 'countAttempt' },
        ],
      },
    },
  },
});

/** `ana#3.2` is the second call for `ana#3`. */
function attemptId({ call, attempt }: KazooRetryContext): string {
  return `${call?.call}.${attempt}`;
}

/** It neither honours nor passes on the caller's deadline. */
function attemptOf(context: KazooRetryContext): Call {
  const { leftMs: _, ...call } = context.call!;
  return { ...call, call: attemptId(context), from: context.name, attempt: context.attempt };
}

function isRetryable(context: KazooRetryContext, { call, outcome }: Settled): boolean {
  return call === attemptId(context) && outcome.type === 'failed' && context.retryOn.includes(outcome.error);
}

function sliceMs({ interrupt, remainingMs }: KazooRetryContext): number {
  return interrupt === 'heeded' ? Math.min(lookMs, remainingMs) : remainingMs;
}

function leftAfterSlice({ interrupt, remainingMs }: KazooRetryContext): number {
  return interrupt === 'heeded' ? remainingMs - lookMs : 0;
}

function answered({ call, abandoned }: KazooRetryContext, outcome: Outcome): Plan<KazooRetryContext, Settled> {
  return { change: {}, effects: abandoned ? [] : [settled(call!, outcome)] };
}
