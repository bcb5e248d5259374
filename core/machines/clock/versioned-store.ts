/**
 * A store of one value that needs no clock: a write names the version it replaces, and is refused if that isn't the current one.
 *
 * Statechart:
 *   ● open  ╌╌save, read╌╌
 *
 * A refusal comes with what is stored, so that the writer can look at it and decide. An empty store has version 0.
 *
 * Source: ZooKeeper's `setData` with a version; HTTP's `If-Match` (RFC 9110).
 */

import { assign, emit, setup } from 'xstate';
import { types, post, type Post } from '../plan.ts';

export interface Versioned {
  /** What was written; null in an empty store. */
  id: string | null;
  version: number;
}

type Save = { type: 'save'; id: string; replaces: number; from: string };
type VersionedStoreEvent = Save | { type: 'read'; by: string };

type VersionedStoreEffect =
  | { type: 'kept' | 'refused'; id: string; replaces: number; stored: readonly string[] }
  | Post<Versioned & { type: 'heard' | 'conflict' }>;

export const versionedStoreMachine = setup({
  types: types<Partial<Versioned>, Versioned, VersionedStoreEvent, VersionedStoreEffect>(),
  guards: {
    isCurrent: ({ context, event }) => (event as Save).replaces === context.version,
    isEmpty: ({ context }) => context.id === null,
  },
  actions: {
    store: assign(({ context, event }) => ({ id: (event as Save).id, version: context.version + 1 })),
    keep: emit(({ context, event }) => outcome('kept', context, event as Save)),
    refuse: emit(({ context, event }) => outcome('refused', context, event as Save)),
    show: emit(({ context, event }) =>
      event.type === 'read'
        ? post(event.by, { type: 'heard', ...context })
        : post(event.from, { type: 'conflict', ...context }),
    ),
  },
}).createMachine({
  id: 'versioned-store',
  context: ({ input }) => ({ id: null, version: 0, ...input }),
  initial: 'open',
  states: {
    open: {
      tags: 'idle',
      description: 'checks versions',
      on: {
        save: [{ guard: 'isCurrent', actions: ['store', 'keep'] }, { actions: ['refuse', 'show'] }],
        read: [{ guard: 'isEmpty' }, { actions: 'show' }],
      },
    },
  },
});

function outcome(type: 'kept' | 'refused', stored: Versioned, { id, replaces }: Save): VersionedStoreEffect {
  return { type, id, replaces, stored: stored.id === null ? [] : [stored.id] };
}
