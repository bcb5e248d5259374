/**
 * A worker that looks for an unclaimed task, with three ways to wait when there is none.
 *
 * Statechart:
 *   * in any state   ──expired──────────────────────────▶ .stopped
 *                    ╌╌notified╌╌
 *   ● idle           ──start────────────────────────────▶ seeking
 *     seeking
 *     ● listing      ──replied [done(list-open)]────────▶ listed
 *                    ──replied [answered(list-open)]────▶ sleeping
 *       listed       ──always [triesAll]────────────────▶ choosing
 *                    ──always [else]────────────────────▶ checking
 *       checking     ──replied [done(list-claims)]──────▶ choosing
 *                    ──replied [answered(list-claims)]──▶ sleeping
 *       choosing     ──always [hasUntried]──────────────▶ claiming
 *                    ──always [sleeps]──────────────────▶ sleeping
 *                    ──always [watches]─────────────────▶ watching
 *                    ──always [else]────────────────────▶ queueing
 *       claiming     ──replied [done(claim)]────────────▶ claimed
 *                    ──replied [answered(claim)]────────▶ choosing
 *       claimed      ──always [isFirst]─────────────────▶ leavingLine
 *                    ──always [else]────────────────────▶ working
 *       leavingLine  ──released─────────────────────────▶ working
 *     working
 *     ● busy         ──after work───────────────────────▶ finishing
 *       finishing    ──replied [answered(finish)]───────▶ seeking
 *     sleeping
 *     ● deciding     ──always [jitters]─────────────────▶ drawing
 *                    ──always [else]────────────────────▶ asleep
 *       drawing      ──drawn────────────────────────────▶ asleep
 *       asleep       ──after sleep──────────────────────▶ seeking
 *     watching       ──always [isStirred]───────────────▶ seeking
 *     queueing       ──held─────────────────────────────▶ seeking
 *                    ──failed───────────────────────────▶ sleeping
 *   ◉ stopped
 *
 * A task stays in `open` until it is done, and a claim is an ephemeral of the same name in `claims`. One that `sleeps` tries every
 * task, sleeps, and starts over: its requests grow with the tasks that others have taken. One that `watches` reads both lists and waits
 * for either to change, as do all other idle workers. One that `linesUp` waits for a lock first, so that only one of them watches.
 *
 * A claim whose answer is lost counts as failed, and blocks its task until the session ends. task-worker.ts handles that.
 *
 * Source: the work loop of kazoo issue #732, with one request for a try in place of a lock; kazoo issue #62 for the line.
 */

import { assign, emit, setup } from 'xstate';
import type { Request } from '../../zk/messages.ts';
import { joinPath } from '../../zk/paths.ts';
import { types, when, type DrawResult } from '../plan.ts';
import { submit, type Replied, type Submit } from '../session/events.ts';
import { requesting, replyGuards, childrenIn, createEmpty } from '../session/replies.ts';

export interface TaskSeekerInput {
  /** Others create `open` and `claims` below it. */
  path: string;
  /** Where in the list it starts trying, so that not all start with the same task. */
  offset: number;
  /** How long each task takes. An unlisted task never ends. */
  lengthsMs: Readonly<Record<string, number>>;
  whenIdle: 'sleeps' | 'watches' | 'linesUp';
  /** One that sleeps also reads the claims first, as the others always do. */
  skipsClaimed?: boolean;
  sleepMs: number;
  /** Whether each sleep is drawn from 0 to twice `sleepMs`. */
  jitters: boolean;
}

interface TaskSeekerContext extends TaskSeekerInput {
  /** The tasks that it has yet to try. The first is the one it is claiming, or working on. */
  untried: readonly string[];
  nextSleepMs: number;
  /** Whether it holds the lock for which idle workers line up. */
  isFirst: boolean;
  /** Whether a watch has fired since it began to read the lists. */
  isStirred: boolean;
}

type TaskSeekerEvent =
  | { type: 'start' | 'held' | 'failed' | 'released' | 'notified' | 'expired' }
  | DrawResult
  | Replied;

type TaskSeekerEffect =
  | Submit<Purpose>
  | { type: 'acquire' | 'release' | 'draw' }
  | { type: 'claimed' | 'missed'; task: string };

/** Unlike the ids of a lock in the same session. */
type Purpose = 'list-open' | 'list-claims' | 'claim' | 'finish';

