/**
 * A node that applies and rolls back operations, as the published quorum code assumes.
 *
 * Statechart:
 *   ● serving  ╌╌apply, rollback, read, worked╌╌
 *
 * It executes messages in the order of arrival: it rolls back an operation that it never applied, and keeps one that
 * arrives after its rollback. An operation either sets a value (`Y`), whose rollback restores the previous one, or adds
 * to it (`+1`), whose rollback subtracts.
 *
 * Source: "Distributed Systems: Hard Lessons from Production", quorum operation with rollback.
 */

import { setup } from 'xstate';
import { planAction, emits, types, post, type Plan, type Post, type Work, type Worked } from '../plan.ts';

/** How a node responds: normally, by refusing, or by applying the operation and losing the connection. */
export type Reaction = 'answers' | 'refuses' | 'resets';

/** Every kind of replica answers a plain read, even one that refuses writes. */
export type Read = { type: 'read'; from: string };
export type Found = { type: 'found'; value: string };

export interface QuorumReplicaInput {
  reaction: Reaction;
  /** The delay between acting and answering; 0 by default. */
  answerMs?: number;
}

interface Replica extends Required<QuorumReplicaInput> {
  value: string;
  /** What was there before an operation. */
  before: Readonly<Record<string, string>>;
  askedBy: Readonly<Record<string, string>>;
}

/** `what`: `+1` to add one, anything else to set it. */
type QuorumReplicaEvent = { type: 'apply' | 'rollback'; op: string; what: string; from: string } | Read | Worked;

type QuorumReplicaEffect =
  | Post<{ type: 'applied' | 'refused'; op: string } | Found>
  | Work
  /** Its current value, for the trace. */
  | { type: 'has'; value: string };

type Step = Plan<Replica, QuorumReplicaEffect>;
type Operation = { op: string; what: string; from: string };

const act = planAction<Replica, QuorumReplicaEvent, QuorumReplicaEffect>;

export const quorumReplicaMachine = setup({
  types: types<QuorumReplicaInput, Replica, QuorumReplicaEvent, QuorumReplicaEffect>(),
  guards: { refuses: ({ context }) => context.reaction === 'refuses' },
  actions: {
    apply: act(apply),
    refuse: act((_, { op, from }: Operation) => emits(post(from, { type: 'refused', op }))),
    rollBack: act(rollBack),
    show: act(({ value }, { from }: Read) => emits(post(from, { type: 'found', value }))),
    answer: act((context, { id }: Worked) => emits(answer(context, context.askedBy[id]!, id))),
  },
}).createMachine({
  id: 'quorumReplica',
  context: ({ input }) => ({ answerMs: 0, ...input, value: '0', before: {}, askedBy: {} }),
  initial: 'serving',
  states: {
    serving: {
      tags: 'idle',
      description: 'is ready',
      on: {
        apply: [{ guard: 'refuses', actions: 'refuse' }, { actions: 'apply' }],
        rollback: { actions: 'rollBack' },
        read: { actions: 'show' },
        worked: { actions: 'answer' },
      },
    },
  },
});

/** @returns the value after an operation is applied or undone. */
export function changed(value: string, what: string, sign = 1): string {
  return what.startsWith('+') ? String(Number(value) + sign * Number(what)) : what;
}

function answer({ reaction }: Replica, to: string, op: string): QuorumReplicaEffect {
  return post(to, { type: reaction === 'resets' ? 'refused' : 'applied', op });
}

function apply(context: Replica, { op, what, from }: Operation): Step {
  const value = changed(context.value, what);
  const change = {
    value,
    before: { ...context.before, [op]: context.value },
    askedBy: { ...context.askedBy, [op]: from },
  };
  const answers: QuorumReplicaEffect =
    context.answerMs > 0 ? { type: 'work', id: op, forMs: context.answerMs } : answer(context, from, op);
  return { change, effects: [{ type: 'has', value }, answers] };
}

function rollBack(context: Replica, { op, what }: Operation): Step {
  const value = what.startsWith('+') ? changed(context.value, what, -1) : (context.before[op] ?? context.value);
  return { change: { value }, effects: [{ type: 'has', value }] };
}
