/**
 * A semaphore of leases, as in kazoo and Curator: clients queue for a lock, and its holder waits for a free lease.
 *
 * Statechart:
 *   ● idle            ──acquire──────────────────────────▶ queued
 *     queued          ──held─────────────────────────────▶ choosing
 *                     ──failed───────────────────────────▶ failed
 *     choosing        ──doubted, lost────────────────────▶ undoing
 *     ● counting      ──replied [isFree]─────────────────▶ leasing
 *                     ──replied [done(count)]────────────▶ waiting
 *                     ──replied [noNode(count)]──────────▶ makingParent
 *       makingParent  ──replied [answered(make-parent)]──▶ counting
 *       waiting       ──notified [changed]───────────────▶ counting
 *       leasing       ──replied [done(lease)]────────────▶ held
 *                     ──replied [answered(lease)]────────▶ undoing
 *     undoing         ──replied [unknown(return)]────────▶ undoing
 *                     ──replied [answered(return)]───────▶ failed
 *     held            ──release──────────────────────────▶ returning
 *                     ──suspended────────────────────────▶ doubtful
 *                     ──expired, closed──────────────────▶ lost
 *     doubtful        ──release──────────────────────────▶ returning
 *                     ──expired, closed──────────────────▶ lost
 *     ● silent        ──connected────────────────────────▶ verifying
 *       verifying     ──replied [done(verify)]───────────▶ held
 *                     ──replied [unknown(verify)]────────▶ silent
 *                     ──replied [answered(verify)]───────▶ lost
 *     returning       ──replied [unknown(return)]────────▶ returning
 *                     ──replied [answered(return)]───────▶ idle
 *     lost            ──acquire──────────────────────────▶ queued
 *                     ──release──────────────────────────▶ idle
 *     failed          ──acquire──────────────────────────▶ queued
 *
 * The queue is a lock (lock.ts), held only until the lease exists, so no other client can create one between the count
 * and the create. A lease is an ephemeral child of `path`, and only the lock's holder watches them. If the lock is in
 * doubt before the lease is confirmed, the lease is deleted, whether or not it was created. This costs two znodes per
 * acquisition, where the semaphore in lock.ts needs one, but it is compatible with kazoo's.
 *
 * Source: `kazoo.recipe.lock.Semaphore` of kazoo 2.8.0; Curator `InterProcessSemaphoreV2`.
 */

import { assign, emit, setup } from 'xstate';
import { joinPath } from '../../zk/paths.ts';
import { submit, type Replied, type WatchNotice, type Submit } from '../session/events.ts';
import { requesting, replyGuards, outcomeOf, childrenIn, statIn, createEmpty } from '../session/replies.ts';
import { types, when } from '../plan.ts';

export interface SemaphoreInput {
  /** The parent of the leases; created if missing. */
  path: string;
  /** The name of its lease, unique among all contenders. */
  lease: string;
  permits: number;
}

interface SemaphoreContext extends SemaphoreInput {
  /** The czxid of the lease. */
  token: number;
}

type SemaphoreEvent =
  | { type: 'acquire' | 'release' }
  /** Events from the lock that keeps the line, and session events such as `connected`. */
  | { type: 'held' | 'failed' | 'doubted' | 'lost' | 'released' }
  | { type: 'connected' | 'suspended' | 'expired' | 'closed' }
  | WatchNotice
  | Replied;

type SemaphoreEffect =
  | Submit
  /** For the lock that keeps the line. */
  | { type: 'acquire' | 'release' }
  /** To the caller. */
  | { type: 'held'; token: number; path: string }
  | { type: 'doubted' | 'lost'; token: number }
  | { type: 'released' | 'failed' };

type Purpose = 'make-parent' | 'count' | 'lease' | 'verify' | 'return';

/** @returns the path of the lock that keeps the line for the leases at `path`. Source: `Semaphore.lock_path` of kazoo. */
export function queueLockPath(path: string): string {
  return `${path}-__lock__`;
}

