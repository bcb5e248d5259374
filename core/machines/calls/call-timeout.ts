/**
 * Limits the wait for a call: for the connection, for each part of the answer, or for the whole call.
 *
 * Statechart:
 *   * in any state  ╌╌call, reconfigured╌╌
 *   ● idle          ──call [hearsOfConnection]────────────────────────────────────────────────▶ connecting
 *                   ──call [else]─────────────────────────────────────────────────────────────▶ reading
 *                   ╌╌call╌╌
 *     connecting    ──connected [isForOurs], progressed [isForOurs]───────────────────────────▶ reading
 *                   ──settled [isOurs], cancel [isOurs], after connectTimeout─────────────────▶ idle
 *     reading       ──progressed [isForOurs], reconfigured────────────────────────────────────▶ reading
 *                   ──settled [isOurs], cancel [isOurs], after readTimeout [abandons | else]──▶ idle
 *
 * A library's read timeout often bounds only the gap between two parts, so a server that drips bytes can hold its
 * caller indefinitely. A call that times out before it has a connection definitely didn't happen. If a retry below
 * makes several attempts, the first connection counts. Abandoning a call without cancelling it saves the caller's time,
 * but not the server's.
 *
 * Sources: AWS Builders' Library, "Timeouts, retries, and backoff with jitter"; requests, "Timeouts"; kazoo issue #62 and
 * `IAsyncResult.get(timeout=…)` of kazoo for `abandons`.
 */

import { assign, emit, setup } from 'xstate';
import { types, type Clocked } from '../plan.ts';
import { isMadeFor, limitedCall, forwardedCall, settled, turnedAway, failure } from './layer.ts';
import type { Call, Cancel, Connected, Reconfigured, Settled, Addressed, LayerMessage } from './layer.ts';

/** The defaults are those of the wrapper `timeout`. */
export interface CallTimeoutInput extends Addressed {
  /**
   * The time limit until the function calls `connected`, for which it needs {@link withContext}. The time includes
   * waits in the wrappers inside.
   */
  connectTimeoutMs?: number;
  /** The time limit from `connected`, or from the last `progressed`, to the next `progressed` or the result. */
  readTimeoutMs?: number;
  /**
   * The time limit for the whole call.
   * @default 10 s, or the longer of the other two limits if that is more
   */
  totalMs?: number;
  /**
   * Whether a call's `leftMs` applies, and is passed on.
   * @default `kept`
   */
  callersDeadline: 'kept' | 'ignored';
  /**
   * Whether a timeout aborts the function's signal, or lets the function run on.
   * @default `cancels`
   */
  onTimeout: 'cancels' | 'abandons';
}

interface CallTimeoutContext extends CallTimeoutInput {
  call: Call | null;
  beganAtMs: number;
  endsAtMs: number;
}

type CallTimeoutEvent = Clocked<
  | Call
  | Cancel
  | Settled
  | Connected
  /** Part of the answer has arrived. */
  | { type: 'progressed'; call: string }
  | Reconfigured<Pick<CallTimeoutInput, 'totalMs'>>
>;

/** kazoo's `get_children_async(…).get(timeout=…)`: the wait ends, the work goes on. */
export const abandoning: Omit<CallTimeoutInput, 'name'> = {
  totalMs: 500,
  callersDeadline: 'ignored',
  onTimeout: 'abandons',
};

/** The same connect timeout, plus a limit on the whole call. */
export const timeoutsCorrected: Omit<CallTimeoutInput, 'name'> = {
  connectTimeoutMs: 3050,
  totalMs: 10_000,
  callersDeadline: 'kept',
  onTimeout: 'cancels',
};

