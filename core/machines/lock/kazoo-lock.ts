/**
 * kazoo's lock, as it is written: what "with Lock(zk, path)" does.
 *
 * Statechart:
 *   ● idle          ──acquire────────────────────────────────────────────────────────────▶ trying
 *     trying        ──replied [isRetried]────────────────────────────────────────────────▶ backingOff
 *                   ──replied [isOver]───────────────────────────────────────────────────▶ cleaning
 *                   ╌╌cancel╌╌
 *     ● deciding    ──always [hasTried]──────────────────────────────────────────────────▶ finding
 *                   ──always [isAssured]─────────────────────────────────────────────────▶ creating
 *                   ──always [else]──────────────────────────────────────────────────────▶ ensuring
 *       ensuring    ──replied [done(ensure)]─────────────────────────────────────────────▶ deciding
 *                   ──replied [noNode(ensure)]───────────────────────────────────────────▶ makingPath
 *       makingPath  ──replied [done(make-path) | exists(make-path)]──────────────────────▶ deciding
 *       finding     ──replied [finds]────────────────────────────────────────────────────▶ looking
 *                   ──replied [done(find)]───────────────────────────────────────────────▶ creating
 *       creating    ──replied [done(create)]─────────────────────────────────────────────▶ looking
 *       looking     ──always [isCancelled]───────────────────────────────────────────────▶ cleaning
 *                   ──always [else]──────────────────────────────────────────────────────▶ listing
 *       listing     ──replied [isMissing]────────────────────────────────────────────────▶ backingOff
 *                   ──replied [isFirst]──────────────────────────────────────────────────▶ held
 *                   ──replied [done(list)]───────────────────────────────────────────────▶ watching
 *       watching    ──replied [done(watch)]──────────────────────────────────────────────▶ waiting
 *                   ──replied [noNode(watch)]────────────────────────────────────────────▶ looking
 *       waiting     ──notified [isOfPredecessor], suspended, connected, expired, cancel──▶ looking
 *                   ──after wakeTimeout──────────────────────────────────────────────────▶ cleaning
 *     backingOff    ╌╌cancel╌╌
 *     ● drawing     ──drawn [isTooLate]──────────────────────────────────────────────────▶ cleaning
 *                   ──drawn [else]───────────────────────────────────────────────────────▶ sleeping
 *       sleeping    ──after retrySleep───────────────────────────────────────────────────▶ trying
 *     cleaning
 *     ● deciding    ──always [knowsNode]─────────────────────────────────────────────────▶ deleting
 *                   ──always [else]──────────────────────────────────────────────────────▶ finding
 *       finding     ──replied [finds]────────────────────────────────────────────────────▶ deleting
 *                   ──replied [answered(find)]───────────────────────────────────────────▶ over
 *       deleting    ──replied [answered(delete)]─────────────────────────────────────────▶ over
 *       over        ──always─────────────────────────────────────────────────────────────▶ idle
 *     held          ──release────────────────────────────────────────────────────────────▶ releasing
 *     releasing
 *     ● deleting    ──replied [isRetried]────────────────────────────────────────────────▶ drawing
 *                   ──replied [answered(delete)]─────────────────────────────────────────▶ idle
 *       drawing     ──drawn──────────────────────────────────────────────────────────────▶ sleeping
 *       sleeping    ──after retrySleep───────────────────────────────────────────────────▶ deleting
 *
 * Its weaknesses:
 *
 * - *held* is `is_acquired`. Only `release` clears it: neither a suspended session, an expired one nor a new one does.
 * - No fencing token is given.
 * - The timeout of `acquire` restarts with every wake-up, and doesn't cover a request in flight. Between attempts, the
 *   retry checks its own deadline.
 * - A client that gives up tries once to delete its znode. If that is lost, the znode blocks everyone behind it for as
 *   long as the session lives.
 * - The name's prefix belongs to the lock object, not to the session, so it may adopt a znode of an expiring session.
 * - Acquiring a lock that it already holds blocks forever.
 *
 * Source: `kazoo.recipe.lock.Lock` and `kazoo.retry.KazooRetry` of kazoo 2.8.0 (acquire, _inner_acquire, _find_node,
 * _best_effort_cleanup, release); used by "When LLM Failures Weren't About Load, But Timing". `ensure_path` makes the last
 * part of the path only.
 */

