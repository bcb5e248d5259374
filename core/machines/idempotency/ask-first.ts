/**
 * Goes below a retry. Before a payment is tried again, it asks the bank whether the last try went through.
 *
 * Statechart:
 *   ● idle    ──call [isRetry]──────────▶ asking
 *             ──call [else]─────────────▶ paying
 *     asking  ──settled [isUnpaid]──────▶ paying
 *             ──settled [else], cancel──▶ idle
 *     paying  ──settled, cancel─────────▶ idle
 *
 * “Not yet” is no guarantee, because a charge in progress isn't on the statement.
 *
 * Source: Saltzer, Reed and Clark, "End-to-End Arguments in System Design", on duplicates that only the far end can suppress.
 */

import { assign, emit, setup } from 'xstate';
import { forwardedCall, settled } from '../calls/layer.ts';
import type { Addressed, Call, Cancel, Settled, LayerMessage } from '../calls/layer.ts';
import { types } from '../plan.ts';

interface AskFirstInput extends Addressed {
  /** The addresses of the two below it. Their calls carry them in `to`. */
  statement: string;
  payments: string;
}

interface AskFirstContext extends AskFirstInput {
  call: Call | null;
}

type AskFirstEffect = ((Call | Cancel) & { to: string }) | Settled;

export const askFirstMachine = setup({
  types: types<AskFirstInput, AskFirstContext, LayerMessage, AskFirstEffect>(),
  guards: {
    isRetry: ({ event }) => ((event as Call).attempt ?? 1) > 1,
    isUnpaid: ({ event }) => {
      const { outcome } = event as Settled;
      return outcome.type === 'succeeded' && outcome.value === undefined;
    },
  },
  actions: {
    begin: assign(({ event }) => ({ call: event as Call })),
    ask: emit(({ context: { call, name, statement } }) => ({ ...forwardedCall(call!, name), to: statement })),
    pay: emit(({ context: { call, name, payments } }) => ({ ...forwardedCall(call!, name), to: payments })),
    stopAsking: emit(({ context, event }) => ({ type: 'cancel', call: event.call, to: context.statement })),
    stopPaying: emit(({ context, event }) => ({ type: 'cancel', call: event.call, to: context.payments })),
    answer: emit(({ context, event }) => settled(context.call!, (event as Settled).outcome)),
  },
}).createMachine({
  id: 'askFirst',
  context: ({ input }) => ({ call: null, ...input }),
  initial: 'idle',
  states: {
    idle: {
      tags: 'idle',
      description: 'is idle',
      on: {
        call: [
          { guard: 'isRetry', target: 'asking', actions: 'begin' },
          { target: 'paying', actions: 'begin' },
        ],
      },
    },
    asking: {
      tags: 'calls',
      description: 'asks whether it has paid',
      entry: 'ask',
      on: {
        settled: [
          { guard: 'isUnpaid', target: 'paying' },
          { target: 'idle', actions: 'answer' },
        ],
        cancel: { target: 'idle', actions: 'stopAsking' },
      },
    },
    paying: {
      tags: 'calls',
      description: 'pays',
      entry: 'pay',
      on: { settled: { target: 'idle', actions: 'answer' }, cancel: { target: 'idle', actions: 'stopPaying' } },
    },
  },
});
