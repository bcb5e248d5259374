/**
 * Retry: repeats a failed call according to its policy.
 *
 * Statechart:
 *   * in any state  ╌╌call, reconfigured╌╌
 *   ● idle          ──call [else]────────────────────────────────────────────────▶ trying
 *                   ╌╌call╌╌
 *     trying        ──settled [hasSucceeded | isOverBudget], cancel [isCurrent]──▶ idle
 *                   ──settled [hasFailed], after patience────────────────────────▶ weighing
 *     weighing      ──always [isHopeless]────────────────────────────────────────▶ idle
 *                   ──always [isRandom]──────────────────────────────────────────▶ drawing
 *                   ──always [else]──────────────────────────────────────────────▶ planned
 *     drawing       ──drawn──────────────────────────────────────────────────────▶ planned
 *                   ──cancel [isCurrent]─────────────────────────────────────────▶ idle
 *     planned       ──always [endsTooLate]───────────────────────────────────────▶ idle
 *                   ──always [else]──────────────────────────────────────────────▶ waiting
 *     waiting       ──cancel [isCurrent]─────────────────────────────────────────▶ idle
 *                   ──after backoff──────────────────────────────────────────────▶ trying
 *
 * It handles one call at a time. It retries only if the error is retryable, the call is safe to repeat, attempts
 * remain, and the wait ends before the deadline. A retry budget below it can also refuse the attempt.
 *
 * Sources: AWS Builders' Library, "Timeouts, retries, and backoff with jitter"; gRPC proposal A6; "Distributed Systems: Hard
 * Lessons from Production".
 */

import { assign, emit, setup } from 'xstate';
import { isRandom, nextWait, type BackoffWait } from './backoff.ts';
import { limitedCall, settled, turnedAway } from '../calls/layer.ts';
import type { Call, Cancel, Failure, Reconfigured, Settled, LayerMessage, Addressed } from '../calls/layer.ts';
import { mayRetry } from '../calls/may-repeat.ts';
import { recording, types, type Clocked, type DrawResult } from '../plan.ts';
import type { RetryPolicy } from './policy.ts';

interface RetryContext {
  name: string;
  policy: RetryPolicy;
  /** The call being handled, as it was received. */
  call: Call | null;
  /** The number of the latest attempt, from 1, and its id: `ana#3.2` is the second attempt at `ana#3`. */
  attempt: number;
  id: string;
  /** Infinity for no deadline. */
  deadlineAtMs: number;
  wait: BackoffWait | undefined;
  last: Failure;
  /** Whether any failed attempt may have taken effect. */
  unsure: boolean;
}

type RetryEvent = Clocked<LayerMessage | DrawResult | Reconfigured<Pick<RetryPolicy, 'totalCalls'>>>;
type RetryEffect = LayerMessage | { type: 'draw' };

const timedOut: Failure = { type: 'failed', error: 'timeout', definite: false };

