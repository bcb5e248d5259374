/**
 * A typical home-made lock: a line of znodes, with the common mistakes.
 *
 * Statechart:
 *   ● idle            ──acquire────────────────────────────────────────▶ joining
 *     joining         ──expired, replied───────────────────────────────▶ failed
 *     ● entering      ──replied [done(enter)]──────────────────────────▶ queued
 *                     ──replied [noNode(enter)]────────────────────────▶ makingParent
 *       makingParent  ──replied [answered(make-parent)]────────────────▶ entering
 *     queued          ──cancel─────────────────────────────────────────▶ withdrawing
 *                     ──expired, replied───────────────────────────────▶ failed
 *     ● looking       ──replied [isFirst]──────────────────────────────▶ held
 *                     ──replied [isBehind & polls]─────────────────────▶ waiting
 *                     ──replied [isBehind]─────────────────────────────▶ watching
 *       watching      ──replied [done(watch)]──────────────────────────▶ waiting
 *                     ──replied [noNode(watch)]────────────────────────▶ looking
 *       waiting       ──notified [watchedGone & assumesTurn]───────────▶ held
 *                     ──notified [watchedChanged], after pollInterval──▶ looking
 *     held            ──release────────────────────────────────────────▶ releasing
 *     releasing       ──replied [answered(leave)]──────────────────────▶ idle
 *     withdrawing     ──replied [answered(leave)]──────────────────────▶ failed
 *     failed          ──acquire────────────────────────────────────────▶ joining
 *
 * By default, every waiter watches the holder's znode. When it is deleted they all wake up, and all but one find that
 * it isn't their turn: the herd effect. Watching the predecessor avoids that. A lock that `assumesTurn` doesn't list
 * again, so it mistakes a waiter that leaves for a holder that is done. With `pollMs` it polls instead of watching.
 * lock.ts makes none of these mistakes.
 *
 * Any error ends the attempt. The znode it may leave behind goes with the session.
 *
 * Source: ZooKeeper recipes, "Locks", on what to avoid; Netflix/curator issue 167, "About herd effect"; zk-ruby issue 44.
 */

import { and, assign, emit, setup } from 'xstate';
import type { ErrorName } from '../../zk/errors.ts';
import { joinPath, baseName } from '../../zk/paths.ts';
import { submit, type Replied, type WatchNotice, type Submit } from '../session/events.ts';
import { requesting, replyGuards, outcomeOf, isNotified, childrenIn, createEmpty } from '../session/replies.ts';
import { recording, types, when } from '../plan.ts';
import { aheadOf } from './line.ts';

export interface HomemadeLockInput {
  /** The parent znode. Created if missing. */
  path: string;
  /** Part of the znode's name. */
  contender: string;
  /** The polling interval. If absent, a watch says when to look again. */
  pollMs?: number;
  /** Whose znode a waiter watches; the holder's by default. */
  watches?: 'holder' | 'predecessor';
  /** Whether it takes the lock as soon as the watched znode is gone, without looking at the line again. */
  assumesTurn?: boolean;
}

interface HomemadeLockContext extends HomemadeLockInput {
  own: string;
  watched: string;
}

type HomemadeLockEvent = { type: 'acquire' | 'release' | 'cancel' | 'expired' } | WatchNotice | Replied;

type HomemadeLockEffect =
  | Submit<Purpose>
  | { type: 'held'; path: string }
  | { type: 'released' }
  | { type: 'failed'; why: 'expired' | 'cancelled' | ErrorName };

type Purpose = 'enter' | 'make-parent' | 'list' | 'watch' | 'leave';