import { assign, emit, setup } from 'xstate';
import type { ErrorName } from '../../zk/errors.ts';
import { joinPath } from '../../zk/paths.ts';
import { submit, type Replied, type WatchNotice, type Submit } from '../session/events.ts';
import { requesting, replyGuards, outcomeOf, childrenIn, createEmpty } from '../session/replies.ts';
import { recording, types, when, nowOf } from '../plan.ts';
import { aheadOf } from './line.ts';

interface KazooLockInput {
  /** The parent znode. Its own parent must exist. */
  path: string;
  /** 32 hexadecimal digits, drawn once for each lock object. */
  guid: string;
  /** `acquire(timeout=…)`; no limit if absent. Requires a clocked actor. */
  acquireTimeoutMs?: number;
}

interface KazooLockContext extends KazooLockInput {
  /** `assured_path` and `create_tried`. */
  assured: boolean;
  tried: boolean;
  cancelled: boolean;
  /** `node`: the last one it knows to be its own; empty before that. */
  node: string;
  predecessor: string;
  ahead: number;
  /** `KazooRetry`: the next delay before and after jitter, and its deadline, or null for none. */
  delayMs: number;
  sleepMs: number;
  stopAtMs: number | null;
  why: WhyFailed;
}

type KazooLockEvent =
  | { type: 'acquire'; nowMs?: number }
  | { type: 'release' | 'cancel' | 'connected' | 'suspended' | 'expired' | 'closed' }
  | WatchNotice
  | { type: 'drawn'; draw: number; nowMs?: number }
  | Replied;

type KazooLockEffect =
  | Submit<Purpose>
  | { type: 'draw' }
  | { type: 'queued'; ahead: number }
  /** Without a token: the lock gives none. */
  | { type: 'held'; path: string }
  | { type: 'released' }
  | { type: 'failed'; why: WhyFailed };

/** `LockTimeout` or a false answer; `CancelledError`; another error of the ensemble's. */
type WhyFailed = 'deadline' | 'cancelled' | ErrorName;

type Purpose = 'ensure' | 'make-path' | 'find' | 'create' | 'list' | 'watch' | 'delete';

/** Source: `KazooRetry.__init__` of kazoo 2.8.0. */
const firstDelayMs = 100;
const backoff = 2;
const mostDelayMs = 60_000;
const jitter = 0.4;

const freshRetry = { delayMs: firstDelayMs, stopAtMs: null };