/** Run it `clocked`. Wires: call and cancel to the layer below, settled to those above. */
export const callTimeoutMachine = setup({
  types: types<CallTimeoutInput, CallTimeoutContext, CallTimeoutEvent, LayerMessage>(),
  delays: {
    connectTimeout: ({ context, event }) => Math.min(context.connectTimeoutMs!, leftMs(context, event)),
    readTimeout: ({ context, event }) => Math.min(context.readTimeoutMs ?? Infinity, leftMs(context, event)),
  },
  guards: {
    comesTooLate: ({ context, event }) => endOf(context, event) <= event.nowMs,
    hearsOfConnection: ({ context }) => context.connectTimeoutMs !== undefined,
    isOurs: ({ context, event }) => (event as Cancel).call === context.call?.call,
    isForOurs: ({ context, event }) => isMadeFor((event as Connected).call, context.call!.call),
    abandons: ({ context }) => context.onTimeout === 'abandons',
  },
  actions: {
    begin: assign(({ context, event }) => {
      const call = event as Call;
      return { call: forwardedCall(call, call.from), beganAtMs: event.nowMs, endsAtMs: endOf(context, event) };
    }),
    /** For a call in progress, the new limit counts from its start. */
    reconfigure: assign(({ context, event }) => {
      const { totalMs } = { ...context, ...(event as Reconfigured<CallTimeoutInput>) };
      if (!context.call) return { totalMs };
      const began = { ...context.call, nowMs: context.beganAtMs };
      return { totalMs, endsAtMs: endOf({ ...context, totalMs }, began) };
    }),
    pass: emit(({ context, event }) => passed(context, event as Clocked<Call>)),
    takeBack: emit(({ context }) => ({ type: 'cancel', call: context.call!.call })),
    answer: emit(({ context, event }) => settled(context.call!, (event as Settled).outcome)),
    answerUnmade: emit(({ context }) => turnedAway(context.call!, 'timeout')),
    answerUnsure: emit(({ context }) => settled(context.call!, failure('timeout', false))),
    refuseLate: emit(({ event }) => turnedAway(event as Call, 'timeout')),
    turnAway: emit(({ event }) => turnedAway(event as Call, 'full')),
  },
}).createMachine({
  id: 'callTimeout',
  context: ({ input }) => ({ call: null, beganAtMs: 0, endsAtMs: Infinity, ...input }),
  initial: 'idle',
  on: { call: { actions: 'turnAway' }, reconfigured: { actions: 'reconfigure' } },
  states: {
    idle: {
      tags: 'idle',
      description: 'is idle',
      on: {
        call: [
          { guard: 'comesTooLate', actions: 'refuseLate' },
          { guard: 'hearsOfConnection', target: 'connecting', actions: ['pass', 'begin'] },
          { target: 'reading', actions: ['pass', 'begin'] },
        ],
      },
    },
    connecting: {
      tags: 'waits',
      description: 'waits for a connection',
      on: {
        connected: { guard: 'isForOurs', target: 'reading' },
        // Part of an answer implies a connection.
        progressed: { guard: 'isForOurs', target: 'reading' },
        settled: { guard: 'isOurs', target: 'idle', actions: 'answer' },
        cancel: { guard: 'isOurs', target: 'idle', actions: 'takeBack' },
      },
      after: { connectTimeout: { target: 'idle', actions: ['takeBack', 'answerUnmade'] } },
    },
    reading: {
      tags: 'calls',
      description: 'waits for an answer',
      on: {
        progressed: { guard: 'isForOurs', target: 'reading', reenter: true },
        reconfigured: { target: 'reading', reenter: true, actions: 'reconfigure' },
        settled: { guard: 'isOurs', target: 'idle', actions: 'answer' },
        cancel: { guard: 'isOurs', target: 'idle', actions: 'takeBack' },
      },
      after: {
        readTimeout: [
          { guard: 'abandons', target: 'idle', actions: 'answerUnsure' },
          { target: 'idle', actions: ['takeBack', 'answerUnsure'] },
        ],
      },
    },
  },
});

function endOf({ totalMs = Infinity, callersDeadline }: CallTimeoutInput, event: CallTimeoutEvent): number {
  const callers = (callersDeadline === 'kept' ? (event as Call).leftMs : undefined) ?? Infinity;
  return event.nowMs + Math.min(totalMs, callers);
}

function leftMs({ endsAtMs }: CallTimeoutContext, { nowMs }: CallTimeoutEvent): number {
  return Math.max(0, endsAtMs - nowMs);
}

function passed(context: CallTimeoutContext, event: Clocked<Call>): Call {
  const passedMs = context.callersDeadline === 'kept' ? endOf(context, event) - event.nowMs : Infinity;
  return limitedCall(event, context.name, passedMs);
}
