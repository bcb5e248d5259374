/**
 * A lock in the store around a call, one for each key: take it, or ask again until it's free; make the call; give it back.
 *
 * Statechart:
 *   ● idle       ──call────────────────▶ asking
 *     asking     ──consulted [isOurs]──▶ holding
 *                ──consulted [else]────▶ waiting
 *     waiting    ──after poll──────────▶ asking
 *     holding    ──settled─────────────▶ releasing
 *     releasing  ──consulted───────────▶ idle
 *
 * The lock expires after `leaseMs`, so that a holder that dies doesn't keep it. The next holder isn't told what the last one did.
 *
 * Source: Redis, SET with NX and PX.
 */

import { assign, emit, setup } from 'xstate';
import { forwardedCall, settled } from '../calls/layer.ts';
import type { Addressed, Call, Outcome, Settled } from '../calls/layer.ts';
import { types } from '../plan.ts';
import { consult, type Consult, type Consulted } from './store.ts';

interface KeyLockInput extends Addressed {
  leaseMs: number;
  /** How long it waits before it asks again for a lock that is taken. */
  pollMs: number;
}

interface KeyLockContext extends KeyLockInput {
  call: Call | null;
  fence: number;
  outcome: Outcome | null;
}

/** Wires: consult to the store, call to the layer below, settled to those above. */
export const keyLockMachine = setup({
  types: types<KeyLockInput, KeyLockContext, Call | Consulted | Settled, Call | Consult | Settled>(),
  delays: { poll: ({ context }) => context.pollMs },
  guards: { isOurs: ({ event }) => (event as Consulted).result.type === 'claimed' },
  actions: {
    begin: assign(({ event }) => ({ call: event as Call })),
    take: emit(({ context }) =>
      consult(context, context.call!, { op: 'claim', key: lockOf(context), fingerprint: '', forMs: context.leaseMs }),
    ),
    noteFence: assign(({ event }) => ({ fence: ((event as Consulted).result as { fence: number }).fence })),
    call: emit(({ context }) => forwardedCall(context.call!, context.name)),
    noteOutcome: assign(({ event }) => ({ outcome: (event as Settled).outcome })),
    release: emit(({ context }) =>
      consult(context, context.call!, { op: 'release', key: lockOf(context), fence: context.fence }),
    ),
    answer: emit(({ context }) => settled(context.call!, context.outcome!)),
  },
}).createMachine({
  id: 'keyLock',
  context: ({ input }) => ({ call: null, fence: 0, outcome: null, ...input }),
  initial: 'idle',
  states: {
    idle: { tags: 'idle', description: 'is idle', on: { call: { target: 'asking', actions: 'begin' } } },
    asking: {
      tags: 'waits',
      description: 'waits for the lock',
      entry: 'take',
      on: { consulted: [{ guard: 'isOurs', target: 'holding', actions: 'noteFence' }, { target: 'waiting' }] },
    },
    waiting: { tags: 'waits', description: 'waits for the lock', after: { poll: 'asking' } },
    holding: {
      tags: 'holds',
      description: 'holds the lock',
      entry: 'call',
      on: { settled: { target: 'releasing', actions: 'noteOutcome' } },
    },
    releasing: {
      tags: 'holds',
      description: 'lets go',
      entry: 'release',
      on: { consulted: { target: 'idle', actions: 'answer' } },
    },
  },
});

function lockOf({ call }: KeyLockContext): string {
  return `lock:${call!.key ?? ''}`;
}
