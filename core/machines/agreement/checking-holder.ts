/**
 * A lease holder that checks its own clock before every write.
 *
 * Statechart:
 *   ● idle        ──start──────────────────▶ waiting
 *     waiting     ──held───────────────────▶ calling
 *                 ──failed─────────────────▶ done
 *     calling     ──lost───────────────────▶ leaving
 *     ● working   ──after work─────────────▶ checking
 *       checking  ──looked [holds]─────────▶ sending
 *       sending   ──after send─────────────▶ writing
 *       writing   ──written [isLastWrite]──▶ leaving
 *                 ──written [else]─────────▶ working
 *     leaving     ──released───────────────▶ done
 *   ◉ done
 *
 * The check catches a pause during the work. It can't catch one that begins after it, before the write has left.
 *
 * Source: "Distributed Systems: Hard Lessons from Production", the lease's local validation; Kleppmann, How to do
 * distributed locking (2016).
 */

import { assign, emit, setup } from 'xstate';
import { postWrite, type Write } from '../lock/resource.ts';
import { types, type Post } from '../plan.ts';

export interface CheckingHolderInput {
  name: string;
  resource: string;
  workMs: number;
  /** From the check until the write leaves the process. */
  sendMs: number;
  writes: number;
}

interface CheckingHolderContext extends CheckingHolderInput {
  /** Writes begun so far. */
  written: number;
}

type CheckingHolderEvent =
  | { type: 'start' | 'held' | 'failed' | 'lost' | 'released' | 'written' }
  | { type: 'looked'; holds: boolean };

type CheckingHolderEffect = { type: 'acquire' | 'release' | 'close' } | { type: 'look'; id: string } | Post<Write>;

export const checkingHolderMachine = setup({
  types: types<CheckingHolderInput, CheckingHolderContext, CheckingHolderEvent, CheckingHolderEffect>(),
  delays: {
    work: ({ context }) => context.workMs,
    send: ({ context }) => context.sendMs,
  },
  guards: {
    holds: ({ event }) => event.type === 'looked' && event.holds,
    isLastWrite: ({ context }) => context.written >= context.writes,
  },
  actions: {
    acquire: emit({ type: 'acquire' }),
    release: emit({ type: 'release' }),
    close: emit({ type: 'close' }),
    look: emit(({ context }) => ({ type: 'look', id: context.name })),
    countWrite: assign(({ context }) => ({ written: context.written + 1 })),
    write: emit(({ context: { resource, name, written } }) => postWrite(resource, `${name}#${written}`, undefined)),
  },
}).createMachine({
  id: 'checkingHolder',
  context: ({ input }) => ({ written: 0, ...input }),
  initial: 'idle',
  states: {
    idle: { tags: 'idle', description: 'hasn’t started', on: { start: 'waiting' } },
    waiting: {
      tags: 'waits',
      description: 'waits for the lease',
      entry: 'acquire',
      on: { held: 'calling', failed: 'done' },
    },
    calling: {
      tags: 'calls',
      description: 'works under the lease',
      initial: 'working',
      on: { lost: 'leaving' },
      states: {
        working: { after: { work: 'checking' } },
        // A lease that answers no also reports that it is lost.
        checking: { entry: 'look', on: { looked: { guard: 'holds', target: 'sending' } } },
        sending: { after: { send: { target: 'writing', actions: 'countWrite' } } },
        writing: {
          entry: 'write',
          on: { written: [{ guard: 'isLastWrite', target: '#checkingHolder.leaving' }, { target: 'working' }] },
        },
      },
    },
    leaving: { tags: 'holds', description: 'gives the lease back', entry: 'release', on: { released: 'done' } },
    done: { tags: 'done', description: 'is done', type: 'final', entry: 'close' },
  },
});