export const kazooLockMachine = setup({
  types: types<KazooLockInput, KazooLockContext, KazooLockEvent, KazooLockEffect>(),
  delays: {
    wakeTimeout: ({ context }) => context.acquireTimeoutMs ?? Infinity,
    retrySleep: ({ context }) => context.sleepMs,
  },
  guards: {
    ...replyGuards<Purpose>(),
    /** `RETRY_EXCEPTIONS` and `EXPIRED_EXCEPTIONS`. */
    isRetried: ({ event }) =>
      event.type === 'replied' && (event.error === 'ConnectionLoss' || event.error === 'SessionExpired'),
    isOver: ({ event }) => event.type === 'replied' && event.error !== null,
    isAssured: ({ context }) => context.assured,
    hasTried: ({ context }) => context.assured && context.tried,
    isCancelled: ({ context }) => context.cancelled,
    knowsNode: ({ context }) => context.node !== '',
    finds: ({ context, event }) => outcomeOf(event, 'find') === null && ownAmong(context, event) !== undefined,
    isMissing: ({ context, event }) => outcomeOf(event, 'list') === null && aheadIn(context, event) === undefined,
    isFirst: ({ context, event }) => outcomeOf(event, 'list') === null && aheadIn(context, event)?.length === 0,
    isOfPredecessor: ({ context, event }) =>
      event.type === 'notified' && event.path === joinPath(context.path, context.predecessor),
    isTooLate: ({ context, event }) =>
      event.type === 'drawn' &&
      context.stopAtMs !== null &&
      nowOf(event) + sleepOf(context, event.draw) >= context.stopAtMs,
  },
  actions: {
    begin: assign(({ context, event }) => ({
      ...freshRetry,
      stopAtMs: context.acquireTimeoutMs === undefined ? null : nowOf(event) + context.acquireTimeoutMs,
    })),
    ensure: emit(({ context: { path } }) => submit('ensure', { op: 'exists', path, watch: false })),
    makePath: emit(({ context: { path } }) => submit('make-path', createEmpty(path, 'persistent'))),
    noteAssured: assign({ assured: true }),
    find: emit(({ context: { path } }) => submit('find', { op: 'getChildren', path, watch: false })),
    create: emit(({ context }) =>
      submit('create', createEmpty(joinPath(context.path, prefix(context)), 'ephemeralSequential')),
    ),
    noteTried: assign({ tried: true }),
    noteFound: assign(({ context, event }) => ({ node: ownAmong(context, event)! })),
    noteCreated: assign(({ context, event }) => ({
      node: (event as { body: { path: string } }).body.path.slice(context.path.length + 1),
    })),
    list: emit(({ context: { path } }) => submit('list', { op: 'getChildren', path, watch: false })),
    notePredecessor: assign(({ context, event }) => {
      const ahead = aheadIn(context, event)!;
      return { predecessor: ahead.at(-1)!, ahead: ahead.length };
    }),
    watch: emit(({ context: { path, predecessor } }) =>
      submit('watch', { op: 'getData', path: joinPath(path, predecessor), watch: true }),
    ),
    delete: emit(({ context }) => submit('delete', { op: 'delete', path: pathOf(context), version: -1 })),
    draw: emit({ type: 'draw' }),
    /** The jitter goes into the next delay too. */
    noteSleep: assign(({ context, event }) => {
      const sleepMs = sleepOf(context, (event as { draw: number }).draw);
      return { sleepMs, delayMs: Math.min(sleepMs * backoff, mostDelayMs) };
    }),
    renewRetry: assign(freshRetry),
    noteCancelled: assign({ cancelled: true }),
    blameCancel: assign({ why: 'cancelled' as const, cancelled: false }),
    blameError: assign(({ event }) => ({ why: (event as Replied).error! })),
    blameDeadline: assign({ why: 'deadline' as const }),
    forgetNode: assign({ node: '' }),
    announceQueued: emit(({ context }) => ({ type: 'queued', ahead: context.ahead })),
    announceHeld: emit(({ context }) => ({ type: 'held', path: pathOf(context) })),
    announceRelease: emit({ type: 'released' }),
    announceFailure: emit(({ context }) => ({ type: 'failed', why: context.why })),
  },
}).createMachine({
  id: 'kazooLock',
  context: ({ input }) => ({
    assured: false,
    tried: false,
    cancelled: false,
    node: '',
    predecessor: '',
    ahead: 0,
    sleepMs: 0,
    why: 'deadline' as const,
    ...freshRetry,
    ...input,
  }),
  meta: recording<KazooLockContext>({
    own: ({ path, node }) => (node === '' ? null : joinPath(path, node)),
    watched: ({ path, predecessor }) => (predecessor === '' ? null : joinPath(path, predecessor)),
  }),
  initial: 'idle',
  states: {
    idle: {
      tags: 'idle',
      description: 'doesn’t need the lock',
      on: { acquire: { target: 'trying', actions: 'begin' } },
    },
    // One pass of `_inner_acquire`.
    trying: {
      tags: 'calls',
      description: 'asks for the lock',
      initial: 'deciding',
      on: {
        cancel: { actions: 'noteCancelled' },
        replied: [
          { guard: 'isRetried', target: 'backingOff' },
          { guard: 'isOver', target: 'cleaning', actions: 'blameError' },
        ],
      },
      states: {
        deciding: {
          always: [
            { guard: 'hasTried', target: 'finding' },
            { guard: 'isAssured', target: 'creating', actions: 'noteTried' },
            { target: 'ensuring' },
          ],
        },
        ensuring: requesting('ensure', [
          { guard: when('done', 'ensure'), target: 'deciding', actions: 'noteAssured' },
          { guard: when('noNode', 'ensure'), target: 'makingPath' },
        ]),
        makingPath: requesting('makePath', [
          { guard: when('done', 'make-path'), target: 'deciding', actions: 'noteAssured' },
          { guard: when('exists', 'make-path'), target: 'deciding', actions: 'noteAssured' },
        ]),
        finding: requesting('find', [
          { guard: 'finds', target: 'looking', actions: 'noteFound' },
          { guard: when('done', 'find'), target: 'creating' },
        ]),
        creating: requesting('create', [{ guard: when('done', 'create'), target: 'looking', actions: 'noteCreated' }]),
        looking: {
          always: [
            { guard: 'isCancelled', target: '#kazooLock.cleaning', actions: 'blameCancel' },
            { target: 'listing' },
          ],
        },
        listing: requesting('list', [
          { guard: 'isMissing', target: '#kazooLock.backingOff' },
          { guard: 'isFirst', target: '#kazooLock.held' },
          { guard: when('done', 'list'), target: 'watching', actions: 'notePredecessor' },
        ]),
        watching: requesting('watch', [
          { guard: when('done', 'watch'), target: 'waiting' },
          { guard: when('noNode', 'watch'), target: 'looking' },
        ]),
        waiting: {
          tags: 'waits',
          description: 'waits for the lock',
          entry: 'announceQueued',
          on: {
            notified: { guard: 'isOfPredecessor', target: 'looking' },
            // The listener wakes it on any change of the client's state.
            suspended: 'looking',
            connected: 'looking',
            expired: 'looking',
            cancel: { target: 'looking', actions: 'noteCancelled' },
          },
          after: { wakeTimeout: { target: '#kazooLock.cleaning', actions: 'blameDeadline' } },
        },
      },
    },
    backingOff: {
      tags: 'backs-off',
      description: 'waits and tries again',
      initial: 'drawing',
      on: { cancel: { actions: 'noteCancelled' } },
      states: {
        drawing: {
          entry: 'draw',
          on: {
            drawn: [
              { guard: 'isTooLate', target: '#kazooLock.cleaning', actions: 'blameDeadline' },
              { target: 'sleeping', actions: 'noteSleep' },
            ],
          },
        },
        sleeping: { after: { retrySleep: '#kazooLock.trying' } },
      },
    },
    // The caller is told of the failure once cleanup ends, whatever its outcome.
    cleaning: {
      tags: 'calls',
      description: 'leaves the queue',
      initial: 'deciding',
      states: {
        deciding: { always: [{ guard: 'knowsNode', target: 'deleting' }, { target: 'finding' }] },
        finding: requesting('find', [
          { guard: 'finds', target: 'deleting', actions: 'noteFound' },
          { guard: when('answered', 'find'), target: 'over' },
        ]),
        deleting: requesting('delete', [{ guard: when('answered', 'delete'), target: 'over' }]),
        over: { always: { target: '#kazooLock.idle', actions: 'announceFailure' } },
      },
    },
    held: {
      tags: 'holds',
      description: 'holds the lock',
      entry: 'announceHeld',
      on: { release: { target: 'releasing', actions: 'renewRetry' } },
    },
    releasing: {
      tags: 'calls',
      description: 'gives the lock back',
      initial: 'deleting',
      states: {
        deleting: requesting('delete', [
          { guard: 'isRetried', target: 'drawing' },
          {
            guard: when('answered', 'delete'),
            target: '#kazooLock.idle',
            actions: ['announceRelease', 'forgetNode'],
          },
        ]),
        drawing: { entry: 'draw', on: { drawn: { target: 'sleeping', actions: 'noteSleep' } } },
        sleeping: { after: { retrySleep: 'deleting' } },
      },
    },
  },
});

/** `_NODE_NAME`, and all that `_contenders_re` of a plain lock looks for. */
const nodeName = '__lock__';

/** The name has no session id, so a znode from an earlier session passes for this one's. */
function prefix({ guid }: KazooLockContext): string {
  return `${guid}${nodeName}`;
}

/** @returns the contenders ahead of it, or undefined if it is not among the children. */
function aheadIn({ node }: KazooLockContext, event: KazooLockEvent): string[] | undefined {
  return aheadOf([...childrenIn(event)], node, { waitsFor: [nodeName] });
}

function pathOf({ path, node }: KazooLockContext): string {
  return joinPath(path, node);
}

function ownAmong(context: KazooLockContext, event: KazooLockEvent): string | undefined {
  return [...childrenIn(event)].find((name) => name.startsWith(prefix(context)));
}

function sleepOf({ delayMs }: KazooLockContext, draw: number): number {
  return delayMs * (1 - jitter + 2 * jitter * draw);
}
