/**
 * A client that saves a value to a versioned store, naming the last version it has seen.
 *
 * Statechart:
 *   ● editing  ──conflict [isExpected]──▶ looking
 *              ╌╌heard, say, conflict╌╌
 *     looking  ──after look─────────────▶ editing
 *
 * After a conflict it checks what is stored, and saves again only if that is the value it meant to replace. Retrying
 * blindly would bring back the lost update.
 *
 * Source: HTTP's `If-Match` (RFC 9110).
 */

import { assign, emit, setup } from 'xstate';
import { types, post, type Post } from '../plan.ts';
import type { Versioned } from './versioned-store.ts';

export interface EditorInput {
  /** The value that it means to replace, or null if it expects an empty store. */
  corrects: string | null;
  /** How long it takes to examine a conflict. */
  looksMs: number;
}

interface Editor extends EditorInput {
  version: number;
  write: { id: string; to: string };
}

type Say = { type: 'say'; id: string; to: string };
type EditorEvent = Say | (Versioned & { type: 'heard' | 'conflict' });
type EditorEffect = Post<{ type: 'save'; id: string; replaces: number }>;

export const editorMachine = setup({
  types: types<EditorInput, Editor, EditorEvent, EditorEffect>(),
  delays: { look: ({ context }) => context.looksMs },
  guards: { isExpected: ({ context, event }) => event.id === context.corrects },
  actions: {
    see: assign(({ event }) => ({ version: (event as Versioned).version })),
    write: assign(({ event }) => ({ write: { id: (event as Say).id, to: (event as Say).to } })),
    save: emit(({ context: { write, version } }) => post(write.to, { type: 'save', id: write.id, replaces: version })),
  },
}).createMachine({
  id: 'editor',
  context: ({ input }) => ({ ...input, version: 0, write: { id: '', to: '' } }),
  initial: 'editing',
  states: {
    editing: {
      tags: 'idle',
      description: 'is editing',
      on: {
        heard: { actions: 'see' },
        say: { actions: ['write', 'save'] },
        conflict: [{ guard: 'isExpected', target: 'looking', actions: 'see' }, { actions: 'see' }],
      },
    },
    looking: {
      tags: 'waits',
      description: 'looks at the conflict',
      after: { look: { target: 'editing', actions: 'save' } },
    },
  },
});
