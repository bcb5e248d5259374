/**
 * A client that reads a value from a znode, works with it for a while, and then acts on it, such as by shipping a
 * parcel.
 *
 * Statechart:
 *   * in any state  ╌╌told╌╌
 *   ● idle          ──start [waits]──────────────▶ waiting
 *                   ──start [syncs]──────────────▶ syncing
 *                   ──start [else]───────────────▶ reading
 *     waiting       ──after wait─────────────────▶ reading
 *     syncing       ──replied [isDone]───────────▶ reading
 *                   ──replied [isLost]───────────▶ syncing
 *                   ──replied [else]─────────────▶ refused
 *     refused       ──after wait─────────────────▶ syncing
 *     reading       ──replied [isTooOld | else]──▶ waiting
 *                   ──replied [isMarked]─────────▶ acted
 *                   ──replied [isDone]───────────▶ working
 *     working       ──after work [marks]─────────▶ marking
 *                   ──after work [else]──────────▶ acted
 *     marking       ──replied [isDone]───────────▶ acted
 *                   ──replied [else]─────────────▶ reading
 *   ◉ acted
 *
 * A read is answered from one server's copy, which may be older than a change that the client has just been told about.
 * Waiting first is only a guess. `sync` makes a follower catch up before it answers. A client that knows the version
 * can read until it appears. None of these helps if the value changes after the read. For that, the reader writes a
 * mark with the version it read before it acts, and ZooKeeper rejects the mark if there is a newer version.
 *
 * Source: ZooKeeper Programmer's Guide, "Consistency Guarantees"; `ZooKeeper.sync` and `setData` of the Java client.
 */

import { assign, emit, setup } from 'xstate';
import { submit, type Replied, type Submit } from '../session/events.ts';
import { requesting, statIn, textData, valueIn } from '../session/replies.ts';
import { recording, types } from '../plan.ts';
import { knows, type Knows, type WriterResult } from './writer.ts';

export interface ReaderInput {
  path: string;
  /** How it guards against stale values. */
  care: 'none' | 'waits' | 'syncs' | 'readsUntilTold' | 'marks';
  /** How long it waits before it reads, or reads again. */
  waitMs: number;
  /** How long it works between reading and acting. */
  workMs: number;
  /** What a reader that `marks` adds to the znode's value before it acts. */
  mark: string;
}

interface ReaderContext extends ReaderInput {
  value: string;
  /** The version of the value it has read; -1 before that. */
  version: number;
  toldVersion: number;
}

type ReaderEvent = { type: 'start' } | WriterResult | Replied;

type ReaderEffect =
  | Submit<'sync' | 'read' | 'mark'>
  | Knows
  /** What is done can't be undone. */
  | { type: 'acts'; value: string; version: number };

export const readerMachine = setup({
  types: types<ReaderInput, ReaderContext, ReaderEvent, ReaderEffect>(),
  delays: { wait: ({ context }) => context.waitMs, work: ({ context }) => context.workMs },
  guards: {
    waits: ({ context }) => context.care === 'waits',
    syncs: ({ context }) => context.care === 'syncs',
    marks: ({ context }) => context.care === 'marks',
    isDone: ({ event }) => event.type === 'replied' && event.error === null,
    isLost: ({ event }) => event.type === 'replied' && event.error === 'ConnectionLoss',
    isTooOld: ({ context, event }) =>
      context.care === 'readsUntilTold' && isRead(event) && statIn(event).version < context.toldVersion,
    /** Its own mark was taken, though the answer got lost. */
    isMarked: ({ context, event }) => isRead(event) && valueIn(event).value === marked(context),
  },
  actions: {
    noteTold: assign(({ event }) => ({ toldVersion: (event as WriterResult).version })),
    sync: emit(({ context: { path } }) => submit('sync', { op: 'sync', path })),
    read: emit(({ context: { path } }) => submit('read', { op: 'getData', path, watch: false })),
    keep: assign(({ event }) => valueIn(event)),
    know: emit(({ context, event }) => knows(context.value, event)),
    mark: emit(({ context }) => {
      const { path, version } = context;
      return submit('mark', { op: 'setData', path, data: textData(marked(context)), version });
    }),
    act: emit(({ context: { value, version } }) => ({ type: 'acts', value, version })),
  },
}).createMachine({
  id: 'reader',
  context: ({ input }) => ({ value: '', version: -1, toldVersion: -1, ...input }),
  meta: recording<ReaderContext>({
    value: ({ value, version }) => (version < 0 ? null : value),
    version: ({ version }) => (version < 0 ? null : version),
  }),
  initial: 'idle',
  on: { told: { actions: 'noteTold' } },
  states: {
    idle: {
      tags: 'idle',
      description: 'hasn’t looked',
      on: {
        start: [{ guard: 'waits', target: 'waiting' }, { guard: 'syncs', target: 'syncing' }, { target: 'reading' }],
      },
    },
    waiting: { tags: 'waits', description: 'waits before it reads', after: { wait: 'reading' } },
    syncing: {
      tags: 'calls',
      description: 'asks its server to catch up',
      ...requesting('sync', [
        { guard: 'isDone', target: 'reading' },
        { guard: 'isLost', target: 'syncing', reenter: true },
        { target: 'refused' },
      ]),
    },
    // Its session has expired, maybe permanently, so retrying at once would loop forever.
    refused: { tags: 'waits', description: 'waits before it asks again', after: { wait: 'syncing' } },
    reading: {
      tags: 'calls',
      description: 'reads',
      ...requesting('read', [
        { guard: 'isTooOld', target: 'waiting' },
        { guard: 'isMarked', target: 'acted' },
        { guard: 'isDone', target: 'working', actions: ['keep', 'know'] },
        // Another connection may lead to a server that is further behind.
        { target: 'waiting' },
      ]),
    },
    working: {
      tags: 'holds',
      description: 'works with what it has read',
      after: { work: [{ guard: 'marks', target: 'marking' }, { target: 'acted' }] },
    },
    marking: {
      tags: 'calls',
      description: 'names the version it read',
      entry: 'mark',
      on: { replied: [{ guard: 'isDone', target: 'acted' }, { target: 'reading' }] },
    },
    acted: { tags: 'done', description: 'is done', type: 'final', entry: 'act' },
  },
});

function isRead(event: ReaderEvent): boolean {
  return event.type === 'replied' && event.error === null && event.body.op === 'getData';
}

function marked({ value, mark }: ReaderContext): string {
  return `${value}, ${mark}`;
}
