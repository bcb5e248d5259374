/**
 * A worker of a pool whose tasks are znodes: it lists what is available, claims one, works, and comes back.
 *
 * Statechart:
 *   * in any state      ──expired [inTransaction]───────────────────────────────────────────────▶ .lapsed
 *                       ╌╌connected, notified╌╌
 *   ● idle              ──start─────────────────────────────────────────────────────────────────▶ joining
 *                       ╌╌expired╌╌
 *     joining
 *     ● needingSession  ──always [hasName]──────────────────────────────────────────────────────▶ enlisting
 *                       ──always [hasSession]───────────────────────────────────────────────────▶ seeking
 *       enlisting       ──replied [done(enlist) | exists(enlist)]───────────────────────────────▶ seeking
 *                       ──replied [unknown(enlist)]─────────────────────────────────────────────▶ enlisting
 *                       ──replied [refused(enlist)]─────────────────────────────────────────────▶ stopped
 *     seeking           ──always [isLed]────────────────────────────────────────────────────────▶ queueing
 *                       ──always [else]─────────────────────────────────────────────────────────▶ listing
 *     queueing          ──held──────────────────────────────────────────────────────────────────▶ listing
 *                       ──failed────────────────────────────────────────────────────────────────▶ backingOff
 *     listing           ──replied [listedSome]──────────────────────────────────────────────────▶ choosing
 *                       ──replied [done(list)]──────────────────────────────────────────────────▶ leavingTurn
 *                       ──replied [unknown(list)]───────────────────────────────────────────────▶ listing
 *                       ──replied [refused(list)]───────────────────────────────────────────────▶ stopped
 *     ● deciding        ──always [isBounded]────────────────────────────────────────────────────▶ bounded
 *                       ──always [else]─────────────────────────────────────────────────────────▶ patient
 *       patient
 *       bounded         ──after callTimeout─────────────────────────────────────────────────────▶ leavingTurn
 *     choosing          ──drawn [attempts]──────────────────────────────────────────────────────▶ claiming
 *                       ──drawn [isSpare]───────────────────────────────────────────────────────▶ gone
 *                       ──drawn [else]──────────────────────────────────────────────────────────▶ leavingTurn
 *     claiming          ──replied [done(claim)]─────────────────────────────────────────────────▶ claimed
 *                       ──replied [mayBeOurs]───────────────────────────────────────────────────▶ verifying
 *                       ──replied [answered(claim)]─────────────────────────────────────────────▶ tallying
 *     verifying         ──replied [done(verify)]────────────────────────────────────────────────▶ claimed
 *                       ──replied [noNode(verify)]──────────────────────────────────────────────▶ tallying
 *                       ──replied [unknown(verify)]─────────────────────────────────────────────▶ verifying
 *     claimed           ──always [isPersistent]─────────────────────────────────────────────────▶ pruning
 *                       ──always [else]─────────────────────────────────────────────────────────▶ tallying
 *     pruning           ──replied [answered(prune)]─────────────────────────────────────────────▶ tallying
 *     tallying          ──always [mayTryAnother]────────────────────────────────────────────────▶ choosing
 *                       ──always [else]─────────────────────────────────────────────────────────▶ leavingTurn
 *     leavingTurn       ──always [isLed]────────────────────────────────────────────────────────▶ steppingDown
 *                       ──always [else]─────────────────────────────────────────────────────────▶ turning
 *     steppingDown      ──released──────────────────────────────────────────────────────────────▶ turning
 *     turning           ──always [hasWork]──────────────────────────────────────────────────────▶ working
 *                       ──always [foundNone]────────────────────────────────────────────────────▶ resting
 *                       ──always [backsOff]─────────────────────────────────────────────────────▶ backingOff
 *                       ──always [else]─────────────────────────────────────────────────────────▶ seeking
 *     working           ──worked [mustRecord]───────────────────────────────────────────────────▶ finishing
 *                       ──worked [mustRetire]───────────────────────────────────────────────────▶ retiring
 *                       ──worked [isOurWork]────────────────────────────────────────────────────▶ clearing
 *     finishing         ──replied [done(finish) | wasUnsure | noNode(finish) | exists(finish)]──▶ continuing
 *                       ──replied [unknown(finish)]─────────────────────────────────────────────▶ finishing
 *     retiring          ──replied [answered(retire)]────────────────────────────────────────────▶ clearing
 *     clearing          ──replied [answered(clear)]─────────────────────────────────────────────▶ continuing
 *     continuing        ──always [hasWork]──────────────────────────────────────────────────────▶ working
 *                       ──always [else]─────────────────────────────────────────────────────────▶ seeking
 *     backingOff
 *     ● drawing         ──drawn─────────────────────────────────────────────────────────────────▶ pausing
 *       pausing         ──after backOff─────────────────────────────────────────────────────────▶ seeking
 *     resting
 *     ● deciding        ──always [wantsWatch]───────────────────────────────────────────────────▶ seeking
 *                       ──always [inTransaction]────────────────────────────────────────────────▶ inspecting
 *                       ──always [isAllDone]────────────────────────────────────────────────────▶ gone
 *                       ──always [else]─────────────────────────────────────────────────────────▶ waiting
 *       inspecting      ──replied [done(inspect)]───────────────────────────────────────────────▶ mustering
 *                       ──replied [unknown(inspect)]────────────────────────────────────────────▶ inspecting
 *       ● deciding      ──always [isBounded]────────────────────────────────────────────────────▶ bounded
 *                       ──always [else]─────────────────────────────────────────────────────────▶ patient
 *         patient
 *         bounded       ──after callTimeout─────────────────────────────────────────────────────▶ turning
 *       mustering       ──replied [done(muster)]────────────────────────────────────────────────▶ sorting
 *                       ──replied [unknown(muster)]─────────────────────────────────────────────▶ mustering
 *       ● deciding      ──always [isBounded]────────────────────────────────────────────────────▶ bounded
 *                       ──always [else]─────────────────────────────────────────────────────────▶ patient
 *         patient
 *         bounded       ──after callTimeout─────────────────────────────────────────────────────▶ turning
 *       sorting         ──always [hasOrphans]───────────────────────────────────────────────────▶ recovering
 *                       ──always [isStirred]────────────────────────────────────────────────────▶ seeking
 *                       ──always [isAllDone]────────────────────────────────────────────────────▶ gone
 *                       ──always [else]─────────────────────────────────────────────────────────▶ waiting
 *       recovering      ──replied [done(recover) | answered(recover)]───────────────────────────▶ sorting
 *       waiting         ──after poll, always [isStirred]────────────────────────────────────────▶ seeking
 *     lapsed            ──connected─────────────────────────────────────────────────────────────▶ joining
 *   ◉ stopped
 *   ◉ gone
 *
 * As written, a claim is two requests: create `pending/ID`, then delete `available/ID`. The create decides, and a loser
 * (NodeExists) lists again at once. A worker that dies between the two leaves a task that is offered but can't be
 * claimed. One that dies after them leaves a task that is never offered again. With many workers and few tasks, nearly
 * all claims fail.
 *
 * In the corrected version, a claim is one transaction that names its owner. Idle workers release the claims of owners
 * whose sessions have ended. Recording a result is a transaction too, and fails for a worker that has lost its claim,
 * so only one result is recorded. The work itself may still run twice, so whatever it changes must check the token or
 * use only recorded results. Listings have a timeout, losers back off, and surplus workers exit.
 *
 * Source: kazoo issue #62; ZooKeeper Programmer's Guide, "ZooKeeper Sessions", and its `multi`. Full jitter: AWS
 * Architecture Blog, "Exponential Backoff And Jitter".
 */

