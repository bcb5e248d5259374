/**
 * Leader election: the holder of the lock leads, and its epoch is the lock's fencing token.
 *
 * Statechart:
 *   ● idle         ──start────────────────────────────────────────────────────────────▶ standing
 *     standing     ──held─────────────────────────────────────────────────────────────▶ leading
 *                  ──failed───────────────────────────────────────────────────────────▶ idle
 *                  ──cancel───────────────────────────────────────────────────────────▶ withdrawing
 *     withdrawing  ──failed───────────────────────────────────────────────────────────▶ idle
 *                  ──held─────────────────────────────────────────────────────────────▶ leaving
 *     leading      ──doubted [pauses]─────────────────────────────────────────────────▶ doubtful
 *                  ──doubted [resigns], resign, cancel [isInterruptible], after term──▶ leaving
 *                  ──lost─────────────────────────────────────────────────────────────▶ standing
 *     doubtful     ──held─────────────────────────────────────────────────────────────▶ leading
 *                  ──lost─────────────────────────────────────────────────────────────▶ standing
 *                  ──resign, cancel───────────────────────────────────────────────────▶ leaving
 *     leaving      ──released [requeues]──────────────────────────────────────────────▶ standing
 *                  ──released [else]──────────────────────────────────────────────────▶ idle
 *                  ╌╌cancel╌╌
 *
 * A latch leads until it is told to resign, and an election for as long as a function runs. The variants differ when
 * the lock is in doubt. One pauses, and resumes in the same epoch if its znode still exists. One resigns and rejoins at
 * the end of the line. One carries on, possibly alongside the next leader. Every request of a leader carries its epoch,
 * so that recipients can reject an older one.
 *
 * Source: ZooKeeper recipes, "Leader Election"; Curator `LeaderLatch`, `LeaderSelector` with
 * `LeaderSelectorListenerAdapter` (5); `kazoo.recipe.election.Election` of kazoo 2.8.0, which is a lock around a function;
 * kazoo issue #62.
 */

import { assign, emit, setup } from 'xstate';
import { types } from '../plan.ts';

export interface ElectionRules {
  whenInDoubt: 'pauses' | 'resigns' | 'goesOn';
  /** Whether a leader stops when it is cancelled. */
  interruptible: boolean;
  requeues: boolean;
}

/** Curator's `LeaderLatch`. It recognizes its znode by the session in the name. */
export const latch: ElectionRules = { whenInDoubt: 'pauses', interruptible: true, requeues: false };

/** Curator's `LeaderSelector`, whose listener throws on a change of state, and which has been told to requeue. */
export const selector: ElectionRules = { whenInDoubt: 'resigns', interruptible: true, requeues: true };

/** kazoo's `Election`, as written: nothing stops the function. For a lock that reports no loss. */
export const lockAroundFunction: ElectionRules = { whenInDoubt: 'goesOn', interruptible: false, requeues: false };

export interface ElectionInput extends ElectionRules {
  /** The length of a term. If absent, it leads until it resigns. */
  termMs?: number;
}

interface ElectionContext extends ElectionInput {
  /** Undefined if the lock has no fencing token. */
  epoch: number | undefined;
}

type ElectionEvent =
  | { type: 'start' }
  | { type: 'held'; token?: number }
  | { type: 'doubted' | 'lost' | 'failed' | 'released' }
  /** It has led for long enough. */
  | { type: 'resign' }
  /** It does not want to lead any more. */
  | { type: 'cancel' };

export type ElectionEffect = { type: 'acquire' | 'release' | 'cancel' } | { type: 'lead' | 'stepDown'; epoch?: number };

export const electionMachine = setup({
  types: types<ElectionInput, ElectionContext, ElectionEvent, ElectionEffect>(),
  delays: { term: ({ context }) => context.termMs ?? Infinity },
  guards: {
    pauses: ({ context }) => context.whenInDoubt === 'pauses',
    resigns: ({ context }) => context.whenInDoubt === 'resigns',
    isInterruptible: ({ context }) => context.interruptible,
    requeues: ({ context }) => context.requeues,
  },
  actions: {
    acquire: emit({ type: 'acquire' }),
    release: emit({ type: 'release' }),
    cancel: emit({ type: 'cancel' }),
    keepEpoch: assign(({ event }) => ({ epoch: (event as { token?: number }).token })),
    lead: emit(({ context: { epoch } }) => ({ type: 'lead', ...(epoch !== undefined && { epoch }) })),
    stepDown: emit(({ context: { epoch } }) => ({ type: 'stepDown', ...(epoch !== undefined && { epoch }) })),
    retire: assign({ requeues: false }),
  },
}).createMachine({
  id: 'election',
  context: ({ input }) => ({ epoch: undefined, ...input }),
  initial: 'idle',
  states: {
    idle: { tags: 'idle', description: 'isn’t a candidate', on: { start: 'standing' } },
    standing: {
      tags: 'waits',
      description: 'waits to be elected',
      entry: 'acquire',
      on: {
        held: { target: 'leading', actions: 'keepEpoch' },
        failed: 'idle',
        cancel: { target: 'withdrawing', actions: 'cancel' },
      },
    },
    // If it is elected just as it withdraws, it has to release the lock.
    withdrawing: {
      tags: 'calls',
      description: 'withdraws',
      on: { failed: 'idle', held: { target: 'leaving', actions: 'retire' } },
    },
    leading: {
      tags: 'holds',
      description: 'leads',
      entry: 'lead',
      exit: 'stepDown',
      on: {
        doubted: [
          { guard: 'pauses', target: 'doubtful' },
          { guard: 'resigns', target: 'leaving' },
        ],
        lost: 'standing',
        resign: 'leaving',
        cancel: { guard: 'isInterruptible', target: 'leaving', actions: 'retire' },
      },
      after: { term: 'leaving' },
    },
    doubtful: {
      tags: 'doubtful',
      description: 'may no longer lead',
      on: {
        held: 'leading',
        lost: 'standing',
        resign: 'leaving',
        cancel: { target: 'leaving', actions: 'retire' },
      },
    },
    leaving: {
      tags: 'calls',
      description: 'steps down',
      entry: 'release',
      on: {
        released: [{ guard: 'requeues', target: 'standing' }, { target: 'idle' }],
        cancel: { actions: 'retire' },
      },
    },
  },
});
