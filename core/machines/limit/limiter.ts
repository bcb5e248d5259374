/**
 * A token bucket in front of a service: it bounds how many calls pass in a time, not how many run at once.
 *
 * Statechart:
 *   ● resting    ──acquire────────────────────────────▶ refilling
 *     refilling  ──after interval [hasWaiter | else]──▶ refilling
 *                ──after interval [isLastToken]───────▶ resting
 *                ╌╌acquire╌╌
 *
 * With room for one token it is a pacer: one call every `intervalMs`.
 *
 * Source: "When LLM Failures Weren't About Load, But Timing"; Turner, New Directions in Communications (1986).
 */

import { assign, emit, setup } from 'xstate';
import { recording, types, post, type Post } from '../plan.ts';

export interface LimiterInput {
  /** Tokens the bucket can hold: the burst that passes at once. At least 1. */
  capacity: number;
  /** Time in which one token comes. */
  intervalMs: number;
}

interface LimiterContext extends LimiterInput {
  tokens: number;
  waiting: readonly string[];
}

type LimiterEvent = { type: 'acquire'; from: string };
type LimiterEffect = Post<{ type: 'admitted' }>;

export const limiterMachine = setup({
  types: types<LimiterInput, LimiterContext, LimiterEvent, LimiterEffect>(),
  delays: { interval: ({ context }) => context.intervalMs },
  guards: {
    hasToken: ({ context }) => context.tokens > 0,
    hasWaiter: ({ context }) => context.waiting.length > 0,
    isLastToken: ({ context }) => context.tokens === context.capacity - 1,
  },
  actions: {
    admit: emit(({ event }) => post(event.from, { type: 'admitted' })),
    admitFirst: emit(({ context }) => post(context.waiting[0]!, { type: 'admitted' })),
    spend: assign(({ context }) => ({ tokens: context.tokens - 1 })),
    earn: assign(({ context }) => ({ tokens: context.tokens + 1 })),
    enqueue: assign(({ context, event }) => ({ waiting: [...context.waiting, event.from] })),
    dequeue: assign(({ context }) => ({ waiting: context.waiting.slice(1) })),
  },
}).createMachine({
  id: 'limiter',
  context: ({ input }) => ({ tokens: input.capacity, waiting: [], ...input }),
  meta: recording<LimiterContext>({
    used: ({ capacity, tokens }) => capacity - tokens,
    limit: ({ capacity }) => capacity,
    waiting: ({ waiting }) => waiting.length,
  }),
  initial: 'resting',
  states: {
    resting: {
      tags: 'idle',
      description: 'has all its tokens',
      on: { acquire: { target: 'refilling', actions: ['admit', 'spend'] } },
    },
    refilling: {
      tags: 'calls',
      description: 'earns new tokens',
      on: { acquire: [{ guard: 'hasToken', actions: ['admit', 'spend'] }, { actions: 'enqueue' }] },
      after: {
        interval: [
          { guard: 'hasWaiter', target: 'refilling', reenter: true, actions: ['admitFirst', 'dequeue'] },
          { guard: 'isLastToken', target: 'resting', actions: 'earn' },
          { target: 'refilling', reenter: true, actions: 'earn' },
        ],
      },
    },
  },
});
