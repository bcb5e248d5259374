/**
 * The resource that a lock protects. If it checks fencing tokens, it rejects the writes of an earlier holder.
 *
 * Statechart:
 *   * in any state  ╌╌read╌╌
 *   ● deciding      ──always [checks]──▶ checking
 *                   ──always [else]────▶ trusting
 *     checking      ╌╌write╌╌
 *     trusting      ╌╌write╌╌
 *
 * A lock can't prevent a late write, because the holder may pause for any length of time between checking the lock and
 * writing. A resource that remembers the greatest token it has seen can. It also rejects a write without a token, which
 * could be a late one. Reads are always allowed.
 *
 * Source: Kleppmann, How to do distributed locking (2016), "Making the lock safe with fencing".
 */

import { assign, emit, setup } from 'xstate';
import { recording, types, post, type Post } from '../plan.ts';

export interface ResourceInput {
  checks: boolean;
  /** What it holds at the start; nothing if absent. */
  value?: string | null;
}

interface ResourceContext extends ResourceInput {
  /** The greatest token of any accepted write; 0 before the first. */
  latest: number;
  /** What was written last. */
  value: string | null;
}

/** `token`: the writer's fencing token, such as the czxid of its lock's znode; absent when its lock gives none. */
export interface Write {
  type: 'write';
  /** Its name in the run: `ana#1`. */
  write: string;
  token?: number;
  value: string;
}

/** Sends a write whose value is by default its own name. */
export function postWrite(to: string, write: string, token: number | undefined, value = write): Post<Write> {
  return post(to, { type: 'write', write, value, ...(token !== undefined && { token }) });
}

/** `read`: its id in the run, like a write's. */
export interface ResourceRead {
  type: 'read';
  read: string;
}

type ResourceEvent = (Write | ResourceRead) & { from: string };

type ResourceEffect =
  | Post<{ type: 'found'; read: string; value: string | null }>
  | Post<{ type: 'written'; write: string }>
  /** `latest`: the greatest token seen, which exceeds the write's. */
  | Post<{ type: 'refused'; write: string; latest: number }>;

export const resourceMachine = setup({
  types: types<ResourceInput, ResourceContext, ResourceEvent, ResourceEffect>(),
  guards: {
    checks: ({ context }) => context.checks,
    /** One holder may write more than once. */
    isCurrent: ({ context, event }) => ((event as Write).token ?? -1) >= context.latest,
  },
  actions: {
    take: assign(({ context, event }) => {
      const { token = 0, value } = event as Write;
      return { latest: Math.max(context.latest, token), value };
    }),
    confirm: emit(({ event }) => post(event.from, { type: 'written', write: (event as Write).write })),
    refuse: emit(({ context: { latest }, event }) =>
      post(event.from, { type: 'refused', write: (event as Write).write, latest }),
    ),
    show: emit(({ context: { value }, event }) =>
      post(event.from, { type: 'found', read: (event as ResourceRead).read, value }),
    ),
  },
}).createMachine({
  id: 'resource',
  context: ({ input }) => ({ latest: 0, value: null, ...input }),
  meta: recording<ResourceContext>({
    value: ({ value }) => value,
    highest: ({ latest }) => latest,
  }),
  initial: 'deciding',
  on: { read: { actions: 'show' } },
  states: {
    deciding: { always: [{ guard: 'checks', target: 'checking' }, { target: 'trusting' }] },
    checking: {
      tags: 'holds',
      description: 'looks at fencing tokens',
      on: { write: [{ guard: 'isCurrent', actions: ['take', 'confirm'] }, { actions: 'refuse' }] },
    },
    trusting: { tags: 'idle', description: 'takes every write', on: { write: { actions: ['take', 'confirm'] } } },
  },
});
