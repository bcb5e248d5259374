/**
 * An order in a shop: it takes a product out of stock, charges a card, and puts the product back if it can't go on.
 *
 * Statechart:
 *   ● idle       ──start──────────────────────────▶ taking
 *     taking     ──taken──────────────────────────▶ paying
 *                ──soldOut────────────────────────▶ refused
 *                ──after timeout [undoesInDoubt]──▶ undoing
 *                ──after timeout [else]───────────▶ cancelled
 *     paying     ──after payment [isDeclined]─────▶ undoing
 *                ──after payment [else]───────────▶ paid
 *     undoing    ──undone, after timeout [else]───▶ cancelled
 *                ──after timeout [retries]────────▶ undoing
 *     paid
 *     refused
 *     cancelled
 *
 * When the stock doesn't answer, the order can't know whether it has taken one.
 *
 * Source: Garcia-Molina & Salem, Sagas (1987).
 */

import { emit, setup } from 'xstate';
import { types, post, type Post } from '../plan.ts';

export interface OrderInput {
  id: string;
  stock: string;
  /** How long it waits for each of the stock's answers. */
  timeoutMs: number;
  payMs: number;
  isDeclined: boolean;
  /** Whether it sends the undo again until it's confirmed. */
  retries: boolean;
  /** Whether it also undoes a request that wasn't answered. */
  undoesInDoubt: boolean;
}

type OrderEvent = { type: 'start' | 'taken' | 'soldOut' | 'undone' };
type OrderEffect = Post<{ type: 'take' | 'undo'; order: string }>;

export const orderMachine = setup({
  types: types<OrderInput, OrderInput, OrderEvent, OrderEffect>(),
  delays: { timeout: ({ context }) => context.timeoutMs, payment: ({ context }) => context.payMs },
  guards: {
    isDeclined: ({ context }) => context.isDeclined,
    retries: ({ context }) => context.retries,
    undoesInDoubt: ({ context }) => context.undoesInDoubt,
  },
  actions: {
    take: emit(({ context: { id, stock } }) => post(stock, { type: 'take', order: id })),
    undo: emit(({ context: { id, stock } }) => post(stock, { type: 'undo', order: id })),
  },
}).createMachine({
  id: 'order',
  context: ({ input }) => input,
  initial: 'idle',
  states: {
    idle: { tags: 'idle', description: 'isn’t placed yet', on: { start: 'taking' } },
    taking: {
      tags: 'calls',
      description: 'asks for the book',
      entry: 'take',
      on: { taken: 'paying', soldOut: 'refused' },
      after: { timeout: [{ guard: 'undoesInDoubt', target: 'undoing' }, { target: 'cancelled' }] },
    },
    paying: {
      tags: 'waits',
      description: 'charges the card',
      after: { payment: [{ guard: 'isDeclined', target: 'undoing' }, { target: 'paid' }] },
    },
    undoing: {
      tags: 'calls',
      description: 'puts the book back',
      entry: 'undo',
      on: { undone: 'cancelled' },
      after: { timeout: [{ guard: 'retries', target: 'undoing', reenter: true }, { target: 'cancelled' }] },
    },
    paid: { tags: 'holds', description: 'is paid' },
    refused: { tags: 'done', description: 'finds the book sold out' },
    cancelled: { tags: 'done', description: 'is cancelled' },
  },
});