export const taskSeekerMachine = setup({
  types: types<TaskSeekerInput, TaskSeekerContext, TaskSeekerEvent, TaskSeekerEffect>(),
  delays: {
    work: ({ context }) => context.lengthsMs[context.untried[0]!] ?? Infinity,
    sleep: ({ context }) => context.nextSleepMs,
  },
  guards: {
    ...replyGuards<Purpose>(),
    hasUntried: ({ context }) => context.untried.length > 0,
    sleeps: ({ context }) => context.whenIdle === 'sleeps',
    triesAll: ({ context }) => context.whenIdle === 'sleeps' && !context.skipsClaimed,
    jitters: ({ context }) => context.jitters,
    watches: ({ context }) => watches(context),
    isFirst: ({ context }) => context.isFirst,
    isStirred: ({ context }) => context.isStirred,
  },
  actions: {
    listOpen: emit(({ context }) => submit('list-open', listing(context, 'open'))),
    listClaims: emit(({ context }) => submit('list-claims', listing(context, 'claims'))),
    noteOpen: assign(({ context, event }) => {
      const tasks = [...childrenIn(event)].sort();
      const first = context.offset % Math.max(1, tasks.length);
      return { untried: [...tasks.slice(first), ...tasks.slice(0, first)] };
    }),
    skipClaimed: assign(({ context, event }) => {
      const claimed = [...childrenIn(event)];
      return { untried: context.untried.filter((task) => !claimed.includes(task)) };
    }),
    /** The task may have been finished since it was listed. */
    claim: emit(({ context }) => {
      const isOpen = { op: 'check', path: pathOf(context, 'open'), version: -1 } as const;
      return submit('claim', { op: 'multi', ops: [isOpen, createEmpty(pathOf(context, 'claims'), 'ephemeral')] });
    }),
    announceClaimed: emit(({ context }) => ({ type: 'claimed', task: context.untried[0]! })),
    announceMissed: emit(({ context }) => ({ type: 'missed', task: context.untried[0]! })),
    skipTried: assign(({ context }) => ({ untried: context.untried.slice(1) })),
    finish: emit(({ context }) => {
      const paths = [pathOf(context, 'open'), pathOf(context, 'claims')];
      return submit('finish', { op: 'multi', ops: paths.map((path) => ({ op: 'delete', path, version: -1 })) });
    }),
    draw: emit({ type: 'draw' }),
    noteSleep: assign(({ context, event }) => ({
      nextSleepMs: 2 * context.sleepMs * (event as { draw: number }).draw,
    })),
    acquire: emit({ type: 'acquire' }),
    release: emit({ type: 'release' }),
    noteFirst: assign({ isFirst: true }),
    forgetFirst: assign({ isFirst: false }),
    stir: assign({ isStirred: true }),
    settle: assign({ isStirred: false }),
  },
}).createMachine({
  id: 'taskSeeker',
  context: ({ input }) => ({ untried: [], nextSleepMs: input.sleepMs, isFirst: false, isStirred: false, ...input }),
  initial: 'idle',
  on: { notified: { actions: 'stir' }, expired: '.stopped' },
  states: {
    idle: { tags: 'idle', description: 'hasn’t started', on: { start: 'seeking' } },
    seeking: {
      tags: 'calls',
      description: 'looks for a task',
      initial: 'listing',
      states: {
        listing: requesting(
          ['settle', 'listOpen'],
          [
            { guard: when('done', 'list-open'), target: 'listed', actions: 'noteOpen' },
            { guard: when('answered', 'list-open'), target: '#taskSeeker.sleeping' },
          ],
        ),
        listed: { always: [{ guard: 'triesAll', target: 'choosing' }, { target: 'checking' }] },
        checking: requesting('listClaims', [
          { guard: when('done', 'list-claims'), target: 'choosing', actions: 'skipClaimed' },
          { guard: when('answered', 'list-claims'), target: '#taskSeeker.sleeping' },
        ]),
        choosing: {
          always: [
            { guard: 'hasUntried', target: 'claiming' },
            { guard: 'sleeps', target: '#taskSeeker.sleeping' },
            { guard: 'watches', target: '#taskSeeker.watching' },
            { target: '#taskSeeker.queueing' },
          ],
        },
        claiming: requesting('claim', [
          { guard: when('done', 'claim'), target: 'claimed', actions: 'announceClaimed' },
          { guard: when('answered', 'claim'), target: 'choosing', actions: ['announceMissed', 'skipTried'] },
        ]),
        claimed: { always: [{ guard: 'isFirst', target: 'leavingLine' }, { target: '#taskSeeker.working' }] },
        leavingLine: { entry: ['release', 'forgetFirst'], on: { released: '#taskSeeker.working' } },
      },
    },
    working: {
      tags: 'holds',
      description: 'works',
      initial: 'busy',
      states: {
        busy: { after: { work: 'finishing' } },
        finishing: requesting('finish', [{ guard: when('answered', 'finish'), target: '#taskSeeker.seeking' }]),
      },
    },
    sleeping: {
      tags: 'backs-off',
      description: 'sleeps',
      initial: 'deciding',
      states: {
        deciding: { always: [{ guard: 'jitters', target: 'drawing' }, { target: 'asleep' }] },
        drawing: { entry: 'draw', on: { drawn: { target: 'asleep', actions: 'noteSleep' } } },
        asleep: { after: { sleep: '#taskSeeker.seeking' } },
      },
    },
    watching: { tags: 'waits', description: 'watches the list', always: { guard: 'isStirred', target: 'seeking' } },
    queueing: {
      tags: 'waits',
      description: 'waits in line',
      entry: 'acquire',
      on: { held: { target: 'seeking', actions: 'noteFirst' }, failed: 'sleeping' },
    },
    stopped: { tags: 'lost', description: 'has lost its session', type: 'final' },
  },
});

function watches({ whenIdle, isFirst }: TaskSeekerContext): boolean {
  return whenIdle === 'watches' || isFirst;
}

function listing(context: TaskSeekerContext, list: 'open' | 'claims'): Request {
  return { op: 'getChildren', path: joinPath(context.path, list), watch: watches(context) };
}

function pathOf({ path, untried }: TaskSeekerContext, list: 'open' | 'claims'): string {
  return joinPath(joinPath(path, list), untried[0]!);
}
