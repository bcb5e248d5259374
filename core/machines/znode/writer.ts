/**
 * A client that keeps a value in a znode. Once a change is confirmed, it notifies another client outside ZooKeeper, as
 * a phone call, a queue or an HTTP request would.
 *
 * Statechart:
 *   ● idle      ──start──────────────────▶ creating
 *     creating  ──replied [isConfirmed]──▶ resting
 *               ──replied [isUnknown]────▶ creating
 *     resting   ──change─────────────────▶ writing
 *     writing   ──replied [isConfirmed]──▶ telling
 *               ──replied [isUnknown]────▶ writing
 *               ──replied [else]─────────▶ resting
 *     telling   ──change─────────────────▶ writing
 *               ──after tell─────────────▶ resting
 *
 * The message includes the znode's new version, so that the reader can detect a stale value. Each write is conditional
 * on the previous version, so it never overwrites another client's change.
 *
 * Source: ZooKeeper Programmer's Guide, "Consistency Guarantees", on Simultaneously Consistent Cross-Client Views.
 */

import { assign, emit, setup } from 'xstate';
import { submit, type Replied, type Submit } from '../session/events.ts';
import { requesting, statIn, textData } from '../session/replies.ts';
import { types, post, type Post } from '../plan.ts';

export interface WriterInput {
  path: string;
  /** What the znode is created with. */
  value: string;
  /** The address that is told of a change. */
  tells: string;
  /** How long it takes between the confirmation and the message. */
  tellAfterMs: number;
}

interface WriterContext extends WriterInput {
  version: number;
}

type WriterEvent = { type: 'start' } | { type: 'change'; value: string } | Replied;

/** A value of the znode, and the change that it came with: written and confirmed, or read. */
export interface Knows {
  type: 'knows';
  value: string;
  version: number;
  zxid: number;
}

export interface WriterResult {
  type: 'told';
  version: number;
}

type WriterEffect = Submit<'write'> | Knows | Post<WriterResult>;

export const writerMachine = setup({
  types: types<WriterInput, WriterContext, WriterEvent, WriterEffect>(),
  delays: { tell: ({ context }) => context.tellAfterMs },
  guards: {
    isConfirmed: ({ event }) => event.type === 'replied' && event.error === null,
    isUnknown: ({ event }) => event.type === 'replied' && event.error === 'ConnectionLoss',
  },
  actions: {
    create: emit(({ context: { path, value } }) =>
      submit('write', { op: 'create2', path, data: textData(value), mode: 'persistent' }),
    ),
    write: emit(({ context: { path, value, version } }) =>
      submit('write', { op: 'setData', path, data: textData(value), version }),
    ),
    keepValue: assign(({ event }) => ({ value: (event as { value: string }).value })),
    keepVersion: assign(({ event }) => ({ version: statIn(event).version })),
    know: emit(({ context, event }) => knows(context.value, event)),
    tell: emit(({ context: { tells, version } }) => post(tells, { type: 'told', version })),
  },
}).createMachine({
  id: 'writer',
  context: ({ input }) => ({ version: 0, ...input }),
  initial: 'idle',
  states: {
    idle: { tags: 'idle', description: 'hasn’t started', on: { start: 'creating' } },
    creating: {
      tags: 'calls',
      description: 'creates the znode',
      ...requesting('create', [
        { guard: 'isConfirmed', target: 'resting', actions: ['keepVersion', 'know'] },
        { guard: 'isUnknown', target: 'creating', reenter: true },
      ]),
    },
    resting: {
      tags: 'holds',
      description: 'knows the value',
      on: { change: { target: 'writing', actions: 'keepValue' } },
    },
    writing: {
      tags: 'calls',
      description: 'writes a new value',
      ...requesting('write', [
        { guard: 'isConfirmed', target: 'telling', actions: ['keepVersion', 'know'] },
        { guard: 'isUnknown', target: 'writing', reenter: true },
        // Either another client changed it, or this write succeeded and its reply was lost.
        { target: 'resting' },
      ]),
    },
    telling: {
      tags: 'holds',
      description: 'is about to tell others',
      on: { change: { target: 'writing', actions: ['tell', 'keepValue'] } },
      after: { tell: { target: 'resting', actions: 'tell' } },
    },
  },
});

export function knows(value: string, reply: object): Knows {
  const { version, mzxid: zxid } = statIn(reply);
  return { type: 'knows', value, version, zxid };
}
