/**
 * Data that lives in the lock service itself, so that one request can look at the lock and write.
 *
 * Statechart:
 *   ● guarding  ╌╌leased, ended, write╌╌
 *
 * The service tells it who holds the lock, and it accepts only that holder's writes. This stands for a Lua script in
 * Redis, a transaction with a comparison in etcd, or a write on the connection that has the lock in PostgreSQL.
 *
 * Source: etcd-io/website, learning/why.md, "Notes on the usage of lock and lease".
 */

import { setup } from 'xstate';
import type { Write } from '../lock/resource.ts';
import { planAction, updates, emits, types, post, type Post } from '../plan.ts';

interface Store {
  holder: string | null;
}

type Sent = Write & { from: string };
type Leased = { type: 'leased'; holder: string };
type StoreEvent = Sent | Leased | { type: 'ended' };
type StoreEffect = Post<{ type: 'written' | 'refused'; write: string }>;

const act = planAction<Store, StoreEvent, StoreEffect>;

export const guardedStoreMachine = setup({
  types: types<Partial<Store>, Store, StoreEvent, StoreEffect>(),
  actions: {
    admit: act((_, { holder }: Leased) => updates({ holder })),
    shut: act(() => updates({ holder: null })),
    answer: act(({ holder }, { from, write }: Sent) => {
      const type = from.split('/')[0] === holder ? 'written' : 'refused';
      return emits<StoreEffect>(post(from, { type, write }));
    }),
  },
}).createMachine({
  id: 'guardedStore',
  context: ({ input }) => ({ holder: null, ...input }),
  initial: 'guarding',
  states: {
    guarding: {
      tags: 'holds',
      description: 'takes only the holder’s writes',
      on: { leased: { actions: 'admit' }, ended: { actions: 'shut' }, write: { actions: 'answer' } },
    },
  },
});
