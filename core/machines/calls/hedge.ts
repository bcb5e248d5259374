/**
 * Hedge: makes a call a second time when the first is slow, and takes the first answer.
 *
 * Statechart:
 *   * in any state  ╌╌call╌╌
 *   ● idle          ──call───────────────────────────────────────▶ hedging
 *     hedging       ──settled [isDecided], cancel [isCurrent]────▶ idle
 *                   ──settled [bringsNext], after hedgingDelay───▶ hedging
 *                   ──settled [isUnderWay], always [isComplete]──▶ awaiting
 *     awaiting      ──settled [isDecided], cancel [isCurrent]────▶ idle
 *                   ╌╌settled╌╌
 *
 * Every copy may take effect, so only calls that are idempotent or have a key are hedged. A non-fatal failure triggers
 * the next copy at once, or after the server's pushback. A negative pushback or a spent budget stops further copies,
 * but not the call.
 *
 * Sources: Dean and Barroso, "The Tail at Scale" (2013); gRPC proposal A6, "Hedging Policy", "Pushback"; Polly 8,
 * hedging, where an infinite delay sends copies only after failures, and a delay of 0 sends all at once.
 */

import { assign, emit, setup } from 'xstate';
import { planAction, types, type Clocked, type Plan } from '../plan.ts';
import { forwardedCall, limitedCall, turnedAway, settled } from './layer.ts';
import type { Call, Cancel, Failure, Settled, Addressed, LayerMessage } from './layer.ts';
import { forbidsCopies, mayCopy } from './may-repeat.ts';

type HedgeEvent = Clocked<LayerMessage>;

/** The defaults are those of the wrapper `hedge`. The lessons use `hedgeDefaults`. */
export interface HedgeInput extends Addressed {
  /**
   * The number of copies, including the first.
   * @default 2
   */
  totalCalls: number;
  /**
   * How long to wait for an answer before the next copy is sent.
   * @default 500 ms
   */
  hedgingDelayMs: number;
  /**
   * The classes of error after which another copy may still succeed. Any other error ends the call. By default, they
   * are those that {@link retry} retries.
   */
  nonFatal: 'anything' | readonly string[];
  /**
   * Whether to copy every call, or only one that is idempotent or has a key. Without this option, every call is copied
   * unless the wrapper recognises it as a write without a key. A call with `idempotent: false` is never copied.
   */
  hedges: 'everything' | 'idempotent';
}

interface HedgeContext extends HedgeInput {
  call: Call | null;
  deadlineAtMs: number;
  copies: number;
  /** The maximum number of copies of this call. */
  most: number;
  underWay: readonly string[];
  nextInMs: number;
  /** Whether a failed copy may have taken effect. */
  unsure: boolean;
}

type Step = Plan<HedgeContext, LayerMessage>;

const act = planAction<HedgeContext, HedgeEvent, LayerMessage>;

/** Run it `clocked`. Wires: call and cancel to the layer below, settled to those above. */
export const hedgeMachine = setup({
  types: types<HedgeInput, HedgeContext, HedgeEvent, LayerMessage>(),
  delays: { hedgingDelay: ({ context }) => context.nextInMs },
  guards: {
    isCurrent: ({ context, event }) => (event as Cancel).call === context.call!.call,
    isUnderWay: ({ context, event }) => context.underWay.includes(event.call),
    isDecided: ({ context, event }) => context.underWay.includes(event.call) && isOver(context, event as Settled),
    isComplete: ({ context }) => context.copies >= context.most,
    bringsNext: ({ context, event }) =>
      context.underWay.includes(event.call) && leaving(context, event as Settled).nextInMs < Infinity,
  },
  actions: {
    begin: act((context, call: Clocked<Call>) => nextCopy(beginning(context, call), call.nowMs)),
    send: act((context, { nowMs }: HedgeEvent) => nextCopy(context, nowMs)),
    leave: assign(({ context, event }) => leaving(context, event as Settled)),
    decide: act(decide),
    takeBack: act(({ underWay }) => ({ change: { underWay: [] }, effects: underWay.map(cancelOf) })),
    turnAway: emit(({ event }) => turnedAway(event as Call, 'full')),
  },
}).createMachine({
  id: 'hedge',
  context: ({ input }) => ({
    call: null,
    deadlineAtMs: Infinity,
    copies: 0,
    most: 1,
    underWay: [],
    nextInMs: Infinity,
    unsure: false,
    ...input,
  }),
  initial: 'idle',
  on: { call: { actions: 'turnAway' } },
  states: {
    idle: { tags: 'idle', description: 'is idle', on: { call: { target: 'hedging', actions: 'begin' } } },
    hedging: {
      tags: 'calls',
      description: 'may send another copy',
      always: { guard: 'isComplete', target: 'awaiting' },
      on: {
        settled: [
          { guard: 'isDecided', target: 'idle', actions: 'decide' },
          { guard: 'bringsNext', target: 'hedging', reenter: true, actions: 'leave' },
          { guard: 'isUnderWay', target: 'awaiting', actions: 'leave' },
        ],
        cancel: { guard: 'isCurrent', target: 'idle', actions: 'takeBack' },
      },
      after: { hedgingDelay: { target: 'hedging', reenter: true, actions: 'send' } },
    },
    awaiting: {
      tags: 'calls',
      description: 'waits for an answer',
      on: {
        settled: [
          { guard: 'isDecided', target: 'idle', actions: 'decide' },
          { guard: 'isUnderWay', actions: 'leave' },
        ],
        cancel: { guard: 'isCurrent', target: 'idle', actions: 'takeBack' },
      },
    },
  },
});

