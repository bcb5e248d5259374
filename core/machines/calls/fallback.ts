/**
 * Answers a failed call with a default value: `try: … except: return last_known`.
 *
 * Statechart:
 *   ● idle     ──call─────▶ calling
 *     calling  ──settled──▶ idle
 *
 * It is only as fast as the failure below it, so it doesn't help with a call that hangs.
 *
 * Source: kazoo issue #62, whose callers want an error in time to act on it.
 */

import { assign, emit, setup } from 'xstate';
import { types } from '../plan.ts';
import { forwardedCall, settled, success, type Addressed, type Asking, type Call, type Settled } from './layer.ts';

interface FallbackInput extends Addressed {
  value: string;
}

interface FallbackContext extends FallbackInput {
  asking: Asking | null;
}

/** One call at a time. Wires: call to the layer below, settled to those above. */
export const fallbackMachine = setup({
  types: types<FallbackInput, FallbackContext, Call | Settled, Call | Settled>(),
  actions: {
    note: assign(({ event }) => {
      const { call, from } = event as Call;
      return { asking: { call, from } };
    }),
    passOn: emit(({ context, event }) => forwardedCall(event as Call, context.name)),
    answer: emit(({ context: { asking, value }, event }) => {
      const { outcome } = event as Settled;
      return settled(asking!, outcome.type === 'succeeded' ? outcome : success(value));
    }),
  },
}).createMachine({
  id: 'fallback',
  context: ({ input }) => ({ asking: null, ...input }),
  initial: 'idle',
  states: {
    idle: { tags: 'idle', description: 'is ready', on: { call: { target: 'calling', actions: ['note', 'passOn'] } } },
    calling: {
      tags: 'calls',
      description: 'waits for an answer',
      on: { settled: { target: 'idle', actions: 'answer' } },
    },
  },
});