import { assign, emit, setup } from 'xstate';
import type { MultiResult, Request, Stat } from '../../zk/messages.ts';
import { charactersIn, withoutName, type Names } from '../../zk/name-list.ts';
import { joinPath } from '../../zk/paths.ts';
import type { Replied, WatchNotice, Submit } from '../session/events.ts';
import { requesting, replyGuards, outcomeOf, childrenIn, createEmpty, textData } from '../session/replies.ts';
import { types, when, type DrawResult, type Work, type Worked } from '../plan.ts';
import type { TaskRules } from './task-rules.ts';

export interface TaskWorkerInput extends TaskRules {
  name: string;
  /** The pool: `available`, `pending` and, for transactions, `workers` and `done` are below it, and made by others. */
  path: string;
  /** How many workers share the pool, as far as it knows; fewer, once some must have gone home. */
  workers: number;
  workMs: number;
}

/** A claim: the token is the czxid of its znode, which grows with every claim there is. */
interface Claim {
  task: string;
  token: number;
}

interface TaskContext extends TaskWorkerInput {
  /** The session id without `0x`, which marks its claims. Empty without a session. */
  owner: string;
  /** Counts listings, so that the reply to an abandoned one isn't mistaken for the next. */
  lists: number;
  /** What the last listing offered, less what has been tried since. */
  offered: Names;
  foundNone: boolean;
  /** How many tasks the last listing had, and how many workers had nothing else to do then, as far as it knows. */
  left: number;
  idle: number;
  /** The probabilities of attempting a claim, and of staying in the pool. */
  share: number;
  stays: number;
  /** Attempts left before it lists again. */
  tries: number;
  /** Claims lost, or not even tried, in a row. */
  losses: number;
  /** The task it is trying to claim. */
  wanted: string;
  /** Claimed and not done, the one being worked on first. */
  held: readonly Claim[];
  waitMs: number;
  /** Whether the next listing leaves a watch, and whether one has fired since the last. */
  watching: boolean;
  stirred: boolean;
  /** Claims of others, as last listed, and those of them whose owners are gone. */
  claims: readonly string[];
  orphans: readonly string[];
  /** Whether it has asked for its work to be recorded and not been answered. */
  unsure: boolean;
}