/** gRPC's own example, for calls that may be made twice. */
export const hedgeDefaults: Omit<HedgeInput, 'name'> = {
  totalCalls: 4,
  hedgingDelayMs: 500,
  nonFatal: ['refused', 'reset', 'timeout', 'full', 'shed'],
  hedges: 'idempotent',
};

function nextCopy(context: HedgeContext, nowMs: number): Step {
  const copies = context.copies + 1;
  const call = `${context.call!.call}.${copies}`;
  const made = limitedCall(context.call!, context.name, context.deadlineAtMs - nowMs, { id: call, attempt: copies });
  const change = { ...context, copies, underWay: context.underWay.concat(call), nextInMs: context.hedgingDelayMs };
  return { change, effects: [made] };
}

/** Whether an answer decides the call: a success, a fatal failure, or the last that there will be. */
function isOver(context: HedgeContext, answer: Settled): boolean {
  const { outcome } = answer;
  if (outcome.type === 'succeeded' || !isNonFatal(context, outcome)) return true;
  return context.underWay.length === 1 && leaving(context, answer).nextInMs === Infinity;
}

/** The state after one copy has failed while the others continue. */
function leaving(
  context: HedgeContext,
  { call, outcome }: Settled,
): Pick<HedgeContext, 'underWay' | 'nextInMs' | 'most' | 'unsure'> {
  const failure = outcome as Failure;
  const underWay = context.underWay.filter((other) => other !== call);
  const most = stops(failure) || forbidsCopies(failure) ? context.copies : context.most;
  const nextInMs = context.copies < most ? (failure.retryAfterMs ?? 0) : Infinity;
  return { underWay, most, nextInMs, unsure: context.unsure || !failure.definite };
}

/** The answer goes up; the other copies are cancelled. */
function decide(context: HedgeContext, { call, outcome }: Settled): Step {
  const others = context.underWay.filter((other) => other !== call);
  const isCertain = outcome.type === 'succeeded' || (outcome.definite && !context.unsure && others.length === 0);
  const answer = settled(context.call!, isCertain ? outcome : { ...outcome, definite: false });
  return { change: { underWay: [] }, effects: [...others.map(cancelOf), answer] };
}

function beginning(context: HedgeContext, incoming: Clocked<Call>): HedgeContext {
  const call = forwardedCall(incoming, incoming.from);
  const isSafe = context.hedges === 'everything' || mayCopy(call);
  const most = isSafe ? context.totalCalls : 1;
  const deadlineAtMs = incoming.nowMs + (incoming.leftMs ?? Infinity);
  return { ...context, call, deadlineAtMs, copies: 0, most, underWay: [], unsure: false };
}

function isNonFatal({ nonFatal }: HedgeInput, failure: Failure): boolean {
  return (
    nonFatal === 'anything' || nonFatal.includes(failure.error) || stops(failure) || failure.retryAfterMs !== undefined
  );
}

/** No more copies: the budget is spent, or the server wants none. */
function stops({ error, retryAfterMs = 0 }: Failure): boolean {
  return error === 'overBudget' || retryAfterMs < 0;
}

function cancelOf(call: string): Cancel {
  return { type: 'cancel', call };
}
