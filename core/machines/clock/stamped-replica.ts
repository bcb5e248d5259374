/**
 * One of two replicas that both accept writes. It stamps a write, reports it as saved, and sends the other replica a copy.
 *
 * Statechart:
 *   ● open  ╌╌save, copy, read╌╌
 *
 * Both replicas keep the write with the higher stamp, so they end up alike in whatever order the writes reach them. The
 * replica's name breaks a tie. A vector clock can't order writes that were made without knowledge of each other, so both stay.
 *
 * Source: Apache Cassandra, "Dynamo" (last write wins); DeCandia et al., Dynamo (2007), section 4.4. The hybrid clock and its
 * tie-break are those of "Distributed Systems: Hard Lessons from Production".
 */

import { setup } from 'xstate';
import { type Clocked, emits, type Plan, planAction, post, type Post, types } from '../plan.ts';
import { type CausalOrder, type VectorClock, vectorOrder, vectorTick } from './clocks.ts';
import {
  hybridAsWritten,
  hybridCompare,
  hybridReceive,
  hybridStart,
  hybridTick,
  type HybridTime,
} from './hybrid-clock.ts';

export interface StampedReplicaInput {
  name: string;
  /** The address that gets its copies. */
  peer: string;
  clock: 'wall' | 'hybrid' | 'vector';
  /** How far ahead its wall clock is. */
  offsetMs: number;
  /** Whether somebody keeps the replicas' clocks close together. The machine ignores it, but its listing says so. */
  isSynced?: boolean;
}

/** A wall clock's time has the count 0. */
export type ReplicaStamp = { time: HybridTime; by: string } | { vector: VectorClock };

interface Write {
  id: string;
  stamp: ReplicaStamp;
}

interface Replica extends StampedReplicaInput {
  hybrid: HybridTime;
  vector: VectorClock;
  rows: readonly Write[];
}

type Save = Clocked<{ type: 'save'; id: string }>;
type Copy = Clocked<Write & { type: 'copy' }>;
type Read = { type: 'read'; by: string };

type ReplicaEffect =
  | { type: 'saved'; id: string }
  /** A write's outcome here, and all that is stored now. */
  | (Write & { type: 'kept' | 'dropped'; clock: Replica['clock']; stored: readonly string[] })
  | Post<Write & { type: 'copy' }>
  | Post<{ type: 'heard'; id: string; siblings?: readonly string[] }>;

export const stampedReplicaMachine = setup({
  types: types<StampedReplicaInput, Replica, Save | Copy | Read, ReplicaEffect>(),
  actions: { save: planAction(save), merge: planAction(merge), show: planAction(show) },
}).createMachine({
  id: 'stamped-replica',
  context: ({ input }) => ({ hybrid: hybridStart, vector: {}, rows: [], ...input }),
  initial: 'open',
  states: {
    open: {
      tags: 'idle',
      description: 'keeps the higher stamp',
      on: { save: { actions: 'save' }, copy: { actions: 'merge' }, read: { actions: 'show' } },
    },
  },
});

function save(replica: Replica, { id, nowMs }: Save): Plan<Replica, ReplicaEffect> {
  const stamp = stampOf(replica, nowMs);
  const { change, effects } = merge(replica, { type: 'copy', id, stamp, nowMs });
  return { change, effects: [...effects, post(replica.peer, { type: 'copy', id, stamp }), { type: 'saved', id }] };
}

function stampOf(replica: Replica, nowMs: number): ReplicaStamp {
  const { name, clock, hybrid, vector } = replica;
  if (clock === 'vector') return { vector: vectorTick(vector, name) };
  const wallMs = wallMsOf(replica, nowMs);
  return { time: clock === 'hybrid' ? hybridTick(hybrid, wallMs) : { l: wallMs, c: 0 }, by: name };
}

function wallMsOf({ offsetMs }: Replica, nowMs: number): number {
  return Math.floor(nowMs + offsetMs);
}

function merge(replica: Replica, { id, stamp, nowMs }: Copy): Plan<Replica, ReplicaEffect> {
  const orderTo = (row: Write): CausalOrder => orderOf(stamp, row.stamp);
  const isKept = replica.rows.every((row) => ['after', 'concurrent'].includes(orderTo(row)));
  const rows = isKept ? [...replica.rows.filter((row) => orderTo(row) !== 'after'), { id, stamp }] : replica.rows;
  return {
    change: { rows, ...clockAfter(replica, stamp, nowMs) },
    effects: [
      { type: isKept ? 'kept' : 'dropped', id, stamp, clock: replica.clock, stored: rows.map((row) => row.id) },
    ],
  };
}

/** A logical clock moves past every stamp that it sees. */
function clockAfter(replica: Replica, stamp: ReplicaStamp, nowMs: number): Partial<Replica> {
  if ('vector' in stamp) {
    const counts = Object.entries(stamp.vector).filter(([name, count]) => count > (replica.vector[name] ?? 0));
    return { vector: { ...replica.vector, ...Object.fromEntries(counts) } };
  }
  if (replica.clock === 'wall') return {};
  return { hybrid: hybridReceive(hybridAsWritten, replica.hybrid, stamp.time, wallMsOf(replica, nowMs))! };
}

function orderOf(a: ReplicaStamp, b: ReplicaStamp): CausalOrder {
  if ('vector' in a && 'vector' in b) return vectorOrder(a.vector, b.vector);
  if ('vector' in a || 'vector' in b) throw new TypeError('Both replicas need the same kind of clock');
  const difference = hybridCompare(a.time, b.time) || Number(a.by > b.by) - Number(a.by < b.by);
  if (difference === 0) return 'same';
  return difference > 0 ? 'after' : 'before';
}

function show({ rows }: Replica, { by }: Read): Plan<Replica, ReplicaEffect> {
  const [id, ...siblings] = rows.map((row) => row.id);
  if (id === undefined) return emits();
  return emits(post(by, { type: 'heard', id, ...(siblings.length > 0 && { siblings }) }));
}
