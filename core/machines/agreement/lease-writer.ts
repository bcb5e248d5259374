/**
 * A client that prepares a write once it is told that it holds the lease, and then sends it to a resource.
 *
 * Statechart:
 *   ● idle       ──held, acquired [isGranted]──▶ preparing
 *     preparing  ──worked──────────────────────▶ writing
 *                ──lost────────────────────────▶ stopped
 *     writing    ──written─────────────────────▶ done
 *                ──refused─────────────────────▶ fenced
 *     done
 *     fenced
 *     stopped
 *
 * It passes on the lease's token, if there is one. It skips the write only if it is told that the lease is lost.
 *
 * Source: Kleppmann, How to do distributed locking (2016); "Distributed Systems: Hard Lessons from Production".
 */

import { assign, emit, setup } from 'xstate';
import { postWrite, type Write } from '../lock/resource.ts';
import { types, type Post, type Work, type Worked } from '../plan.ts';

interface LeaseWriterInput {
  name: string;
  resource: string;
  /** The time from getting the lease to writing. */
  prepareMs: number;
}

interface LeaseWriterContext extends LeaseWriterInput {
  token: number | null;
}

type LeaseWriterEvent =
  | { type: 'held'; token: number }
  | { type: 'acquired'; granted: boolean }
  | { type: 'lost' }
  | Worked
  | { type: 'written'; write: string }
  | { type: 'refused'; write: string; latest: number };

type LeaseWriterEffect = Work | Post<Write>;

export const leaseWriterMachine = setup({
  types: types<LeaseWriterInput, LeaseWriterContext, LeaseWriterEvent, LeaseWriterEffect>(),
  guards: { isGranted: ({ event }) => event.type === 'acquired' && event.granted },
  actions: {
    noteToken: assign(({ event }) => ({ token: event.type === 'held' ? event.token : null })),
    prepare: emit(({ context }) => ({ type: 'work', id: context.name, forMs: context.prepareMs })),
    write: emit(({ context: { name, resource, token } }) => postWrite(resource, name, token ?? undefined)),
  },
}).createMachine({
  id: 'leaseWriter',
  context: ({ input }) => ({ token: null, ...input }),
  initial: 'idle',
  states: {
    idle: {
      tags: 'idle',
      description: 'hasn’t started',
      on: {
        held: { target: 'preparing', actions: 'noteToken' },
        acquired: { guard: 'isGranted', target: 'preparing', actions: 'noteToken' },
      },
    },
    preparing: {
      tags: 'calls',
      description: 'prepares its write',
      entry: 'prepare',
      on: { worked: 'writing', lost: 'stopped' },
    },
    writing: { tags: 'calls', description: 'writes', entry: 'write', on: { written: 'done', refused: 'fenced' } },
    done: { tags: 'done', description: 'is done' },
    fenced: { tags: 'lost', description: 'is fenced off' },
    stopped: { tags: 'lost', description: 'has stopped' },
  },
});
