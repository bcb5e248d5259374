/**
 * A job that every replica's scheduler starts, and that should run once: it works through its items under a lock.
 *
 * Statechart:
 *   ● idle       ──due [needsLock]────────────────────▶ waiting
 *                ──due [isLeader]─────────────────────▶ working
 *                ──due [else]─────────────────────────▶ skipped
 *                ╌╌lead, stepDown╌╌
 *     waiting    ──held [hasNote]─────────────────────▶ checking
 *                ──held [else]────────────────────────▶ working
 *                ──failed─────────────────────────────▶ skipped
 *                ╌╌queued╌╌
 *     checking   ──replied [isMissing & notesBefore]──▶ noting
 *                ──replied [isMissing]────────────────▶ working
 *                ──replied [isLost]───────────────────▶ checking
 *                ──replied [isOurs]───────────────────▶ skipped
 *     working    ──after item [hasMore]───────────────▶ working
 *                ──after item [notesAfter]────────────▶ noting
 *                ──after item [else]──────────────────▶ lingering
 *     noting     ──replied [isWritten & notesBefore]──▶ working
 *                ──replied [isLost]───────────────────▶ noting
 *                ──replied [isOurs]───────────────────▶ lingering
 *     lingering  ──after linger───────────────────────▶ done
 *     done       ╌╌released╌╌
 *     skipped    ╌╌released╌╌
 *
 * A lock keeps two runs from overlapping, but has no record of the first, so the next holder runs the job again.
 * Skipping when the lock is taken, holding it longer and leaving the job to a leader only narrow the gap. A note, which
 * is a persistent znode for this run of the job, outlives the lock and its holder. A crash between job and note repeats
 * items if the note is written after the job, and skips some if it is written before.
 *
 * Source: ZooKeeper recipes, "Locks"; ShedLock issues 6 and 8.
 */

import { and, assign, emit, setup } from 'xstate';
import { submit, type Replied, type Submit } from '../session/events.ts';
import { requesting, createEmpty } from '../session/replies.ts';
import { types } from '../plan.ts';

export interface ScheduledJobInput {
  items: number;
  itemMs: number;
  /** When it is due, it `waits` for the lock, `tries` it and skips the job if it's taken, or runs only if it `leads`. */
  gate: 'waits' | 'tries' | 'leads';
  /** How long it keeps the lock after the job; 0 by default. */
  lingerMs?: number;
  /** The znode that says the job has run, and when it is created. Without one, nothing is checked. */
  note?: { path: string; when: 'before' | 'after' };
  /** Gives each item an idempotency key: this prefix and the item's number. */
  keyPrefix?: string;
}

interface ScheduledJobContext extends ScheduledJobInput {
  isLeader: boolean;
  finished: number;
}

type ScheduledJobEvent =
  | { type: 'due' | 'held' | 'queued' | 'failed' | 'released' }
  | { type: 'lead' | 'stepDown' }
  | Replied;

type ScheduledJobEffect =
  | { type: 'acquire' | 'cancel' | 'release' | 'close' }
  | Submit<'find-note' | 'write-note'>
  /** It can't be undone. Items are counted from 1. */
  | { type: 'did'; item: number; key?: string };

export const scheduledJobMachine = setup({
  types: types<ScheduledJobInput, ScheduledJobContext, ScheduledJobEvent, ScheduledJobEffect>(),
  delays: { item: ({ context }) => context.itemMs, linger: ({ context }) => context.lingerMs ?? 0 },
  guards: {
    needsLock: ({ context }) => context.gate !== 'leads',
    isLeader: ({ context }) => context.isLeader,
    onlyTries: ({ context }) => context.gate === 'tries',
    hasNote: ({ context }) => context.note !== undefined,
    notesBefore: ({ context }) => context.note?.when === 'before',
    notesAfter: ({ context }) => context.note?.when === 'after',
    hasMore: ({ context }) => context.finished + 1 < context.items,
    // It also hears the replies to its lock's requests.
    isOurs: ({ event }) => isOurs(event),
    isLost: ({ event }) => isOurs(event) && event.error === 'ConnectionLoss',
    isMissing: ({ event }) => isOurs(event) && event.error === 'NoNode',
    isWritten: ({ event }) => isOurs(event) && event.error === null,
  },
  actions: {
    acquire: emit({ type: 'acquire' }),
    cancel: emit({ type: 'cancel' }),
    release: emit({ type: 'release' }),
    close: emit({ type: 'close' }),
    noteLeader: assign(({ event }) => ({ isLeader: event.type === 'lead' })),
    findNote: emit(({ context }) => submit('find-note', { op: 'exists', path: context.note!.path, watch: false })),
    writeNote: emit(({ context }) => submit('write-note', createEmpty(context.note!.path, 'persistent'))),
    count: assign(({ context }) => ({ finished: context.finished + 1 })),
    finish: emit(({ context: { finished: item, keyPrefix } }) => {
      return { type: 'did', item, ...(keyPrefix !== undefined && { key: `${keyPrefix}${item}` }) };
    }),
  },
}).createMachine({
  id: 'scheduledJob',
  context: ({ input }) => ({ isLeader: false, finished: 0, ...input }),
  initial: 'idle',
  states: {
    idle: {
      tags: 'idle',
      description: 'waits until the job is due',
      on: {
        lead: { actions: 'noteLeader' },
        stepDown: { actions: 'noteLeader' },
        due: [
          { guard: 'needsLock', target: 'waiting' },
          { guard: 'isLeader', target: 'working' },
          { target: 'skipped' },
        ],
      },
    },
    waiting: {
      tags: 'waits',
      description: 'waits for the lock',
      entry: 'acquire',
      on: {
        held: [{ guard: 'hasNote', target: 'checking' }, { target: 'working' }],
        queued: { guard: 'onlyTries', actions: 'cancel' },
        failed: { target: 'skipped', actions: 'close' },
      },
    },
    checking: {
      tags: 'calls',
      description: 'looks for the note',
      ...requesting('findNote', [
        { guard: and(['isMissing', 'notesBefore']), target: 'noting' },
        { guard: 'isMissing', target: 'working' },
        { guard: 'isLost', target: 'checking', reenter: true },
        { guard: 'isOurs', target: 'skipped', actions: 'release' },
      ]),
    },
    working: {
      tags: 'holds',
      description: 'runs the job',
      after: {
        item: [
          { guard: 'hasMore', target: 'working', reenter: true, actions: ['count', 'finish'] },
          { guard: 'notesAfter', target: 'noting', actions: ['count', 'finish'] },
          { target: 'lingering', actions: ['count', 'finish'] },
        ],
      },
    },
    noting: {
      tags: 'calls',
      description: 'writes the note',
      ...requesting('writeNote', [
        { guard: and(['isWritten', 'notesBefore']), target: 'working' },
        { guard: 'isLost', target: 'noting', reenter: true },
        { guard: 'isOurs', target: 'lingering' },
      ]),
    },
    lingering: {
      tags: 'holds',
      description: 'keeps the lock',
      after: { linger: { target: 'done', actions: 'release' } },
    },
    done: { tags: 'done', description: 'is done', on: { released: { actions: 'close' } } },
    skipped: { tags: 'done', description: 'skips the job', on: { released: { actions: 'close' } } },
  },
});

function isOurs(event: ScheduledJobEvent): event is Replied {
  return event.type === 'replied' && (event.id === 'find-note' || event.id === 'write-note');
}
