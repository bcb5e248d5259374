/**
 * The simplest lock: whoever creates the znode holds it.
 *
 * Statechart:
 *   ● idle        ──acquire───────────────────────────▶ trying
 *     trying      ──expired, replied──────────────────▶ failed
 *     ● creating  ──replied [done(create)]────────────▶ held
 *                 ──replied [exists(create) & polls]──▶ waiting
 *                 ──replied [exists(create)]──────────▶ watching
 *       watching  ──replied [done(watch)]─────────────▶ waiting
 *                 ──replied [noNode(watch)]───────────▶ creating
 *       waiting   ──notified, after pollInterval──────▶ creating
 *     held        ──release───────────────────────────▶ releasing
 *     releasing   ──replied [answered(leave)]─────────▶ idle
 *     failed      ──acquire───────────────────────────▶ trying
 *
 * A persistent znode outlives a holder that dies, and then nobody gets the lock again. Waiters poll, or they all watch
 * the one znode and all wake up. homemade-lock.ts has them wait in line instead. An unexpected error ends the attempt.
 *
 * Source: Hunt et al., "ZooKeeper: Wait-free coordination for Internet-scale systems" (2010), section 2.4, "Simple Locks".
 */

import { and, emit, setup } from 'xstate';
import { types, when } from '../plan.ts';
import { submit, type Replied, type Submit, type WatchNotice } from '../session/events.ts';
import { createEmpty, replyGuards, requesting } from '../session/replies.ts';

export interface SingleZnodeLockInput {
  /** A path whose parent exists. */
  znode: string;
  mode: 'persistent' | 'ephemeral';
  /** The polling interval. If absent, a watch says when to try again. */
  pollMs?: number;
}

type SingleZnodeLockEvent = { type: 'acquire' | 'release' | 'expired' } | WatchNotice | Replied;
type SingleZnodeLockEffect = Submit<Purpose> | { type: 'held' | 'released' | 'failed' };
type Purpose = 'create' | 'watch' | 'leave';

export const singleZnodeLockMachine = setup({
  types: types<SingleZnodeLockInput, SingleZnodeLockInput, SingleZnodeLockEvent, SingleZnodeLockEffect>(),
  delays: { pollInterval: ({ context }) => context.pollMs ?? Infinity },
  guards: { polls: ({ context }) => context.pollMs !== undefined, ...replyGuards<Purpose>() },
  actions: {
    create: emit(({ context: { znode, mode } }) => submit('create', createEmpty(znode, mode))),
    watch: emit(({ context: { znode } }) => submit('watch', { op: 'exists', path: znode, watch: true })),
    leave: emit(({ context: { znode } }) => submit('leave', { op: 'delete', path: znode, version: -1 })),
    announceHeld: emit({ type: 'held' }),
    announceRelease: emit({ type: 'released' }),
    announceFailure: emit({ type: 'failed' }),
  },
}).createMachine({
  id: 'singleZnodeLock',
  context: ({ input }) => input,
  initial: 'idle',
  states: {
    idle: { tags: 'idle', description: 'doesn’t need the lock', on: { acquire: 'trying' } },
    trying: {
      tags: 'waits',
      description: 'waits for the lock',
      initial: 'creating',
      on: { expired: 'failed', replied: 'failed' },
      states: {
        creating: requesting('create', [
          { guard: when('done', 'create'), target: '#singleZnodeLock.held' },
          { guard: and([when('exists', 'create'), 'polls']), target: 'waiting' },
          { guard: when('exists', 'create'), target: 'watching' },
        ]),
        watching: requesting('watch', [
          { guard: when('done', 'watch'), target: 'waiting' },
          { guard: when('noNode', 'watch'), target: 'creating' },
        ]),
        waiting: { on: { notified: 'creating' }, after: { pollInterval: 'creating' } },
      },
    },
    held: { tags: 'holds', description: 'holds the lock', entry: 'announceHeld', on: { release: 'releasing' } },
    releasing: {
      tags: 'calls',
      description: 'gives the lock back',
      ...requesting('leave', [{ guard: when('answered', 'leave'), target: 'idle', actions: 'announceRelease' }]),
    },
    failed: {
      tags: ['lost', 'gives-up'],
      description: 'didn’t get the lock',
      entry: 'announceFailure',
      on: { acquire: 'trying' },
    },
  },
});
