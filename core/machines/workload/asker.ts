/**
 * A user who makes one call, and leaves if the answer takes too long.
 *
 * Statechart:
 *   ● quiet     ──start────────────────────────────▶ waiting
 *     waiting   ──settled [isAnswer]───────────────▶ answered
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

import { emit, setup } from 'xstate';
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
}

type AskerEvent = { type: 'start' } | Settled;
type AskerEffect = Call | Cancel;

/** Wires: call and cancel to the layer below. */
export const askerMachine = setup({
  types: types<AskerInput, AskerInput, AskerEvent, AskerEffect>(),
  delays: { patience: ({ context }) => context.patienceMs },
  guards: {
    cancels: ({ context }) => context.cancels === true,
    isAnswer: ({ event }) => (event as Settled).outcome.type === 'succeeded',
  },
  actions: {
    ask: emit(({ context: { name, payload, key } }) => ({
      type: 'call',
      call: `${name}#1`,
      from: name,
      ...(payload !== undefined && { payload }),
      ...(key !== undefined && { key }),
    })),
    takeBack: emit(({ context: { name } }) => ({ type: 'cancel', call: `${name}#1` })),
  },
}).createMachine({
  id: 'asker',
  context: ({ input }) => input,
  initial: 'quiet',
  states: {
    quiet: { tags: 'idle', description: 'hasn’t asked yet', on: { start: 'waiting' } },
    waiting: {
      tags: 'waits',
      description: 'waits for an answer',
      entry: 'ask',
      on: { settled: [{ guard: 'isAnswer', target: 'answered' }, { target: 'failed' }] },
      after: { patience: [{ guard: 'cancels', target: 'gone', actions: 'takeBack' }, { target: 'gone' }] },
    },
    answered: { tags: 'done', description: 'has an answer' },
    failed: { tags: 'lost', description: 'gets an error' },
    gone: { tags: 'lost', description: 'has left' },
  },
});
