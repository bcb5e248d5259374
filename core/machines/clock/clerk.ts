/**
 * A person who saves a value at the nearest replica, and waits to be told that it is saved.
 *
 * Statechart:
 *   ● idle     ──enter──────────────────▶ saving
 *              ╌╌shown╌╌
 *     saving   ──saved──────────────────▶ saved
 *              ──conflict [isExpected]──▶ looking
 *              ──conflict [else]────────▶ refused
 *     looking  ──after look─────────────▶ saving
 *     saved
 *     refused
 *
 * A save names the last version that was on the screen. After a conflict, the clerk saves again only over the value that was
 * to be corrected.
 *
 * Source: HTTP's `If-Match` (RFC 9110).
 */

import { assign, emit, setup } from 'xstate';
import { types } from '../plan.ts';
import type { EditorInput } from './editor.ts';
import type { Versioned } from './versioned-store.ts';

interface Clerk extends EditorInput {
  id: string;
  version: number;
}

type Enter = { type: 'enter'; id: string };
type ClerkEvent = Enter | { type: 'saved'; id: string } | (Versioned & { type: 'shown' | 'conflict' });
type ClerkEffect = { type: 'save'; id: string; replaces: number };

export const clerkMachine = setup({
  types: types<EditorInput, Clerk, ClerkEvent, ClerkEffect>(),
  delays: { look: ({ context }) => context.looksMs },
  guards: { isExpected: ({ context, event }) => event.id === context.corrects },
  actions: {
    see: assign(({ event }) => ({ version: (event as Versioned).version })),
    enter: assign(({ event }) => ({ id: (event as Enter).id })),
    save: emit(({ context: { id, version } }) => ({ type: 'save', id, replaces: version })),
  },
}).createMachine({
  id: 'clerk',
  context: ({ input }) => ({ ...input, id: '', version: 0 }),
  initial: 'idle',
  states: {
    idle: {
      tags: 'idle',
      description: 'hasn’t saved yet',
      on: { shown: { actions: 'see' }, enter: { target: 'saving', actions: 'enter' } },
    },
    saving: {
      tags: 'calls',
      description: 'waits for an answer',
      entry: 'save',
      on: {
        saved: 'saved',
        conflict: [{ guard: 'isExpected', target: 'looking', actions: 'see' }, { target: 'refused' }],
      },
    },
    looking: { tags: 'waits', description: 'looks at the conflict', after: { look: 'saving' } },
    saved: { tags: 'done', description: 'is told “Saved”' },
    refused: { tags: 'done', description: 'is refused' },
  },
});
