/**
 * The lease table as a replicated state machine: every node decides a request the same way, at its position in the log.
 *
 * Statechart:
 *   ● applying  ╌╌acquire, renew, release, committed, redirected, restarted╌╌
 *
 * It runs beside a log node (`node-1/table` beside `node-1/log`) and proposes the requests that it receives. The
 * receiving node stamps each request with its clock, and the table's time never goes back, whichever node leads. With a
 * term of Infinity it is a plain lock that never expires.
 *
 * Source: "Distributed Systems: Hard Lessons from Production", the consensus-based lock; Lamport, Time, Clocks (1978),
 * on state machines.
 */

import { setup } from 'xstate';
import { decideLease, noLease, type LeaseAnswer, type LeaseRequest, type LeaseTable } from './lease-table.ts';
import { planAction, updates, emits, types, post, type Plan, type Post } from '../plan.ts';
import type { Command } from './replicated-log.ts';

interface LeaseReplicaInput {
  /** The table's own address, such as `node-1/table`; that of a log's node is the same with `log` for `table`. */
  name: string;
  termMs: number;
}

interface LeaseReplicaContext extends LeaseReplicaInput {
  table: LeaseTable;
  /** The greatest timestamp in the log so far. */
  clockMs: number;
}

type Asked = LeaseRequest & { from: string; nowMs: number };
/** `via`: the table that was asked, and answers. */
type Proposed = Command & { request: LeaseRequest; from: string; via: string; atMs: number };

/** Run it `clocked`. */
type LeaseReplicaEvent =
  | Asked
  | { type: 'committed'; command: Command | null }
  | { type: 'redirected'; id: string; leader: string | null }
  /** Its node has restarted, and will replay the log from the beginning. */
  | { type: 'restarted' };

type Message = LeaseAnswer | { type: 'redirected'; id: string; leader: string | null };

type LeaseReplicaEffect = { type: 'propose'; id: string; command: Proposed } | Post<Message>;

type Step = Plan<LeaseReplicaContext, LeaseReplicaEffect>;

const act = planAction<LeaseReplicaContext, LeaseReplicaEvent, LeaseReplicaEffect>;

export const leaseReplicaMachine = setup({
  types: types<LeaseReplicaInput, LeaseReplicaContext, LeaseReplicaEvent, LeaseReplicaEffect>(),
  guards: { isOfRequest: ({ event }) => event.type === 'committed' && event.command !== null },
  actions: {
    propose: act(propose),
    apply: act(apply),
    redirect: act(redirect),
    forget: act(() => updates({ table: noLease, clockMs: 0 })),
  },
}).createMachine({
  id: 'leaseReplica',
  context: ({ input }) => ({ table: noLease, clockMs: 0, ...input }),
  initial: 'applying',
  states: {
    applying: {
      tags: 'idle',
      description: 'is ready',
      on: {
        acquire: { actions: 'propose' },
        renew: { actions: 'propose' },
        release: { actions: 'propose' },
        committed: { guard: 'isOfRequest', actions: 'apply' },
        redirected: { actions: 'redirect' },
        restarted: { actions: 'forget' },
      },
    },
  },
});

/** The proposal's id identifies the requester, which needs an answer if the proposal isn't accepted. */
function propose({ name }: LeaseReplicaContext, { from, nowMs, ...request }: Asked): Step {
  const command = { type: 'lease', request, from, via: name, atMs: nowMs };
  return emits({ type: 'propose', id: `${from} ${request.id}`, command });
}

function apply(context: LeaseReplicaContext, event: { command: Proposed }): Step {
  const { request, from, via, atMs } = event.command;
  const clockMs = Math.max(context.clockMs, atMs);
  const { table, answer } = decideLease(context.table, request, clockMs, context.termMs);
  return {
    change: { table, clockMs },
    effects: via === context.name ? [post(from, answer)] : [],
  };
}

function redirect(_: LeaseReplicaContext, { id: proposal, leader }: { id: string; leader: string | null }): Step {
  const [to, id] = proposal.split(' ') as [string, string];
  const table = leader === null ? null : `${leader.slice(0, leader.lastIndexOf('/'))}/table`;
  return emits(post(to, { type: 'redirected', id, leader: table }));
}
