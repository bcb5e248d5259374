/**
 * The published quorum operation: it succeeds when a quorum of nodes has applied it, and is rolled back otherwise.
 *
 * Statechart:
 *   ● idle       ──call────────────────────────────────────▶ executing
 *     executing  ──cancel [isCancelled], always [hasAll]───▶ idle
 *                ──always [hasQuorum]──────────────────────▶ lingering
 *                ╌╌applied, refused, after timeout╌╌
 *     lingering  ──cancel [isCancelled], after stragglers──▶ idle
 *
 * It sends to all nodes at once, with one timeout. With a quorum, it waits briefly for stragglers, ignores their
 * results, and rolls back the nodes that had failed. Without one, it waits for every answer or the timeout, and rolls
 * back the nodes that reported success. A node that applied the operation but couldn't say so is never rolled back.
 * Rollbacks aren't awaited, since the published code omits them. If the caller cancels, the coordinator stops too. Any
 * quorum size is accepted, even one of three.
 *
 * Source: "Distributed Systems: Hard Lessons from Production", quorum operation with rollback.
 */

import { setup } from 'xstate';
import { settled, failure, type Call, type Cancel, type Outcome, type Settled } from '../calls/layer.ts';
import { planAction, updates, types, post, type Plan, type Post } from '../plan.ts';
import type { QuorumConfig } from './votes.ts';

interface QuorumInput extends QuorumConfig {
  name: string;
  /** For each node; 5,000 in the source. */
  timeoutMs: number;
  /** How long it waits for stragglers once it has a quorum; 100 in the source. */
  stragglerMs: number;
}

export const quorumAsWritten = { timeoutMs: 5000, stragglerMs: 100 };

interface NodeResult {
  node: string;
  status: 'success' | 'failed' | 'timeout';
}

interface Quorum extends QuorumInput {
  call: Call;
  results: readonly NodeResult[];
}

type QuorumEvent = Call | Cancel | { type: 'applied' | 'refused'; op: string; from: string };

type QuorumEffect =
  | Post<{ type: 'apply' | 'rollback'; op: string; what: string }>
  | Settled
  /** The results that it based its decision on, for the trace. */
  | { type: 'concluded'; op: string; results: readonly NodeResult[] };

type Step = Plan<Quorum, QuorumEffect>;

const act = planAction<Quorum, QuorumEvent, QuorumEffect>;
const none: Call = { type: 'call', call: '', from: '' };

export const quorumAsWrittenMachine = setup({
  types: types<QuorumInput, Quorum, QuorumEvent, QuorumEffect>(),
  delays: {
    timeout: ({ context }) => context.timeoutMs,
    stragglers: ({ context }) => context.stragglerMs,
  },
  guards: {
    isOurs: ({ context, event }) => (event as { op: string }).op === context.call.call,
    isCancelled: ({ context, event }) => (event as Cancel).call === context.call.call,
    hasQuorum: ({ context }) => nodesWith(context, 'success').length >= context.quorum,
    hasAll: ({ context }) => context.results.length === context.nodes.length,
  },
  actions: {
    execute: act(({ nodes }, call: Call) => ({
      change: { call, results: [] },
      effects: messagesTo(call, nodes, 'apply'),
    })),
    noteSuccess: act((context, { from }: { from: string }) => noted(context, [from], 'success')),
    noteFailure: act((context, { from }: { from: string }) => noted(context, [from], 'failed')),
    timeOutTheRest: act((context) => {
      const silent = context.nodes.filter((node) => !context.results.some((result) => result.node === node));
      return noted(context, silent, 'timeout');
    }),
    succeed: act((context) =>
      concluded(context, { type: 'succeeded' }, [...nodesWith(context, 'failed'), ...nodesWith(context, 'timeout')]),
    ),
    // It claims that nothing has changed, which may be false.
    fail: act((context) => concluded(context, failure('failed', true), nodesWith(context, 'success'))),
  },
}).createMachine({
  id: 'quorumAsWritten',
  context: ({ input }) => ({ call: none, results: [], ...input }),
  initial: 'idle',
  states: {
    idle: { tags: 'idle', description: 'is idle', on: { call: { target: 'executing', actions: 'execute' } } },
    executing: {
      tags: 'calls',
      description: 'asks the replicas',
      always: [
        { guard: 'hasQuorum', target: 'lingering' },
        { guard: 'hasAll', target: 'idle', actions: 'fail' },
      ],
      on: {
        applied: { guard: 'isOurs', actions: 'noteSuccess' },
        refused: { guard: 'isOurs', actions: 'noteFailure' },
        cancel: { guard: 'isCancelled', target: 'idle' },
      },
      after: { timeout: { actions: 'timeOutTheRest' } },
    },
    lingering: {
      tags: 'waits',
      description: 'waits for stragglers',
      on: { cancel: { guard: 'isCancelled', target: 'idle' } },
      after: { stragglers: { target: 'idle', actions: 'succeed' } },
    },
  },
});

function nodesWith({ results }: Quorum, status: NodeResult['status']): string[] {
  return results.filter((result) => result.status === status).map(({ node }) => node);
}

function noted({ results }: Quorum, nodes: readonly string[], status: NodeResult['status']): Step {
  return updates({ results: [...results, ...nodes.map((node) => ({ node, status }))] });
}

function messagesTo({ call, payload }: Call, nodes: readonly string[], type: 'apply' | 'rollback'): QuorumEffect[] {
  return nodes.map((to) => post(to, { type, op: call, what: payload! }));
}

function concluded({ call, results }: Quorum, outcome: Outcome, undo: readonly string[]): Step {
  const conclusion: QuorumEffect = { type: 'concluded', op: call.call, results };
  return {
    change: { call: none },
    effects: [conclusion, ...messagesTo(call, undo, 'rollback'), settled(call, outcome)],
  };
}
