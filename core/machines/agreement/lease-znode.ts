/**
 * A lease in ZooKeeper: one ephemeral znode, which lasts as long as its creator's session.
 *
 * Statechart:
 *   * in any state      ╌╌connected╌╌
 *   ● idle              ──acquire──────────────────────────────────▶ taking
 *                       ╌╌release╌╌
 *     taking            ──release──────────────────────────────────▶ releasing
 *                       ──expired──────────────────────────────────▶ .needingSession
 *     ● needingSession  ──connected, always [hasSession]───────────▶ making
 *       making          ──replied [done(make)]─────────────────────▶ held
 *                       ──replied [exists(make) | unknown(make)]───▶ looking
 *       looking         ──replied [ours(look)]─────────────────────▶ held
 *                       ──replied [done(look)]─────────────────────▶ waiting
 *                       ──replied [noNode(look)]───────────────────▶ making
 *                       ──replied [unknown(look)]──────────────────▶ looking
 *       waiting         ──notified [hasGone]───────────────────────▶ making
 *                       ──notified [hasChanged], suspended─────────▶ looking
 *     held              ──release──────────────────────────────────▶ releasing
 *                       ──suspended────────────────────────────────▶ doubtful
 *                       ──expired──────────────────────────────────▶ lost
 *     doubtful          ──release──────────────────────────────────▶ releasing
 *                       ──expired──────────────────────────────────▶ lost
 *     ● silent          ──connected────────────────────────────────▶ verifying
 *       verifying       ──replied [ours(verify)]───────────────────▶ held
 *                       ──replied [unknown(verify)], suspended─────▶ silent
 *                       ──replied [done(verify) | noNode(verify)]──▶ lost
 *     lost              ──acquire──────────────────────────────────▶ taking
 *                       ──release──────────────────────────────────▶ idle
 *     releasing         ──expired──────────────────────────────────▶ idle
 *     ● checking        ──replied [ours(verify)]───────────────────▶ leaving
 *                       ──replied [unknown(verify)]────────────────▶ checking
 *                       ──replied [done(verify) | noNode(verify)]──▶ idle
 *       leaving         ──replied [unknown(leave)]─────────────────▶ checking
 *                       ──replied [done(leave) | noNode(leave)]────▶ idle
 *
 * The session is the lease: pings renew it and the ensemble ends it. Our own clock only decides when to start doubting,
 * two thirds of the timeout after the last message from a server. The token is the znode's czxid, which grows with
 * every holder. A client that lost the reply to its create recognises its znode by the ephemeralOwner.
 *
 * Limitations: a session can hold only one lease on a path, and all waiters watch the same znode and wake together. For
 * many waiters, use lock.ts.
 *
 * Source: ZooKeeper Programmer's Guide, "ZooKeeper Sessions" and "Ephemeral Nodes"; Gray & Cheriton, Leases (1989).
 */

import { assign, emit, setup } from 'xstate';
import { submit, type Replied, type WatchNotice, type Submit } from '../session/events.ts';
import { requesting, replyGuards, outcomeOf, isNotified, statIn } from '../session/replies.ts';
import { types, when } from '../plan.ts';

interface LeaseZnodeInput {
  /** The znode. Its parent must exist. */
  path: string;
}

interface LeaseZnodeContext extends LeaseZnodeInput {
  sessionId: string;
  token: number;
}

type LeaseZnodeEvent =
  | { type: 'acquire' | 'release' }
  | { type: 'connected'; sessionId: string }
  | { type: 'suspended' | 'expired' }
  | WatchNotice
  | Replied;

type LeaseZnodeEffect = Submit<Purpose> | { type: 'held' | 'doubted' | 'lost'; token: number } | { type: 'released' };

type Purpose = 'make' | 'look' | 'verify' | 'leave';

const givenBack = { target: '#leaseZnode.idle', actions: 'announceRelease' } as const;

