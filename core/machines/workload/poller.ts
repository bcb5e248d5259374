/**
 * A worker that asks for work again and again, one call at a time. After an error it backs off.
 *
 * Statechart:
 *   ● idle        ──start───────────────────▶ asking
 *     asking      ──settled [isAnswer]──────▶ working
 *                 ──settled [jitters]───────▶ drawing
 *                 ──settled [else]──────────▶ backingOff
 *     drawing     ──drawn───────────────────▶ backingOff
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
import { type DrawResult, types } from '../plan.ts';

export interface PollerInput extends Addressed {
  calls: number;
  /** How long it works after an answer. */
  workMs: number;
  backOffMs: number;
  /** Whether each sleep is drawn at random, from half to one and a half times `backOffMs`. */
  jitters?: boolean;
}

interface PollerContext extends PollerInput {
  made: number;
  sleepMs: number;
}

type PollerEvent = { type: 'start' } | Settled | DrawResult;

/** Wires: call to the layer below. */
export const pollerMachine = setup({
  types: types<PollerInput, PollerContext, PollerEvent, Call | { type: 'draw' }>(),
  delays: { work: ({ context }) => context.workMs, backOff: ({ context }) => context.sleepMs },
  guards: {
    isAnswer: ({ event }) => (event as Settled).outcome.type === 'succeeded',
    jitters: ({ context }) => context.jitters === true,
    isDone: ({ context }) => context.made >= context.calls,
  },
  actions: {
    count: assign(({ context }) => ({ made: context.made + 1 })),
    draw: emit({ type: 'draw' }),
    noteSleep: assign(({ context, event }) => ({ sleepMs: context.backOffMs * (0.5 + (event as DrawResult).draw) })),
    ask: emit(({ context: { name, made } }) => ({ type: 'call', call: `${name}#${made}`, from: name })),
  },
}).createMachine({
  id: 'poller',
  context: ({ input }) => ({ made: 0, sleepMs: input.backOffMs, ...input }),
  initial: 'idle',
  states: {
    idle: { tags: 'idle', description: 'hasn’t asked yet', on: { start: 'asking' } },
    asking: {
      tags: 'calls',
      description: 'waits for an answer',
      entry: ['count', 'ask'],
      on: {
        settled: [
          { guard: 'isAnswer', target: 'working' },
          { guard: 'jitters', target: 'drawing' },
          { target: 'backingOff' },
        ],
      },
    },
    drawing: {
      tags: 'backs-off',
      description: 'backs off',
      entry: 'draw',
      on: { drawn: { target: 'backingOff', actions: 'noteSleep' } },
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
