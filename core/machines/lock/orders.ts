/**
 * A leader's work: it sends orders to several resources in turn, each with its epoch.
 *
 * Statechart:
 *   ● idle        ──lead [announces]───────────────▶ announcing
 *                 ──lead [else]────────────────────▶ ordering
 *     announcing  ──written [isLastAnswer]─────────▶ ordering
 *                 ──refused────────────────────────▶ leaving
 *                 ──stepDown───────────────────────▶ idle
 *                 ╌╌written╌╌
 *     ordering    ──refused, after pause [isDone]──▶ leaving
 *                 ──stepDown───────────────────────▶ idle
 *                 ──after pause [else]─────────────▶ ordering
 *     leaving     ──after leave────────────────────▶ done
 *   ◉ done
 *
 * A resource that checks epochs rejects an order from before the latest epoch that it has seen, but until it hears from
 * the new leader it still obeys the old one. A leader can therefore announce itself first, and give orders once every
 * resource has answered. A rejected order tells a leader that it has been replaced.
 *
 * Source: Curator Tech Note 10; ZooKeeper's own leader does the same before it serves: Junqueira, Reed, Serafini, "Zab"
 * (2011), phase 1.
 */

import { assign, emit, setup } from 'xstate';
import { planAction, types, type Post } from '../plan.ts';
import { postWrite, type Write } from './resource.ts';

export interface OrdersInput {
  name: string;
  to: readonly string[];
  everyMs: number;
  orders: number;
  /** Whether everyone must know of this leader before it gives its first order. */
  announces: boolean;
}

interface OrdersContext extends OrdersInput {
  /** The number of its term; undefined if the lock has no fencing token. */
  epoch: number | undefined;
  given: number;
  /** How many have yet to acknowledge the announcement. */
  unanswered: number;
}

type OrdersEvent =
  | { type: 'lead'; epoch?: number }
  | { type: 'stepDown' }
  | { type: 'written' | 'refused'; write: string };

type OrdersEffect = Post<Write> | { type: 'resign' | 'close' };

export const ordersMachine = setup({
  types: types<OrdersInput, OrdersContext, OrdersEvent, OrdersEffect>(),
  delays: { pause: ({ context }) => context.everyMs, leave: 500 },
  guards: {
    announces: ({ context }) => context.announces,
    isLastAnswer: ({ context }) => context.unanswered === 1,
    isDone: ({ context }) => context.given >= context.orders,
  },
  actions: {
    keepEpoch: assign(({ event }) => ({ epoch: (event as { epoch?: number }).epoch })),
    announce: planAction<OrdersContext, OrdersEvent, OrdersEffect>((context) => ({
      change: { unanswered: context.to.length },
      effects: context.to.map((to) => order(context, to, 0)),
    })),
    noteHeard: assign(({ context }) => ({ unanswered: context.unanswered - 1 })),
    count: assign(({ context }) => ({ given: context.given + 1 })),
    order: emit(({ context }) => order(context, context.to[(context.given - 1) % context.to.length]!, context.given)),
    resign: emit({ type: 'resign' }),
    close: emit({ type: 'close' }),
  },
}).createMachine({
  id: 'orders',
  context: ({ input }) => ({ epoch: undefined, given: 0, unanswered: 0, ...input }),
  initial: 'idle',
  states: {
    idle: {
      tags: 'idle',
      description: 'gives no orders',
      on: {
        lead: [
          { guard: 'announces', target: 'announcing', actions: 'keepEpoch' },
          { target: 'ordering', actions: 'keepEpoch' },
        ],
      },
    },
    announcing: {
      tags: 'calls',
      description: 'tells everyone that it leads',
      entry: 'announce',
      on: {
        written: [{ guard: 'isLastAnswer', target: 'ordering' }, { actions: 'noteHeard' }],
        refused: 'leaving',
        stepDown: 'idle',
      },
    },
    ordering: {
      tags: 'holds',
      description: 'gives orders',
      entry: ['count', 'order'],
      on: { refused: 'leaving', stepDown: 'idle' },
      after: {
        pause: [
          { guard: 'isDone', target: 'leaving' },
          { target: 'ordering', reenter: true },
        ],
      },
    },
    leaving: { tags: 'calls', description: 'steps down', entry: 'resign', after: { leave: 'done' } },
    done: { tags: 'done', description: 'is done', type: 'final', entry: 'close' },
  },
});

/** Identifies an order by its sender and number: `ana#1`. Number 0 only announces the leader. */
function order({ name, epoch }: OrdersContext, to: string, number: number): OrdersEffect {
  return postWrite(to, `${name}#${number}`, epoch);
}