type TaskEvent =
  | { type: 'start' }
  | { type: 'connected'; sessionId: string; timeoutMs: number }
  | { type: 'expired' }
  | WatchNotice
  | DrawResult
  | Worked
  | { type: 'held' | 'failed' | 'released' }
  | Replied;

type TaskEffect =
  | Submit
  | { type: 'draw' }
  | Work
  /** To the lock by which a leader is elected. */
  | { type: 'acquire' }
  | { type: 'release' | 'close' }
  /** A listing has arrived: the number of names, and the reply's size in bytes. */
  | { type: 'listed'; names: number; bytes: number }
  | { type: 'claimed' | 'begun' | 'finished'; task: string; token: number }
  | { type: 'missed' | 'recovered'; task: string }
  /** The claim is no longer its own, so its work on these tasks doesn't count. */
  | { type: 'forfeited'; tasks: string[] }
  | { type: 'shortLease'; countsOnMs: number; grantedMs: number }
  | { type: 'stopped'; error: string };

type Purpose =
  | 'enlist'
  | 'list'
  | 'claim'
  | 'verify'
  | 'prune'
  | 'finish'
  | 'retire'
  | 'clear'
  | 'inspect'
  | 'muster'
  | 'recover';

type Connected = Extract<TaskEvent, { type: 'connected' }>;

/** Moves on to `target` if a listing times out. */
const givenUp = <const Target extends string>(target: Target) =>
  ({
    initial: 'deciding',
    states: {
      deciding: { always: [{ guard: 'isBounded', target: 'bounded' }, { target: 'patient' }] },
      patient: {},
      bounded: { after: { callTimeout: { target, actions: 'giveUpList' } } },
    },
  }) as const;

/** From a list to a claim on one of the tasks in it. */
const claiming = {
  choosing: {
    tags: 'calls',
    description: 'picks a task',
    entry: 'draw',
    on: {
      drawn: [
        { guard: 'attempts', target: 'claiming', actions: 'pick' },
        { guard: 'isSpare', target: 'gone' },
        { target: 'leavingTurn', actions: 'countLoss' },
      ],
    },
  },
  claiming: {
    tags: 'calls',
    description: 'claims a task',
    ...requesting('claim', [
      { guard: when('done', 'claim'), target: 'claimed', actions: ['keep', 'announceClaimed'] },
      { guard: 'mayBeOurs', target: 'verifying' },
      { guard: when('answered', 'claim'), target: 'tallying', actions: ['announceMissed', 'countLoss'] },
    ]),
  },
  verifying: {
    tags: 'doubtful',
    description: 'may have claimed a task',
    ...requesting('verify', [
      { guard: when('done', 'verify'), target: 'claimed', actions: ['keep', 'announceClaimed'] },
      { guard: when('noNode', 'verify'), target: 'tallying', actions: 'countLoss' },
      { guard: when('unknown', 'verify'), target: 'verifying', reenter: true },
    ]),
  },
  claimed: { always: [{ guard: 'isPersistent', target: 'pruning' }, { target: 'tallying' }] },
  // As written, the result is ignored.
  pruning: {
    tags: 'calls',
    description: 'clears the way',
    entry: 'prune',
    on: { replied: { guard: when('answered', 'prune'), target: 'tallying' } },
  },
} as const;

