/**
 * A client that discovers a service: it looks up the service's entry, and again whenever that changes.
 *
 * Statechart:
 *   ● away     ──connected───────────────▶ looking
 *     looking  ──replied [finds]─────────▶ found
 *              ──replied [findsNothing]──▶ missing
 *              ──replied [isUnanswered]──▶ looking
 *              ──replied [else]──────────▶ away
 *     found    ──connected, notified─────▶ looking
 *     missing  ──connected, notified─────▶ looking
 *
 * Source: ZooKeeper Programmer's Guide, "ZooKeeper Watches".
 */

import { emit, setup } from 'xstate';
import { submit, type Replied, type Submit } from '../session/events.ts';
import { requesting } from '../session/replies.ts';
import { types } from '../plan.ts';

export interface LookupInput {
  path: string;
}

type LookupEvent = { type: 'connected' } | { type: 'notified'; path: string } | Replied;
type LookupEffect = Submit<'look'>;

/** Some clients forget their watches when they reconnect. */
const again = { connected: 'looking', notified: 'looking' } as const;

export const lookupMachine = setup({
  types: types<LookupInput, LookupInput, LookupEvent, LookupEffect>(),
  guards: {
    finds: ({ event }) => event.type === 'replied' && event.error === null,
    findsNothing: ({ event }) => event.type === 'replied' && event.error === 'NoNode',
    isUnanswered: ({ event }) => event.type === 'replied' && event.error === 'ConnectionLoss',
  },
  actions: {
    look: emit(({ context: { path } }) => submit('look', { op: 'exists', path, watch: true })),
  },
}).createMachine({
  id: 'lookup',
  context: ({ input }) => input,
  initial: 'away',
  states: {
    away: { tags: 'waits', description: 'connects', on: { connected: 'looking' } },
    looking: {
      tags: 'calls',
      description: 'looks the service up',
      ...requesting('look', [
        { guard: 'finds', target: 'found' },
        { guard: 'findsNothing', target: 'missing' },
        { guard: 'isUnanswered', target: 'looking', reenter: true },
        { target: 'away' },
      ]),
    },
    found: { tags: 'holds', description: 'finds the service', on: again },
    missing: { tags: 'lost', description: 'finds no service', on: again },
  },
});