export const semaphoreMachine = setup({
  types: types<SemaphoreInput, SemaphoreContext, SemaphoreEvent, SemaphoreEffect>(),
  guards: {
    ...replyGuards<Purpose>(idOf),
    /** A lost connection is no answer. */
    answered: ({ event }, { of }: { of: Purpose }) =>
      event.type === 'replied' && event.id === idOf(of) && event.error !== 'ConnectionLoss',
    isFree: ({ context, event }) =>
      outcomeOf(event, idOf('count')) === null && childrenIn(event).length < context.permits,
    changed: ({ context, event }) => event.type === 'notified' && event.path === context.path,
  },
  actions: {
    acquireLine: emit({ type: 'acquire' }),
    releaseLine: emit({ type: 'release' }),
    makeParent: emit(({ context: { path } }) => submit(idOf('make-parent'), createEmpty(path, 'persistent'))),
    count: emit(({ context: { path } }) => submit(idOf('count'), { op: 'getChildren', path, watch: true })),
    lease: emit(({ context }) =>
      submit(idOf('lease'), { op: 'create2', path: leaseOf(context), data: '', mode: 'ephemeral' }),
    ),
    verify: emit(({ context }) => submit(idOf('verify'), { op: 'exists', path: leaseOf(context), watch: false })),
    return: emit(({ context }) => submit(idOf('return'), { op: 'delete', path: leaseOf(context), version: -1 })),
    keepToken: assign(({ event }) => ({ token: statIn(event).czxid })),
    announceHeld: emit(({ context }) => ({ type: 'held', token: context.token, path: leaseOf(context) })),
    announceDoubt: emit(({ context }) => ({ type: 'doubted', token: context.token })),
    announceLoss: emit(({ context }) => ({ type: 'lost', token: context.token })),
    announceRelease: emit({ type: 'released' }),
    announceFailure: emit({ type: 'failed' }),
  },
}).createMachine({
  id: 'semaphore',
  context: ({ input }) => ({ token: 0, ...input }),
  initial: 'idle',
  states: {
    idle: { tags: 'idle', description: 'doesn’t need a permit', on: { acquire: 'queued' } },
    queued: {
      tags: 'waits',
      description: 'waits in line',
      entry: 'acquireLine',
      on: { held: 'choosing', failed: 'failed' },
    },
    choosing: {
      tags: 'calls',
      description: 'looks for a free permit',
      initial: 'counting',
      on: { doubted: 'undoing', lost: 'undoing' },
      states: {
        counting: requesting('count', [
          { guard: 'isFree', target: 'leasing' },
          { guard: when('done', 'count'), target: 'waiting' },
          { guard: when('noNode', 'count'), target: 'makingParent' },
        ]),
        makingParent: requesting('makeParent', [{ guard: when('answered', 'make-parent'), target: 'counting' }]),
        waiting: { on: { notified: { guard: 'changed', target: 'counting' } } },
        leasing: requesting('lease', [
          { guard: when('done', 'lease'), target: '#semaphore.held', actions: 'keepToken' },
          { guard: when('answered', 'lease'), target: '#semaphore.undoing' },
        ]),
      },
    },
    // Retries until answered: a lease created without our knowledge would count for as long as the session lives.
    undoing: {
      tags: 'calls',
      description: 'leaves the line',
      ...requesting('return', [
        { guard: when('unknown', 'return'), target: 'undoing', reenter: true },
        { guard: when('answered', 'return'), target: 'failed', actions: 'releaseLine' },
      ]),
    },
    held: {
      tags: 'holds',
      description: 'holds a permit',
      entry: ['announceHeld', 'releaseLine'],
      on: { release: 'returning', suspended: 'doubtful', expired: 'lost', closed: 'lost' },
    },
    doubtful: {
      tags: 'doubtful',
      description: 'may have lost its permit',
      initial: 'silent',
      entry: 'announceDoubt',
      on: { release: 'returning', expired: 'lost', closed: 'lost' },
      states: {
        silent: { on: { connected: 'verifying' } },
        verifying: requesting('verify', [
          { guard: when('done', 'verify'), target: '#semaphore.held' },
          { guard: when('unknown', 'verify'), target: 'silent' },
          { guard: when('answered', 'verify'), target: '#semaphore.lost' },
        ]),
      },
    },
    returning: {
      tags: 'calls',
      description: 'gives its permit back',
      ...requesting('return', [
        { guard: when('unknown', 'return'), target: 'returning', reenter: true },
        { guard: when('answered', 'return'), target: 'idle', actions: 'announceRelease' },
      ]),
    },
    lost: {
      tags: 'lost',
      description: 'has lost its permit',
      entry: 'announceLoss',
      on: { acquire: 'queued', release: { target: 'idle', actions: 'announceRelease' } },
    },
    failed: {
      tags: ['lost', 'gives-up'],
      description: 'didn’t get a permit',
      entry: 'announceFailure',
      on: { acquire: 'queued' },
    },
  },
});

function idOf(purpose: Purpose): string {
  return `lease/${purpose}`;
}

function leaseOf({ path, lease }: SemaphoreInput): string {
  return joinPath(path, lease);
}