/** Run it `clocked`. Wires: call and cancel to the layer below, settled to those above. */
export const retryMachine = setup({
  types: types<RetryPolicy & Addressed, RetryContext, RetryEvent, RetryEffect>(),
  delays: {
    /** The sooner of the attempt's timeout and the overall deadline. */
    patience: ({ context, event }) => patienceMs(context, event.nowMs),
    backoff: ({ context }) => context.wait!.delayMs,
  },
  guards: {
    comesTooLate: ({ context, event }) => deadlineOf(context.policy, event) <= event.nowMs,
    isCurrent: ({ context, event }) => (event as Cancel).call === context.call!.call,
    hasSucceeded: ({ context, event }) => isOurs(context, event) && (event as Settled).outcome.type === 'succeeded',
    isOverBudget: ({ context, event }) =>
      isOurs(context, event) && ((event as Settled).outcome as Failure).error === 'overBudget',
    hasFailed: ({ context, event }) => isOurs(context, event),
    isHopeless: ({ context, event }) =>
      context.attempt >= context.policy.totalCalls || context.deadlineAtMs <= event.nowMs || !isWorthIt(context),
    isRandom: ({ context }) => isRandom(context.policy.backoff),
    endsTooLate: ({ context, event }) => event.nowMs + context.wait!.delayMs >= context.deadlineAtMs,
  },
  actions: {
    begin: assign(({ context: { policy }, event }) => firstAttempt(policy, event as Clocked<Call>)),
    try: emit(({ context, event }) => attemptOf(context, event.nowMs)),
    giveUpTry: emit(({ context }) => ({ type: 'cancel', call: context.id })),
    noteFailure: assign(({ context, event }) => noted(context, (event as Settled).outcome as Failure)),
    noteTimeout: assign(({ context }) => noted(context, timedOut)),
    plan: assign(({ context, event }) => ({ wait: planned(context, 'draw' in event ? event.draw : 0) })),
    countAttempt: assign(({ context: { call, attempt } }) => ({
      attempt: attempt + 1,
      id: attemptId(call!, attempt + 1),
    })),
    draw: emit({ type: 'draw' }),
    reconfigure: assign(({ context: { policy }, event }) => {
      const { totalCalls = policy.totalCalls } = event as Reconfigured<RetryPolicy>;
      return { policy: { ...policy, totalCalls } };
    }),
    answer: emit(({ context, event }) => settled(context.call!, (event as Settled).outcome)),
    giveUp: emit(({ context }) => settled(context.call!, verdict(context))),
    turnAway: emit(({ event }) => turnedAway(event as Call, 'full')),
    refuseLate: emit(({ event }) => turnedAway(event as Call, 'timeout')),
  },
}).createMachine({
  id: 'retry',
  context: ({ input: { name, ...policy } }) => ({
    name,
    policy,
    call: null,
    attempt: 0,
    id: '',
    deadlineAtMs: Infinity,
    wait: undefined,
    last: timedOut,
    unsure: false,
  }),
  meta: recording<RetryContext>({
    attempt: ({ attempt }) => attempt,
  }),
  initial: 'idle',
  on: { call: { actions: 'turnAway' }, reconfigured: { actions: 'reconfigure' } },
  states: {
    idle: {
      tags: 'idle',
      description: 'is idle',
      on: {
        call: [
          { guard: 'comesTooLate', actions: 'refuseLate' },
          { target: 'trying', actions: 'begin' },
        ],
      },
    },
    trying: {
      tags: 'calls',
      description: 'tries',
      entry: 'try',
      on: {
        settled: [
          { guard: 'hasSucceeded', target: 'idle', actions: 'answer' },
          { guard: 'isOverBudget', target: 'idle', actions: 'giveUp' },
          { guard: 'hasFailed', target: 'weighing', actions: 'noteFailure' },
        ],
        cancel: { guard: 'isCurrent', target: 'idle', actions: 'giveUpTry' },
      },
      after: { patience: { target: 'weighing', actions: ['giveUpTry', 'noteTimeout'] } },
    },
    weighing: {
      always: [
        { guard: 'isHopeless', target: 'idle', actions: 'giveUp' },
        { guard: 'isRandom', target: 'drawing' },
        { target: 'planned', actions: 'plan' },
      ],
    },
    drawing: {
      tags: 'backs-off',
      description: 'waits to try again',
      entry: 'draw',
      on: {
        drawn: { target: 'planned', actions: 'plan' },
        cancel: { guard: 'isCurrent', target: 'idle' },
      },
    },
    planned: { always: [{ guard: 'endsTooLate', target: 'idle', actions: 'giveUp' }, { target: 'waiting' }] },
    waiting: {
      tags: 'backs-off',
      description: 'waits to try again',
      on: { cancel: { guard: 'isCurrent', target: 'idle' } },
      after: { backoff: { target: 'trying', actions: 'countAttempt' } },
    },
  },
});

function firstAttempt(policy: RetryPolicy, call: Clocked<Call>): Partial<RetryContext> {
  const deadlineAtMs = deadlineOf(policy, call);
  return { call, attempt: 1, id: attemptId(call, 1), deadlineAtMs, wait: undefined, last: timedOut, unsure: false };
}

function attemptId({ call }: Call, attempt: number): string {
  return `${call}.${attempt}`;
}

function isOurs({ id }: RetryContext, event: RetryEvent): boolean {
  return (event as Settled).call === id;
}

function deadlineOf({ deadlineMs = Infinity, callersDeadline }: RetryPolicy, event: RetryEvent): number {
  const callers = (callersDeadline === 'kept' ? (event as Call).leftMs : undefined) ?? Infinity;
  return event.nowMs + Math.min(deadlineMs, callers);
}

/** How long to wait for an attempt that starts now. */
function patienceMs({ policy: { tryTimeoutMs = Infinity }, deadlineAtMs }: RetryContext, nowMs: number): number {
  return Math.min(tryTimeoutMs, deadlineAtMs - nowMs);
}

/**
 * The call to pass down: as received, minus its arrival time and recipient. A policy that ignores deadlines doesn't pass them
 * on either.
 */
function attemptOf(context: RetryContext, nowMs: number): Call {
  const leftMs = context.policy.callersDeadline === 'kept' ? patienceMs(context, nowMs) : Infinity;
  return limitedCall(context.call!, context.name, leftMs, context);
}

function isWorthIt({ call, policy: { retryOn, whenUnsure }, last }: RetryContext): boolean {
  if (retryOn !== 'anything' && !retryOn.includes(last.error)) return false;
  return whenUnsure === 'always' || mayRetry(call!, last);
}

function noted({ unsure }: RetryContext, last: Failure): Partial<RetryContext> {
  return { last, unsure: unsure || !last.definite };
}

function planned({ policy: { backoff, retryAfter }, wait, last }: RetryContext, draw: number): BackoffWait {
  const next = nextWait(backoff, wait, draw);
  if (last.retryAfterMs === undefined || retryAfter === 'ignored') return next;
  return { ...next, delayMs: last.retryAfterMs + (retryAfter === 'added' ? next.delayMs : 0) };
}

/** The final failure. It is definite only if every attempt definitely didn't happen. */
function verdict({ last, unsure, policy: { retryOn, exhaustedAs } }: RetryContext): Failure {
  const hidden = exhaustedAs !== undefined && (retryOn === 'anything' || retryOn.includes(last.error));
  return hidden ? { type: 'failed', error: exhaustedAs, definite: false } : { ...last, definite: !unsure };
}