/** From a claim to the record of what has been done. */
const working = {
  working: {
    tags: 'calls',
    description: 'works on a task',
    entry: ['announceBegun', 'work'],
    on: {
      worked: [
        { guard: 'mustRecord', target: 'finishing' },
        { guard: 'mustRetire', target: 'retiring', actions: 'announceFinished' },
        { guard: 'isOurWork', target: 'clearing', actions: 'announceFinished' },
      ],
    },
  },
  finishing: {
    tags: 'calls',
    description: 'records its result',
    ...requesting('finish', [
      { guard: when('done', 'finish'), target: 'continuing', actions: ['announceFinished', 'drop'] },
      // Within a session no other worker can remove the claim, so the first request, whose reply was lost, succeeded.
      { guard: 'wasUnsure', target: 'continuing', actions: ['announceFinished', 'drop'] },
      { guard: when('unknown', 'finish'), target: 'finishing', reenter: true, actions: 'doubt' },
      { guard: when('noNode', 'finish'), target: 'continuing', actions: ['announceForfeited', 'drop'] },
      { guard: when('exists', 'finish'), target: 'continuing', actions: ['announceForfeited', 'drop'] },
    ]),
  },
  retiring: {
    tags: 'calls',
    description: 'removes its task',
    entry: 'retire',
    on: { replied: { guard: when('answered', 'retire'), target: 'clearing' } },
  },
  clearing: {
    tags: 'calls',
    description: 'removes its claim',
    entry: 'clear',
    on: { replied: { guard: when('answered', 'clear'), target: 'continuing', actions: 'drop' } },
  },
} as const;

/** While idle, it recovers the claims of dead workers and then waits. */
const resting = {
  tags: 'idle',
  description: 'has nothing to do',
  initial: 'deciding',
  states: {
    deciding: {
      always: [
        { guard: 'wantsWatch', target: '#taskWorker.seeking', actions: 'leaveWatch' },
        { guard: 'inTransaction', target: 'inspecting' },
        { guard: 'isAllDone', target: '#taskWorker.gone' },
        { target: 'waiting' },
      ],
    },
    inspecting: {
      tags: 'calls',
      description: 'looks at the claims',
      entry: 'inspect',
      ...givenUp('#taskWorker.turning'),
      on: {
        replied: [
          { guard: when('done', 'inspect'), target: 'mustering', actions: 'noteClaims' },
          { guard: when('unknown', 'inspect'), target: 'inspecting', reenter: true },
        ],
      },
    },
    mustering: {
      tags: 'calls',
      description: 'looks for lost workers',
      entry: 'muster',
      ...givenUp('#taskWorker.turning'),
      on: {
        replied: [
          { guard: when('done', 'muster'), target: 'sorting', actions: 'noteOrphans' },
          { guard: when('unknown', 'muster'), target: 'mustering', reenter: true },
        ],
      },
    },
    sorting: {
      always: [
        { guard: 'hasOrphans', target: 'recovering' },
        { guard: 'isStirred', target: '#taskWorker.seeking' },
        { guard: 'isAllDone', target: '#taskWorker.gone' },
        { target: 'waiting' },
      ],
    },
    recovering: {
      tags: 'calls',
      description: 'frees a lost task',
      ...requesting('recover', [
        { guard: when('done', 'recover'), target: 'sorting', actions: ['announceRecovered', 'dropOrphan'] },
        // Another worker released it, or perhaps we did. The next listing will show.
        { guard: when('answered', 'recover'), target: 'sorting', actions: 'dropOrphan' },
      ]),
    },
    waiting: {
      always: { guard: 'isStirred', target: '#taskWorker.seeking' },
      after: { poll: '#taskWorker.seeking' },
    },
  },
} as const;

