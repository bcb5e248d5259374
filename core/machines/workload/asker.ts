/**
 * A user who makes one call, or several in turn, and leaves if the answer takes too long.
 *
 * Statechart:
 *   ● quiet     ──start────────────────────────────▶ waiting
 *     waiting   ──settled [hasMore]────────────────▶ waiting
 *               ──settled [isAnswer]───────────────▶ answered
 *               ──settled [else]───────────────────▶ failed
 *               ──after patience [cancels | else]──▶ gone
 *     answered
 *     failed
 *     gone
 *
 * Closing a page doesn't notify the server, so the work continues. With `cancels`, the call is cancelled.
 *
 * Source: Google's SRE book, "Addressing Cascading Failures", on work for clients that have given up.
 */

import { assign, emit, setup } from 'xstate';
import type { Call, Cancel, Settled, Addressed } from '../calls/layer.ts';
import { types } from '../plan.ts';

export interface AskerInput extends Addressed {
  patienceMs: number;
  /** What it asks for: `+1`. */
  payload?: string;
  /** Whether it cancels the call when it leaves. */
  cancels?: boolean;
  /** An idempotency key. */
  key?: string;
  /** How many calls it makes, each when the one before has ended; 1 by default. */
  calls?: number;
}

interface AskerContext extends AskerInput {
  /** The number of its latest call. If that is kept on disk, a restarted process can't mistake an old call's answer for its own. */
  made: number;
  left: number;
}

type AskerEvent = { type: 'start' } | Settled;
type AskerEffect = Call | Cancel;

/** Wires: call and cancel to the layer below. */
export const askerMachine = setup({
  types: types<AskerInput, AskerContext, AskerEvent, AskerEffect>(),
  delays: { patience: ({ context }) => context.patienceMs },
  guards: {
    cancels: ({ context }) => context.cancels === true,
    hasMore: ({ context }) => context.left > 0,
    isAnswer: ({ event }) => (event as Settled).outcome.type === 'succeeded',
  },
  actions: {
    count: assign(({ context }) => ({ made: context.made + 1, left: context.left - 1 })),
    ask: emit(({ context: { name, made, payload, key } }) => ({
      type: 'call',
      call: `${name}#${made}`,
      from: name,
      ...(payload !== undefined && { payload }),
      ...(key !== undefined && { key }),
    })),
    takeBack: emit(({ context: { name, made } }) => ({ type: 'cancel', call: `${name}#${made}` })),
  },
}).createMachine({
  id: 'asker',
  context: ({ input }) => ({ made: 0, left: input.calls ?? 1, ...input }),
  initial: 'quiet',
  states: {
    quiet: { tags: 'idle', description: 'hasn’t asked yet', on: { start: 'waiting' } },
    waiting: {
      tags: 'waits',
      description: 'waits for an answer',
      entry: ['count', 'ask'],
      on: {
        settled: [
          { guard: 'hasMore', target: 'waiting', reenter: true },
          { guard: 'isAnswer', target: 'answered' },
          { target: 'failed' },
        ],
      },
      after: { patience: [{ guard: 'cancels', target: 'gone', actions: 'takeBack' }, { target: 'gone' }] },
    },
    answered: { tags: 'done', description: 'has an answer' },
    failed: { tags: 'lost', description: 'gets an error' },
    gone: { tags: 'lost', description: 'has left' },
  },
});
