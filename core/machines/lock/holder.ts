/**
 * A client that works under a lock and writes the result to a resource, with the lock's fencing token.
 *
 * Statechart:
 *   ● idle       ──start──────────────────────────────────────────────────────────────────────────────▶ waiting
 *     waiting    ──held───────────────────────────────────────────────────────────────────────────────▶ calling
 *                ──failed─────────────────────────────────────────────────────────────────────────────▶ refused
 *     calling    ──hang───────────────────────────────────────────────────────────────────────────────▶ .hanging
 *                ──doubted [stopsOnDoubt], suspended [stopsOnDoubt]───────────────────────────────────▶ stopped
 *                ──lost [stopsOnLoss], expired [stopsOnLoss], unwelcome [yields], after holdDeadline──▶ leaving
 *     ● working  ──after work─────────────────────────────────────────────────────────────────────────▶ writing
 *       writing  ──written [isOurs & not isLastWrite]─────────────────────────────────────────────────▶ working
 *                ──written [isOurs & keeps]───────────────────────────────────────────────────────────▶ done
 *                ──written [isOurs], refused [isOurs]─────────────────────────────────────────────────▶ leaving
 *       hanging
 *     stopped    ──held, connected────────────────────────────────────────────────────────────────────▶ calling
 *                ──lost, expired──────────────────────────────────────────────────────────────────────▶ leaving
 *     leaving    ──released [isLastRound]─────────────────────────────────────────────────────────────▶ done
 *                ──released [else]────────────────────────────────────────────────────────────────────▶ waiting
 *   ◉ done
 *   ◉ refused
 *
 * `stopsOn` decides how it reacts to bad news. With `nothing` it carries on, as `with lock: work()` does. With `loss`
 * it stops when told that the lock is gone, which may be long after the fact. With `doubt` it stops when its session is
 * suspended, and resumes if it still holds the lock. No variant can stop while its process is paused. Work that hangs
 * ends only at `holdWithinMs`.
 *
 * Source: "When LLM Failures Weren't About Load, But Timing"; kazoo documentation, "Listening for Connection Events";
 * Curator Tech Note 10.
 */

import { and, assign, emit, not, setup } from 'xstate';
import { recording, types, type Post } from '../plan.ts';
import { postWrite, type Write } from './resource.ts';

export interface LockHolderInput {
  name: string;
  resource: string;
  workMs: number;
  /** How many times it works and writes per acquisition; 1 by default. */
  writes?: number;
  /** How many times it acquires the lock; 1 by default. */
  rounds?: number;
  stopsOn: 'nothing' | 'loss' | 'doubt';
  /** Releases the lock after this long, done or not. No limit if absent. */
  holdWithinMs?: number;
  /** Whether it releases the lock when asked to. */
  yields?: boolean;
  /** Whether it keeps the lock when its work is done. */
  keeps?: boolean;
}

interface LockHolderContext extends LockHolderInput {
  /** The token of the lock it holds; undefined if the lock has none. */
  token: number | undefined;
  /** Writes begun so far, in this round and before. */
  written: number;
  round: number;
}

type LockHolderEvent =
  | { type: 'start' }
  | { type: 'held'; token?: number }
  | { type: 'doubted' | 'lost' | 'failed' | 'released' | 'unwelcome' }
  /** Session events from its client, for holders whose lock doesn't report them. */
  | { type: 'connected' | 'suspended' | 'expired' }
  | { type: 'written' | 'refused'; write: string }
  /** From now on its work never finishes. */
  | { type: 'hang' };

type LockHolderEffect = { type: 'acquire' | 'release' | 'close' } | Post<Write>;

export const lockHolderMachine = setup({
  types: types<LockHolderInput, LockHolderContext, LockHolderEvent, LockHolderEffect>(),
  delays: {
    work: ({ context }) => context.workMs,
    holdDeadline: ({ context }) => context.holdWithinMs ?? Infinity,
  },
  guards: {
    stopsOnDoubt: ({ context }) => context.stopsOn === 'doubt',
    stopsOnLoss: ({ context }) => context.stopsOn !== 'nothing',
    yields: ({ context }) => context.yields === true,
    keeps: ({ context }) => context.keeps === true,
    isOurs: ({ context, event }) => (event as { write: string }).write === writeId(context),
    isLastWrite: ({ context }) => context.written >= context.round * (context.writes ?? 1),
    isLastRound: ({ context }) => context.round >= (context.rounds ?? 1),
  },
  actions: {
    acquire: emit({ type: 'acquire' }),
    release: emit({ type: 'release' }),
    close: emit({ type: 'close' }),
    keepToken: assign(({ event }) => ({ token: (event as { token?: number }).token })),
    countRound: assign(({ context }) => ({
      round: context.round + 1,
      written: context.round * (context.writes ?? 1),
    })),
    countWrite: assign(({ context }) => ({ written: context.written + 1 })),
    write: emit(({ context }) => postWrite(context.resource, writeId(context), context.token)),
  },
}).createMachine({
  id: 'lockHolder',
  context: ({ input }) => ({ token: undefined, written: 0, round: 0, ...input }),
  meta: recording<LockHolderContext>({
    token: ({ token }) => token ?? null,
  }),
  initial: 'idle',
  states: {
    idle: { tags: 'idle', description: 'hasn’t started', on: { start: { target: 'waiting', actions: 'countRound' } } },
    waiting: {
      tags: 'waits',
      description: 'waits for the lock',
      entry: 'acquire',
      on: { held: { target: 'calling', actions: 'keepToken' }, failed: 'refused' },
    },
    // Named as in caller.ts: the work it does under the lock.
    calling: {
      tags: 'calls',
      description: 'works under the lock',
      initial: 'working',
      on: {
        hang: '.hanging',
        doubted: { guard: 'stopsOnDoubt', target: 'stopped' },
        suspended: { guard: 'stopsOnDoubt', target: 'stopped' },
        lost: { guard: 'stopsOnLoss', target: 'leaving' },
        expired: { guard: 'stopsOnLoss', target: 'leaving' },
        unwelcome: { guard: 'yields', target: 'leaving' },
      },
      after: { holdDeadline: 'leaving' },
      states: {
        working: { after: { work: { target: 'writing', actions: 'countWrite' } } },
        writing: {
          entry: 'write',
          on: {
            written: [
              { guard: and(['isOurs', not('isLastWrite')]), target: 'working' },
              { guard: and(['isOurs', 'keeps']), target: '#lockHolder.done' },
              { guard: 'isOurs', target: '#lockHolder.leaving' },
            ],
            // Another client has the lock by now.
            refused: { guard: 'isOurs', target: '#lockHolder.leaving' },
          },
        },
        hanging: {},
      },
    },
    stopped: {
      tags: 'doubtful',
      description: 'stops to be safe',
      on: { held: 'calling', connected: 'calling', lost: 'leaving', expired: 'leaving' },
    },
    leaving: {
      tags: 'holds',
      description: 'lets go of the lock',
      entry: 'release',
      on: {
        released: [
          { guard: 'isLastRound', target: 'done' },
          { target: 'waiting', actions: 'countRound' },
        ],
      },
    },
    done: { tags: 'done', description: 'is done', type: 'final', entry: 'close' },
    refused: { tags: ['lost', 'gives-up'], description: 'didn’t get the lock', type: 'final', entry: 'close' },
  },
});

/** Identifies a write by its writer and number: `ana#1`. */
function writeId({ name, written }: LockHolderContext): string {
  return `${name}#${written}`;
}