export const taskWorkerMachine = setup({
  types: types<TaskWorkerInput, TaskContext, TaskEvent, TaskEffect>(),
  delays: {
    callTimeout: ({ context }) => context.callTimeoutMs ?? 0,
    backOff: ({ context }) => context.waitMs,
    poll: ({ context }) => context.pollMs,
  },
  guards: {
    hasSession: ({ context }) => context.owner !== '',
    hasName: ({ context }) => context.owner !== '' && context.claim === 'transaction',
    hasTooLittle: ({ context, event }) => (event as Connected).timeoutMs < (context.countsOnMs ?? 0),
    inTransaction: ({ context }) => context.claim === 'transaction',
    isPersistent: ({ context }) => context.claim === 'persistent',
    isLed: ({ context }) => context.turns === 'led',
    isBounded: ({ context }) => context.callTimeoutMs !== null,
    ...replyGuards<Purpose, TaskContext>(idOf),
    listedSome: ({ context, event }) =>
      outcomeOf(event, idOf('list', context)) === null && childrenIn(event).length > 0,
    attempts: ({ context, event }) => (event as DrawResult).draw < context.share,
    isSpare: ({ context, event }) => (event as DrawResult).draw >= context.stays,
    mayTryAnother: ({ context }) => context.tries > 0 && context.offered.length > 0,
    hasWork: ({ context }) => context.held.length > 0,
    foundNone: ({ context }) => context.foundNone,
    backsOff: ({ context }) => context.backOff !== null,
    // It lists once more to set the watch, so that no change is missed in between.
    wantsWatch: ({ context }) => context.watches && !context.watching,
    mustRecord: ({ context, event }) => isOurWork(context, event) && context.claim === 'transaction',
    mustRetire: ({ context, event }) => isOurWork(context, event) && context.claim === 'ephemeral',
    mayBeOurs: ({ context, event }) =>
      context.claim === 'transaction' && outcomeOf(event, idOf('claim', context)) === 'ConnectionLoss',
    isOurWork: ({ context, event }) => isOurWork(context, event),
    wasUnsure: ({ context, event }) => outcomeOf(event, idOf('finish', context)) === 'NoNode' && context.unsure,
    hasOrphans: ({ context }) => context.orphans.length > 0,
    isStirred: ({ context }) => context.stirred,
    isAllDone: ({ context }) => context.leaves && context.claims.length === 0,
    isOfPool: ({ context, event }) =>
      event.type === 'notified' &&
      [joinPath(context.path, 'available'), joinPath(context.path, 'workers')].includes(event.path),
    // A permanent error. In transaction mode, an expired session is handled separately.
    refused: ({ context, event }, { of }: { of: Purpose }) => {
      const error = outcomeOf(event, idOf(of, context)) ?? null;
      const passes = error === 'ConnectionLoss' || (error === 'SessionExpired' && context.claim === 'transaction');
      return error !== null && !passes;
    },
  },
  actions: {
    enlist: submit('enlist'),
    list: submit('list'),
    claim: submit('claim'),
    verify: submit('verify'),
    prune: submit('prune'),
    finish: submit('finish'),
    retire: submit('retire'),
    clear: submit('clear'),
    inspect: submit('inspect'),
    muster: submit('muster'),
    recover: submit('recover'),
    draw: emit({ type: 'draw' }),
    work: emit(({ context }) => ({ type: 'work', id: workId(context), forMs: context.workMs })),
    acquire: emit({ type: 'acquire' }),
    release: emit({ type: 'release' }),
    close: emit({ type: 'close' }),
    announceListed: emit(({ event }) => ({
      type: 'listed',
      names: childrenIn(event).length,
      bytes: bytesOf(childrenIn(event)),
    })),
    announceClaimed: emit(({ context }) => ({ type: 'claimed', ...context.held.at(-1)! })),
    announceMissed: emit(({ context }) => ({ type: 'missed', task: context.wanted })),
    announceBegun: emit(({ context }) => ({ type: 'begun', ...context.held[0]! })),
    announceFinished: emit(({ context }) => ({ type: 'finished', ...context.held[0]! })),
    announceForfeited: emit(({ context }) => ({ type: 'forfeited', tasks: [context.held[0]!.task] })),
    announceAllForfeited: emit(({ context }) => ({ type: 'forfeited', tasks: context.held.map(({ task }) => task) })),
    announceRecovered: emit(({ context }) => ({ type: 'recovered', task: partsOfClaim(context.orphans[0]!)[0] })),
    announceShortLease: emit(({ context, event }) => {
      return { type: 'shortLease', countsOnMs: context.countsOnMs!, grantedMs: (event as Connected).timeoutMs };
    }),
    announceStopped: emit(({ event }) => ({ type: 'stopped', error: String((event as { error: unknown }).error) })),
    meetSession: assign(({ event }) => ({ owner: (event as Connected).sessionId.slice(2) })),
    loseSession: assign(() => withoutSession),
    takeList: assign(({ context, event }) => withListing(context, childrenIn(event))),
    giveUpList: assign(({ context }) => {
      return { lists: context.lists + 1, losses: context.losses + 1, foundNone: false };
    }),
    missList: assign(({ context }) => ({ lists: context.lists + 1 })),
    pick: assign(({ context, event }) => picked(context, (event as DrawResult).draw)),
    keep: assign(({ context: { held, wanted }, event }) => ({
      held: [...held, { task: wanted, token: tokenIn(event) }],
      losses: 0,
    })),
    countLoss: assign(({ context }) => ({ losses: context.losses + 1 })),
    drawWait: assign(({ context, event }) => ({ waitMs: backOffMs(context, (event as DrawResult).draw) })),
    // By now, those that began when it did may be done as well.
    drop: assign(({ context }) => ({ held: context.held.slice(1), unsure: false, idle: context.workers })),
    doubt: assign({ unsure: true }),
    leaveWatch: assign({ watching: true }),
    noteStir: assign({ stirred: true }),
    noteClaims: assign(({ event }) => ({ claims: [...childrenIn(event)] })),
    noteOrphans: assign(({ context, event }) => ({ orphans: orphansAmong(context.claims, [...childrenIn(event)]) })),
    dropOrphan: assign(({ context }) => ({ orphans: context.orphans.slice(1), stirred: true })),
  },
}).createMachine({
  id: 'taskWorker',
  context: ({ input }) => ({
    owner: '',
    lists: 0,
    offered: [],
    foundNone: false,
    left: 0,
    idle: input.workers,
    share: 1,
    stays: 1,
    tries: 0,
    losses: 0,
    wanted: '',
    held: [],
    waitMs: 0,
    watching: false,
    stirred: false,
    claims: [],
    orphans: [],
    unsure: false,
    ...input,
  }),
  initial: 'idle',
  on: {
    connected: [{ guard: 'hasTooLittle', actions: ['announceShortLease', 'meetSession'] }, { actions: 'meetSession' }],
    // As written, session events are ignored.
    expired: { guard: 'inTransaction', target: '.lapsed', actions: ['announceAllForfeited', 'loseSession'] },
    notified: { guard: 'isOfPool', actions: 'noteStir' },
  },
  states: {
    idle: {
      tags: 'idle',
      description: 'hasn’t started',
      on: { start: 'joining', expired: { actions: 'loseSession' } },
    },
    joining: {
      tags: 'waits',
      description: 'joins the pool',
      initial: 'needingSession',
      states: {
        needingSession: {
          always: [
            { guard: 'hasName', target: 'enlisting' },
            { guard: 'hasSession', target: '#taskWorker.seeking' },
          ],
        },
        enlisting: requesting('enlist', [
          { guard: when('done', 'enlist'), target: '#taskWorker.seeking' },
          { guard: when('exists', 'enlist'), target: '#taskWorker.seeking' },
          { guard: when('unknown', 'enlist'), target: 'enlisting', reenter: true },
          { guard: when('refused', 'enlist'), target: '#taskWorker.stopped' },
        ]),
      },
    },
    seeking: { always: [{ guard: 'isLed', target: 'queueing' }, { target: 'listing' }] },
    queueing: {
      tags: 'waits',
      description: 'waits for its turn',
      entry: 'acquire',
      on: { held: 'listing', failed: 'backingOff' },
    },
    listing: {
      tags: 'calls',
      description: 'looks for tasks',
      entry: 'list',
      ...givenUp('#taskWorker.leavingTurn'),
      on: {
        replied: [
          { guard: 'listedSome', target: 'choosing', actions: ['announceListed', 'takeList'] },
          { guard: when('done', 'list'), target: 'leavingTurn', actions: ['announceListed', 'takeList'] },
          { guard: when('unknown', 'list'), target: 'listing', reenter: true, actions: 'missList' },
          { guard: when('refused', 'list'), target: 'stopped' },
        ],
      },
    },
    ...claiming,
    tallying: { always: [{ guard: 'mayTryAnother', target: 'choosing' }, { target: 'leavingTurn' }] },
    leavingTurn: { always: [{ guard: 'isLed', target: 'steppingDown' }, { target: 'turning' }] },
    steppingDown: { tags: 'calls', description: 'ends its turn', entry: 'release', on: { released: 'turning' } },
    turning: {
      always: [
        { guard: 'hasWork', target: 'working' },
        { guard: 'foundNone', target: 'resting' },
        { guard: 'backsOff', target: 'backingOff' },
        { target: 'seeking' },
      ],
    },
    ...working,
    continuing: { always: [{ guard: 'hasWork', target: 'working' }, { target: 'seeking' }] },
    backingOff: {
      tags: 'backs-off',
      description: 'backs off',
      initial: 'drawing',
      states: {
        drawing: { entry: 'draw', on: { drawn: { target: 'pausing', actions: 'drawWait' } } },
        pausing: { after: { backOff: '#taskWorker.seeking' } },
      },
    },
    resting,
    lapsed: {
      tags: 'lost',
      description: 'has lost its session',
      on: { connected: { target: 'joining', actions: 'meetSession' } },
    },
    stopped: { tags: 'lost', description: 'has stopped', type: 'final', entry: ['announceStopped', 'close'] },
    gone: { tags: 'done', description: 'has left', type: 'final', entry: 'close' },
  },
});

