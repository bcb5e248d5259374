/**
 * A program that lists a znode's children in a loop, and sleeps between two requests.
 *
 * Statechart:
 *   * in any state  ╌╌replied╌╌
 *   ● idle          ──start────────────────────────────────────────────────────▶ asking
 *     asking        ──replied [isLatest], after timeout, always [doesNotWait]──▶ sleeping
 *     sleeping      ──after sleep──────────────────────────────────────────────▶ asking
 *
 * Source: `KazooClient.get_children_async` and `AsyncResult.wait` of kazoo 2.8.0.
 */

import { assign, emit, setup } from 'xstate';
import { submit, type Replied, type Submit } from '../session/events.ts';
import { types } from '../plan.ts';

export interface ListerInput {
  path: string;
  sleepMs: number;
  /** How long it waits for each answer. With 0 it doesn't wait, and by default it waits without a limit. */
  waitMs?: number | undefined;
}

interface ListerContext extends ListerInput {
  sent: number;
}

type ListerEvent = { type: 'start' } | Replied;

const idOf = ({ sent }: ListerContext): string => `list-${sent}`;

export const listerMachine = setup({
  types: types<ListerInput, ListerContext, ListerEvent, Submit>(),
  delays: { timeout: ({ context }) => context.waitMs ?? Infinity, sleep: ({ context }) => context.sleepMs },
  guards: {
    doesNotWait: ({ context }) => context.waitMs === 0,
    isLatest: ({ context, event }) => event.type === 'replied' && event.id === idOf(context),
  },
  actions: {
    count: assign(({ context }) => ({ sent: context.sent + 1 })),
    list: emit(({ context }) => submit(idOf(context), { op: 'getChildren', path: context.path, watch: false })),
  },
}).createMachine({
  id: 'lister',
  context: ({ input }) => ({ sent: 0, ...input }),
  initial: 'idle',
  on: { replied: {} },
  states: {
    idle: { tags: 'idle', description: 'hasn’t started', on: { start: 'asking' } },
    asking: {
      tags: 'calls',
      description: 'waits for an answer',
      entry: ['count', 'list'],
      always: { guard: 'doesNotWait', target: 'sleeping' },
      on: { replied: { guard: 'isLatest', target: 'sleeping' } },
      after: { timeout: 'sleeping' },
    },
    sleeping: { tags: 'idle', description: 'sleeps', after: { sleep: 'asking' } },
  },
});
