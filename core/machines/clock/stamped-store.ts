/**
 * A store of one value, to which several servers write: it keeps the write with the later stamp.
 *
 * Statechart:
 *   ● open  ╌╌heard, read╌╌
 *
 * One of the clocks in the stamp decides which write is later. A wall, Lamport or hybrid clock always picks a winner,
 * and the other write is lost. On a tie, the stored value stays. A vector clock can detect concurrent writes: the store
 * then keeps both, and readers must merge them.
 *
 * Source: Apache Cassandra, "Dynamo" (last write wins); DeCandia et al., Dynamo (2007), section 4.4, for versions side by side.
 */

import { emit, setup } from 'xstate';
import { planAction, types, post, type Plan, type Post } from '../plan.ts';
import { hybridCompare } from './hybrid-clock.ts';
import type { Stamp } from './node.ts';
import { vectorOrder, type CausalOrder } from './clocks.ts';

export type DecidingClock = Exclude<keyof Stamp, 'wallMs'> | 'wall';

interface StampedStoreInput {
  clock: DecidingClock;
}

interface Write {
  id: string;
  stamp: Stamp;
}

interface StampedStoreContext extends StampedStoreInput {
  stored: readonly Write[];
}

type StampedStoreEvent =
  | (Write & { type: 'heard'; from: string })
  /** The reader's server receives the last stored write, its stamp and its siblings. */
  | { type: 'read'; by: string };

type StampedStoreEffect =
  /** A write's outcome: the clock that decided, what it said, and all that is stored now. */
  | { type: 'kept' | 'dropped'; id: string; clock: DecidingClock; time: number | null; stored: readonly string[] }
  | Post<Write & { type: 'heard'; siblings?: readonly string[] }>;

export const stampedStoreMachine = setup({
  types: types<StampedStoreInput, StampedStoreContext, StampedStoreEvent, StampedStoreEffect>(),
  guards: { isEmpty: ({ context }) => context.stored.length === 0 },
  actions: {
    decide: planAction(decided),
    show: emit(({ context, event }) => {
      const { id, stamp } = context.stored.at(-1)!;
      const siblings = context.stored.slice(0, -1).map((write) => write.id);
      const message = { type: 'heard', id, stamp, ...(siblings.length > 0 && { siblings }) } as const;
      return post((event as { by: string }).by, message);
    }),
  },
}).createMachine({
  id: 'stamped-store',
  context: ({ input }) => ({ stored: [], ...input }),
  initial: 'open',
  states: {
    open: {
      tags: 'idle',
      description: 'keeps the later write',
      on: { heard: { actions: 'decide' }, read: [{ guard: 'isEmpty' }, { actions: 'show' }] },
    },
  },
});

function decided(
  { clock, stored }: StampedStoreContext,
  { id, stamp }: Write,
): Plan<StampedStoreContext, StampedStoreEffect> {
  const orderTo = (other: Write) => orders[clock](stamp, other.stamp);
  const isKept = stored.every((other) => ['after', 'concurrent'].includes(orderTo(other)));
  const left = stored.filter((other) => !isKept || orderTo(other) !== 'after');
  const now = isKept ? [...left, { id, stamp }] : left;
  const type = isKept ? 'kept' : 'dropped';
  const ids = now.map((write) => write.id);
  return { change: { stored: now }, effects: [{ type, id, clock, time: timeOf(clock, stamp), stored: ids }] };
}

const orders: Record<DecidingClock, (a: Stamp, b: Stamp) => CausalOrder> = {
  wall: (a, b) => orderOf(a.wallMs - b.wallMs),
  lamport: (a, b) => orderOf(a.lamport - b.lamport),
  hybrid: (a, b) => orderOf(hybridCompare(a.hybrid, b.hybrid)),
  vector: (a, b) => vectorOrder(a.vector, b.vector),
};

function orderOf(difference: number): CausalOrder {
  if (difference === 0) return 'same';
  return difference > 0 ? 'after' : 'before';
}

/** Milliseconds of a clock, or a count; a vector is neither. */
function timeOf(clock: DecidingClock, { wallMs, lamport, hybrid }: Stamp): number | null {
  return { wall: wallMs, lamport, hybrid: hybrid.l, vector: null }[clock];
}