function availableOf({ path }: TaskContext, task: string): string {
  return joinPath(joinPath(path, 'available'), task);
}

/** `pending/ID`, or `pending/ID:OWNER` in a transaction, so that a worker can't delete another's claim by mistake. */
function pendingOf({ path, claim, owner }: TaskContext, task: string): string {
  return joinPath(joinPath(path, 'pending'), claim === 'transaction' ? `${task}:${owner}` : task);
}

/** `17:1a2b` → ['17', '1a2b'] */
export function partsOfClaim(name: string): [task: string, owner: string] {
  const colon = name.lastIndexOf(':');
  return colon === -1 ? [name, ''] : [name.slice(0, colon), name.slice(colon + 1)];
}

/** A listing's size on the wire, without the reply's header: a count, and a length before each name. */
export function bytesOf(names: Names): number {
  return 4 + 4 * names.length + charactersIn(names);
}

/** 32-bit FNV-1a, which assigns a task to a shard. */
export function shardHash(task: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < task.length; at++) hash = Math.imul(hash ^ task.charCodeAt(at), 0x01000193);
  return hash >>> 0;
}

function isOurWork(context: TaskContext, event: TaskEvent): boolean {
  return event.type === 'worked' && event.id === workId(context);
}

/** Listings can be abandoned, so their ids are numbered. */
const listings: readonly Purpose[] = ['list', 'inspect', 'muster'];