export const homemadeLockMachine = setup({
  types: types<HomemadeLockInput, HomemadeLockContext, HomemadeLockEvent, HomemadeLockEffect>(),
  delays: { pollInterval: ({ context }) => context.pollMs ?? Infinity },
  guards: {
    polls: ({ context }) => context.pollMs !== undefined,
    ...replyGuards<Purpose>(),
    isFirst: ({ context, event }) => aheadIn(context, event)?.length === 0,
    isBehind: ({ context, event }) => aheadIn(context, event) !== undefined,
    /** Deleted or written to: a watch fires once, whatever the cause. */
    watchedChanged: ({ context, event }) => event.type === 'notified' && event.path === context.watched,
    watchedGone: ({ context, event }) => isNotified(event, 'NodeDeleted', context.watched),
    assumesTurn: ({ context }) => context.assumesTurn === true,
  },
  actions: {
    enter: emit(({ context: { path, contender } }) =>
      submit('enter', createEmpty(joinPath(path, `${contender}-lock-`), 'ephemeralSequential')),
    ),
    makeParent: emit(({ context: { path } }) => submit('make-parent', createEmpty(path, 'persistent'))),
    takePlace: assign(({ event }) => ({ own: (event as { body: { path: string } }).body.path })),
    list: emit(({ context: { path } }) => submit('list', { op: 'getChildren', path, watch: false })),
    noteWatched: assign(({ context, event }) => ({
      watched: joinPath(context.path, aheadIn(context, event)!.at(context.watches === 'predecessor' ? -1 : 0)!),
    })),
    watch: emit(({ context: { watched } }) => submit('watch', { op: 'getData', path: watched, watch: true })),
    leave: emit(({ context: { own } }) => submit('leave', { op: 'delete', path: own, version: -1 })),
    announceHeld: emit(({ context }) => ({ type: 'held', path: context.own })),
    announceRelease: emit({ type: 'released' }),
    announceExpired: emit({ type: 'failed', why: 'expired' }),
    announceCancelled: emit({ type: 'failed', why: 'cancelled' }),
    /** A listing without our znode means that another client has deleted it. */
    announceError: emit(({ event }) => ({ type: 'failed', why: (event as Replied).error ?? 'NoNode' })),
  },
}).createMachine({
  id: 'homemadeLock',
  context: ({ input }) => ({ own: '', watched: '', ...input }),
  meta: recording<HomemadeLockContext>({
    own: ({ own }) => own || null,
    watched: ({ watched }) => watched || null,
  }),
  initial: 'idle',
  states: {
    idle: { tags: 'idle', description: 'doesn’t need the lock', on: { acquire: 'joining' } },
    joining: {
      tags: 'calls',
      description: 'asks for the lock',
      initial: 'entering',
      on: {
        expired: { target: 'failed', actions: 'announceExpired' },
        replied: { target: 'failed', actions: 'announceError' },
      },
      states: {
        entering: requesting('enter', [
          { guard: when('done', 'enter'), target: '#homemadeLock.queued', actions: 'takePlace' },
          { guard: when('noNode', 'enter'), target: 'makingParent' },
        ]),
        // Another client may have created it meanwhile.
        makingParent: requesting('makeParent', [{ guard: when('answered', 'make-parent'), target: 'entering' }]),
      },
    },
    queued: {
      tags: 'waits',
      description: 'waits for the lock',
      initial: 'looking',
      on: {
        cancel: 'withdrawing',
        expired: { target: 'failed', actions: 'announceExpired' },
        replied: { target: 'failed', actions: 'announceError' },
      },
      states: {
        looking: requesting('list', [
          { guard: 'isFirst', target: '#homemadeLock.held' },
          { guard: and(['isBehind', 'polls']), target: 'waiting' },
          { guard: 'isBehind', target: 'watching', actions: 'noteWatched' },
        ]),
        watching: requesting('watch', [
          { guard: when('done', 'watch'), target: 'waiting' },
          { guard: when('noNode', 'watch'), target: 'looking' },
        ]),
        waiting: {
          on: {
            notified: [
              { guard: and(['watchedGone', 'assumesTurn']), target: '#homemadeLock.held' },
              { guard: 'watchedChanged', target: 'looking' },
            ],
          },
          after: { pollInterval: 'looking' },
        },
      },
    },
    held: { tags: 'holds', description: 'holds the lock', entry: 'announceHeld', on: { release: 'releasing' } },
    releasing: {
      tags: 'calls',
      description: 'gives the lock back',
      entry: 'leave',
      on: { replied: { guard: when('answered', 'leave'), target: 'idle', actions: 'announceRelease' } },
    },
    withdrawing: {
      tags: 'calls',
      description: 'leaves the line',
      entry: 'leave',
      on: { replied: { guard: when('answered', 'leave'), target: 'failed', actions: 'announceCancelled' } },
    },
    failed: { tags: ['lost', 'gives-up'], description: 'didn’t get the lock', on: { acquire: 'joining' } },
  },
});

/** @returns who is ahead of us in a listing; undefined for any other reply, or if we aren't listed. */
function aheadIn({ own }: HomemadeLockContext, event: HomemadeLockEvent): string[] | undefined {
  if (outcomeOf(event, 'list') !== null) return undefined;
  return aheadOf([...childrenIn(event)], baseName(own));
}