export const leaseZnodeMachine = setup({
  types: types<LeaseZnodeInput, LeaseZnodeContext, LeaseZnodeEvent, LeaseZnodeEffect>(),
  guards: {
    hasSession: ({ context }) => context.sessionId !== '',
    ...replyGuards<Purpose>(),
    ours: ({ context, event }, { of }: { of: Purpose }) =>
      outcomeOf(event, of) === null && statIn(event).ephemeralOwner === context.sessionId,
    hasGone: ({ context, event }) => isNotified(event, 'NodeDeleted', context.path),
    /** A watch fires once, so it must be set again to keep waiting. */
    hasChanged: ({ context, event }) => isNotified(event, 'NodeDataChanged', context.path),
  },
  actions: {
    meetSession: assign(({ event }) => ({ sessionId: (event as { sessionId: string }).sessionId })),
    make: emit(({ context: { path } }) => submit('make', { op: 'create2', path, data: '', mode: 'ephemeral' })),
    look: emit(({ context: { path } }) => submit('look', { op: 'exists', path, watch: true })),
    verify: emit(({ context: { path } }) => submit('verify', { op: 'exists', path, watch: false })),
    leave: emit(({ context: { path } }) => submit('leave', { op: 'delete', path, version: -1 })),
    noteToken: assign(({ event }) => ({ token: statIn(event).czxid })),
    announceHeld: emit(({ context }) => ({ type: 'held', token: context.token })),
    announceDoubt: emit(({ context }) => ({ type: 'doubted', token: context.token })),
    announceLoss: emit(({ context }) => ({ type: 'lost', token: context.token })),
    announceRelease: emit({ type: 'released' }),
  },
}).createMachine({
  id: 'leaseZnode',
  context: ({ input }) => ({ sessionId: '', token: 0, ...input }),
  initial: 'idle',
  on: { connected: { actions: 'meetSession' } },
  states: {
    idle: {
      tags: 'idle',
      description: 'doesn’t need the lease',
      on: { acquire: 'taking', release: { actions: 'announceRelease' } },
    },
    taking: {
      tags: 'calls',
      description: 'asks for the lease',
      initial: 'needingSession',
      on: { release: 'releasing', expired: '.needingSession' },
      states: {
        needingSession: {
          always: { guard: 'hasSession', target: 'making' },
          on: { connected: { target: 'making', actions: 'meetSession' } },
        },
        making: requesting('make', [
          { guard: when('done', 'make'), target: '#leaseZnode.held', actions: 'noteToken' },
          { guard: when('exists', 'make'), target: 'looking' },
          // The znode's owner will show whether the create succeeded.
          { guard: when('unknown', 'make'), target: 'looking' },
        ]),
        looking: requesting('look', [
          { guard: when('ours', 'look'), target: '#leaseZnode.held', actions: 'noteToken' },
          { guard: when('done', 'look'), target: 'waiting' },
          { guard: when('noNode', 'look'), target: 'making' },
          { guard: when('unknown', 'look'), target: 'looking', reenter: true },
        ]),
        waiting: {
          tags: 'waits',
          description: 'waits for the lease',
          on: {
            notified: [
              { guard: 'hasGone', target: 'making' },
              { guard: 'hasChanged', target: 'looking' },
            ],
            suspended: 'looking',
          },
        },
      },
    },
    held: {
      tags: 'holds',
      description: 'believes it holds the lease',
      entry: 'announceHeld',
      on: { release: 'releasing', suspended: 'doubtful', expired: 'lost' },
    },
    doubtful: {
      tags: 'doubtful',
      description: 'may have lost the lease',
      entry: 'announceDoubt',
      initial: 'silent',
      on: { release: 'releasing', expired: 'lost' },
      states: {
        silent: { on: { connected: { target: 'verifying', actions: 'meetSession' } } },
        verifying: {
          entry: 'verify',
          on: {
            replied: [
              { guard: when('ours', 'verify'), target: '#leaseZnode.held' },
              { guard: when('unknown', 'verify'), target: 'silent' },
              { guard: when('done', 'verify'), target: '#leaseZnode.lost' },
              { guard: when('noNode', 'verify'), target: '#leaseZnode.lost' },
            ],
            suspended: 'silent',
          },
        },
      },
    },
    lost: {
      tags: 'lost',
      description: 'has lost the lease',
      entry: 'announceLoss',
      on: { acquire: 'taking', release: { target: 'idle', actions: 'announceRelease' } },
    },
    releasing: {
      tags: 'calls',
      description: 'gives the lease back',
      initial: 'checking',
      on: { expired: { target: 'idle', actions: 'announceRelease' } },
      states: {
        // Delete only our own znode: it may already be gone, and another client's may be there.
        checking: requesting('verify', [
          { guard: when('ours', 'verify'), target: 'leaving' },
          { guard: when('unknown', 'verify'), target: 'checking', reenter: true },
          { guard: when('done', 'verify'), ...givenBack },
          { guard: when('noNode', 'verify'), ...givenBack },
        ]),
        leaving: requesting('leave', [
          { guard: when('unknown', 'leave'), target: 'checking' },
          { guard: when('done', 'leave'), ...givenBack },
          { guard: when('noNode', 'leave'), ...givenBack },
        ]),
      },
    },
  },
});