/** The id of a request, apart from those of a lock in the same session. */
function idOf(purpose: Purpose, { lists }: TaskContext): string {
  return listings.includes(purpose) ? `task/${purpose}-${lists}` : `task/${purpose}`;
}

/** An action that submits the request for a purpose. */
function submit(purpose: Purpose) {
  return emit<TaskContext, TaskEvent, undefined, TaskEvent, TaskEffect>(({ context }) => {
    return { type: 'submit', id: idOf(purpose, context), request: requests[purpose](context) };
  });
}

const version = -1;

const requests: Record<Purpose, (context: TaskContext) => Request> = {
  /** So that others can tell whether the owner of a claim is still there. */
  enlist: ({ path, owner, name }) => {
    return { op: 'create2', path: joinPath(joinPath(path, 'workers'), owner), data: textData(name), mode: 'ephemeral' };
  },
  list: ({ path, watching }) => ({ op: 'getChildren', path: joinPath(path, 'available'), watch: watching }),
  /**
   * In a multi, a create returns no stat, so a setData follows to get the czxid. The delete from `available` decides
   * the race, because only one can succeed.
   */
  claim: (context) => {
    const [path, data] = [pendingOf(context, context.wanted), textData(context.name)];
    if (context.claim !== 'transaction') return { op: 'create2', path, data, mode: context.claim };
    return {
      op: 'multi',
      ops: [
        { op: 'delete', path: availableOf(context, context.wanted), version },
        createEmpty(path, 'persistent'),
        { op: 'setData', path, data, version },
      ],
    };
  },
  verify: (context) => ({ op: 'exists', path: pendingOf(context, context.wanted), watch: false }),
  prune: (context) => ({ op: 'delete', path: availableOf(context, context.wanted), version }),
  /** Fails when the claim has been given to another, and then nothing is recorded. */
  finish: (context) => {
    const { task } = context.held[0]!;
    const done = joinPath(joinPath(context.path, 'done'), task);
    return {
      op: 'multi',
      ops: [
        { op: 'delete', path: pendingOf(context, task), version },
        { op: 'create', path: done, data: textData(context.name), mode: 'persistent' },
      ],
    };
  },
  retire: (context) => ({ op: 'delete', path: availableOf(context, context.held[0]!.task), version }),
  clear: (context) => ({ op: 'delete', path: pendingOf(context, context.held[0]!.task), version }),
  inspect: ({ path }) => ({ op: 'getChildren', path: joinPath(path, 'pending'), watch: false }),
  /** After `inspect`, never before it: a worker enlists before it claims. */
  muster: ({ path, watches }) => ({ op: 'getChildren', path: joinPath(path, 'workers'), watch: watches }),
  /** If several workers try to release the same claim, only one succeeds. */
  recover: (context) => {
    const name = context.orphans[0]!;
    return {
      op: 'multi',
      ops: [
        { op: 'delete', path: joinPath(joinPath(context.path, 'pending'), name), version },
        createEmpty(availableOf(context, partsOfClaim(name)[0]), 'persistent'),
      ],
    };
  },
};

