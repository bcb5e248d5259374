/**
 * A worker that asks for work again and again, one call at a time. After an error it backs off.
 *
 * Statechart:
 *   ● idle        ──start───────────────────▶ asking
 *     asking      ──settled [isAnswer]──────▶ working
 *                 ──settled [else]──────────▶ backingOff
 *     working     ──after work [isDone]─────▶ done
 *                 ──after work [else]───────▶ asking
 *     backingOff  ──after backOff [isDone]──▶ done
 *                 ──after backOff [else]────▶ asking
 *   ◉ done
 *
 * It learns that the service is unhealthy from errors alone: an answer that comes late is an answer.
 *
 * Source: kazoo issue #62, in which a thousand workers ask for the list of tasks.
 */

import { assign, emit, setup } from 'xstate';
import type { Call, Settled, Addressed } from '../calls/layer.ts';
import { types } from '../plan.ts';

export interface PollerInput extends Addressed {
  calls: number;
  /** How long it works after an answer. */
  workMs: number;
  backOffMs: number;
}

interface PollerContext extends PollerInput {
  made: number;
}

type PollerEvent = { type: 'start' } | Settled;

/** Wires: call to the layer below. */
export const pollerMachine = setup({
  types: types<PollerInput, PollerContext, PollerEvent, Call>(),
  delays: { work: ({ context }) => context.workMs, backOff: ({ context }) => context.backOffMs },
  guards: {
    isAnswer: ({ event }) => (event as Settled).outcome.type === 'succeeded',
    isDone: ({ context }) => context.made >= context.calls,
  },
  actions: {
    count: assign(({ context }) => ({ made: context.made + 1 })),
    ask: emit(({ context: { name, made } }) => ({ type: 'call', call: `${name}#${made}`, from: name })),
  },
}).createMachine({
  id: 'poller',
  context: ({ input }) => ({ made: 0, ...input }),
  initial: 'idle',
  states: {
    idle: { tags: 'idle', description: 'hasn’t asked yet', on: { start: 'asking' } },
    asking: {
      tags: 'calls',
      description: 'waits for an answer',
      entry: ['count', 'ask'],
      on: { settled: [{ guard: 'isAnswer', target: 'working' }, { target: 'backingOff' }] },
    },
    working: {
      tags: 'holds',
      description: 'works',
      after: { work: [{ guard: 'isDone', target: 'done' }, { target: 'asking' }] },
    },
    backingOff: {
      tags: 'backs-off',
      description: 'backs off',
      after: { backOff: [{ guard: 'isDone', target: 'done' }, { target: 'asking' }] },
    },
    done: { tags: 'done', description: 'is done', type: 'final' },
  },
});
