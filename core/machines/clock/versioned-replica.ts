/**
 * One of two replicas, of which only the primary decides. A write names the version that it replaces (compare-and-set).
 *
 * Statechart:
 *   ● open  ╌╌save, forward, copy, answer, read╌╌
 *
 * The other replica forwards its writes to the primary, and reports them as saved only when the answer is back. A refusal comes
 * with what is stored. An empty replica has version 0.
 *
 * Source: ZooKeeper's `setData` with a version, which a follower forwards to the leader.
 */

import { setup } from 'xstate';
import { emits, type Plan, planAction, post, type Post, types } from '../plan.ts';
import type { Versioned } from './versioned-store.ts';

export interface VersionedReplicaInput {
  /** The address that gets its messages. */
  peer: string;
  isPrimary: boolean;
}

interface Replica extends VersionedReplicaInput {
  row: Versioned;
}

interface Write {
  id: string;
  replaces: number;
}

type Save = Write & { type: 'save' };
type Forward = Write & { type: 'forward' };
/** A copy tells of a write that was made at the primary, and an answer of one that was forwarded. */
type Decision = Write & { type: 'copy' | 'answer'; isKept: boolean; row: Versioned };
type Read = { type: 'read'; by: string };

type ReplicaEffect =
  | { type: 'saved'; id: string }
  /** For those who edit here: what is stored now. */
  | (Versioned & { type: 'shown' | 'conflict' })
  | (Write & { type: 'kept' | 'refused'; stored: readonly string[] })
  | Post<Forward | Decision | { type: 'heard'; id: string }>;

type ReplicaPlan = Plan<Replica, ReplicaEffect>;

export const versionedReplicaMachine = setup({
  types: types<VersionedReplicaInput, Replica, Save | Forward | Decision | Read, ReplicaEffect>(),
  guards: { isPrimary: ({ context }) => context.isPrimary },
  actions: {
    decide: planAction(decide),
    forward: planAction(forward),
    follow: planAction(follow),
    show: planAction(show),
  },
}).createMachine({
  id: 'versioned-replica',
  context: ({ input }) => ({ row: { id: null, version: 0 }, ...input }),
  initial: 'open',
  states: {
    open: {
      tags: 'idle',
      description: 'goes by versions',
      on: {
        save: [{ guard: 'isPrimary', actions: 'decide' }, { actions: 'forward' }],
        forward: { actions: 'decide' },
        copy: { actions: 'follow' },
        answer: { actions: 'follow' },
        read: { actions: 'show' },
      },
    },
  },
});

function decide(replica: Replica, { type, id, replaces }: Save | Forward): ReplicaPlan {
  const isKept = replaces === replica.row.version;
  const row = isKept ? { id, version: replaces + 1 } : replica.row;
  const isLocal = type === 'save';
  const decision: Decision = { type: isLocal ? 'copy' : 'answer', id, replaces, isKept, row };
  const effects: ReplicaEffect[] = [
    { type: isKept ? 'kept' : 'refused', id, replaces, stored: row.id === null ? [] : [row.id] },
    { type: 'shown', ...row },
  ];
  if (isKept || !isLocal) effects.push(post(replica.peer, decision));
  if (isLocal) effects.push(replyTo(decision));
  return { change: { row }, effects };
}

function forward({ peer }: Replica, { id, replaces }: Save): ReplicaPlan {
  return emits(post(peer, { type: 'forward', id, replaces }));
}

/** Takes over the primary's row, unless a later one has overtaken it. */
function follow(replica: Replica, decision: Decision): ReplicaPlan {
  const { row } = decision;
  const replies = decision.type === 'answer' ? [replyTo(decision)] : [];
  if (row.id === null || row.version <= replica.row.version) return emits(...replies);
  const kept: ReplicaEffect = { type: 'kept', id: row.id, replaces: row.version - 1, stored: [row.id] };
  return { change: { row }, effects: [kept, { type: 'shown', ...row }, ...replies] };
}

function replyTo({ id, isKept, row }: Decision): ReplicaEffect {
  return isKept ? { type: 'saved', id } : { type: 'conflict', ...row };
}

function show({ row: { id } }: Replica, { by }: Read): ReplicaPlan {
  return id === null ? emits() : emits(post(by, { type: 'heard', id }));
}