/** The state that is lost with a session. Other workers will release its claims. */
const withoutSession: Partial<TaskContext> = {
  owner: '',
  held: [],
  offered: [],
  tries: 0,
  watching: false,
  orphans: [],
  unsure: false,
};

/** Includes the token, because a task that is claimed again is new work. */
function workId({ held: [first] }: TaskContext): string {
  return first ? `${first.task}/${first.token}` : '';
}

/** This many stay however few tasks are left, so that all of them leave in only one of e²⁰ pools. */
const fewest = 20;

/**
 * How many workers are needed, and the probability that this one is among them.
 *
 * Limitation: dead workers still count as idle, so a lone survivor can back off for minutes before the last tasks.
 */
function wantedFor(tasks: number, context: TaskContext): Partial<TaskContext> {
  const { workers, attempts, turns, leaves } = context;
  if (attempts === 'always' || turns === 'led') return { share: 1, stays: 1 };
  // Every task that has gone since the last listing keeps one worker busy.
  const idle = Math.min(workers, Math.max(1, context.idle - context.left + tasks));
  const wanted = leaves ? Math.min(idle, Math.max(tasks, fewest)) : idle;
  return {
    share: Math.min(1, tasks / idle),
    stays: wanted / idle,
    left: tasks,
    idle: wanted,
    workers: workers - idle + wanted,
  };
}

/** Handles a listing. It prefers the tasks of its own shard while there are any. */
function withListing(context: TaskContext, names: Names): Partial<TaskContext> {
  const { shard, batch, watching } = context;
  const own = shard ? [...names].filter((name) => shardHash(name) % shard.of === shard.index) : names;
  return {
    lists: context.lists + 1,
    offered: own.length > 0 ? own : names,
    foundNone: names.length === 0,
    ...(names.length > 0 && wantedFor(names.length, context)),
    tries: batch,
    watching: watching && names.length === 0,
    stirred: false,
  };
}

/** A draw below `share` is still uniform within that range, so it can pick the task too. */
function picked({ offered, share, tries }: TaskContext, draw: number): Partial<TaskContext> {
  const at = Math.min(offered.length - 1, Math.floor((draw / share) * offered.length));
  // With no try left it lists again before it picks another.
  const left = tries > 1 ? withoutName(offered, at) : [];
  return { wanted: offered.at(at)!, offered: left, tries: tries - 1, share: 1 };
}

function tokenIn(event: TaskEvent): Claim['token'] {
  const { body } = event as { body: { stat: Stat } | { results: MultiResult[] } };
  if ('stat' in body) return body.stat.czxid;
  return body.results.flatMap((result) => ('stat' in result ? [result.stat.czxid] : []))[0]!;
}

/** Keeps a worker whose session has expired from asking for a turn in a tight loop. */
const withoutTurnMs = 1000;

/** Full jitter: between 0 and a window that doubles with each consecutive loss. */
export function backOffMs({ backOff, losses }: Pick<TaskContext, 'backOff' | 'losses'>, draw: number): number {
  if (!backOff) return withoutTurnMs;
  let mostMs = backOff.firstMs;
  for (let loss = 1; loss < losses && mostMs < backOff.capMs; loss++) mostMs *= 2;
  return draw * Math.min(backOff.capMs, mostMs);
}

export function orphansAmong(claims: readonly string[], workers: readonly string[]): string[] {
  const there = new Set(workers);
  return claims.filter((name) => !there.has(partsOfClaim(name)[1]));
}
