/**
 * KazooRetry applied to a connection: when it reconnects, and what the client is told.
 * No lesson runs it, but `zootrope figure --machine kazooConnection` draws it.
 *
 * Statechart:
 *   ∥ thread
 *     ● dialling   ──opened─────────────────────────────────▶ serving
 *                  ──failed─────────────────────────────────▶ weighing
 *       serving    ──dropped────────────────────────────────▶ weighing
 *       weighing   ──always [isExhausted]───────────────────▶ ended
 *                  ──always [else]──────────────────────────▶ drawing
 *       drawing    ──drawn──────────────────────────────────▶ sleeping
 *       sleeping   ──after sleep────────────────────────────▶ dialling
 *       ended      ──restarted──────────────────────────────▶ dialling
 *   ∥ belief
 *     ● lost       ──opened─────────────────────────────────▶ connected
 *       connected  ──dropped────────────────────────────────▶ suspended
 *       suspended  ──opened─────────────────────────────────▶ connected
 *                  ──after lostAfter, always [isExhausted]──▶ lost
 *
 * As written, the client learns that its session is lost when it reaches the ensemble again, or when the tries run out,
 * after which it stops reconnecting until it is restarted. With unlimited tries it learns nothing while it is cut off.
 * The corrected version reports the loss by its own clock, and keeps reconnecting.
 *
 * Source: kazoo 2.8.0, `ConnectionHandler.zk_loop`, `_connect_loop`, `_connect_attempt`; kazoo issue #62. Corrected: Apache
 * Curator, `ConnectionStateManager`.
 */

import { assign, emit, setup } from 'xstate';
import { types, type DrawResult } from '../plan.ts';
import { nextWait, type Backoff, type BackoffWait } from './backoff.ts';

interface KazooConnectionInput {
  /** The attempts allowed between two connections, counting the one that ended. May be Infinity. */
  totalCalls: number;
  backoff: Backoff;
  /** After this long without a connection it says that the session is lost; Infinity: it waits to be told. */
  lostAfterMs: number;
}

interface KazooConnectionContext extends KazooConnectionInput {
  /** Since the last connection. */
  failures: number;
  wait: BackoffWait | undefined;
}

type KazooConnectionEvent =
  | { type: 'opened' }
  /** Every server was dialled, and none answered. */
  | { type: 'failed' }
  | { type: 'dropped' }
  | DrawResult
  /** The program calls `restart()`. */
  | { type: 'restarted' };
type KazooConnectionEffect = { type: 'dial' | 'draw' | 'connected' | 'suspended' | 'lost' };

export const kazooConnectionMachine = setup({
  types: types<KazooConnectionInput, KazooConnectionContext, KazooConnectionEvent, KazooConnectionEffect>(),
  delays: {
    sleep: ({ context }) => context.wait!.delayMs,
    lostAfter: ({ context }) => context.lostAfterMs,
  },
  guards: { isExhausted: ({ context }) => context.failures >= context.totalCalls },
  actions: {
    dial: emit({ type: 'dial' }),
    draw: emit({ type: 'draw' }),
    reset: assign({ failures: 0, wait: undefined }),
    countFailure: assign(({ context }) => ({ failures: context.failures + 1 })),
    plan: assign(({ context, event }) => ({
      wait: nextWait(context.backoff, context.wait, (event as { draw: number }).draw),
    })),
    announceConnected: emit({ type: 'connected' }),
    announceSuspended: emit({ type: 'suspended' }),
    announceLost: emit({ type: 'lost' }),
  },
}).createMachine({
  id: 'kazooConnection',
  context: ({ input }) => ({ failures: 0, wait: undefined, ...input }),
  type: 'parallel',
  states: {
    thread: {
      initial: 'dialling',
      states: {
        dialling: {
          tags: 'waits',
          description: 'connects',
          entry: 'dial',
          on: {
            opened: { target: 'serving', actions: 'reset' },
            failed: { target: 'weighing', actions: 'countFailure' },
          },
        },
        serving: {
          tags: 'holds',
          description: 'is connected',
          on: { dropped: { target: 'weighing', actions: 'countFailure' } },
        },
        weighing: { always: [{ guard: 'isExhausted', target: 'ended' }, { target: 'drawing' }] },
        drawing: {
          tags: 'backs-off',
          description: 'waits to connect again',
          entry: 'draw',
          on: { drawn: { target: 'sleeping', actions: 'plan' } },
        },
        sleeping: { tags: 'backs-off', description: 'waits to connect again', after: { sleep: 'dialling' } },
        ended: {
          tags: 'lost',
          description: 'has given up',
          on: { restarted: { target: 'dialling', actions: 'reset' } },
        },
      },
    },
    belief: {
      initial: 'lost',
      states: {
        lost: {
          tags: 'lost',
          description: 'has lost its session',
          on: { opened: { target: 'connected', actions: 'announceConnected' } },
        },
        connected: {
          tags: 'holds',
          description: 'is connected',
          on: { dropped: { target: 'suspended', actions: 'announceSuspended' } },
        },
        suspended: {
          tags: 'doubtful',
          description: 'is disconnected',
          always: { guard: 'isExhausted', target: 'lost', actions: 'announceLost' },
          on: { opened: { target: 'connected', actions: 'announceConnected' } },
          after: { lostAfter: { target: 'lost', actions: 'announceLost' } },
        },
      },
    },
  },
});
