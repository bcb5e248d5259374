/**
 * A node that applies and undoes each operation at most once, even if messages are duplicated, lost or reordered.
 *
 * Statechart:
 *   ● serving  ╌╌perform, undo, read, worked╌╌
 *
 * It remembers operations by id. A repeated `perform` is answered without being applied again. An `undo` that arrives
 * first leaves a tombstone, which rejects the late `perform`. Operations are additions, so undoing one preserves the
 * others.
 *
 * Source: Garcia-Molina & Salem, Sagas (1987); "Distributed Systems: Hard Lessons from Production", quorum operation,
 * corrected.
 */

import { setup } from 'xstate';
import { planAction, emits, types, post, type Plan, type Post, type Work, type Worked } from '../plan.ts';
import { changed, type Found, type QuorumReplicaInput, type Read } from './replica.ts';

interface Replica extends Required<QuorumReplicaInput> {
  value: string;
  ops: Readonly<Record<string, 'done' | 'undone'>>;
  askedBy: Readonly<Record<string, string>>;
}

/** `what`: `+1`. */
type SagaReplicaEvent = { type: 'perform' | 'undo'; op: string; what: string; from: string } | Read | Worked;

type Message =
  | { type: 'performed' | 'undone'; op: string }
  /** Definite: it is not done, and will not be. */
  | { type: 'failed'; op: string; definite: boolean };

type SagaReplicaEffect =
  | Post<Message | Found>
  | Work
  /** Its current value, for the trace. */
  | { type: 'has'; value: string };

type Step = Plan<Replica, SagaReplicaEffect>;
type Operation = { op: string; what: string; from: string };

const act = planAction<Replica, SagaReplicaEvent, SagaReplicaEffect>;
const fateOf = ({ ops }: Replica, event: object) => ops[(event as Operation).op];

export const sagaReplicaMachine = setup({
  types: types<QuorumReplicaInput, Replica, SagaReplicaEvent, SagaReplicaEffect>(),
  guards: {
    refuses: ({ context }) => context.reaction === 'refuses',
    isDone: ({ context, event }) => fateOf(context, event) === 'done',
    isUndone: ({ context, event }) => fateOf(context, event) === 'undone',
  },
  actions: {
    perform: act(perform),
    answer: act((replica, { op, from }: Operation) => emits(post(from, answerTo(replica, op)))),
    answerAtLast: act((replica, { id }: { id: string }) => emits(post(replica.askedBy[id]!, answerTo(replica, id)))),
    refuse: act((_, { op, from }: Operation) => emits(post(from, { type: 'failed', op, definite: true }))),
    undo: act(undo),
    show: act(({ value }, { from }: Read) => emits(post(from, { type: 'found', value }))),
    bury: act(({ ops }, { op, from }: Operation) => ({
      change: { ops: { ...ops, [op]: 'undone' } },
      effects: [post(from, { type: 'undone', op })],
    })),
    confirm: act((_, { op, from }: Operation) => emits(post(from, { type: 'undone', op }))),
  },
}).createMachine({
  id: 'sagaReplica',
  context: ({ input }) => ({ answerMs: 0, ...input, value: '0', ops: {}, askedBy: {} }),
  initial: 'serving',
  states: {
    serving: {
      tags: 'idle',
      description: 'is ready',
      on: {
        perform: [
          { guard: 'isDone', actions: 'answer' },
          { guard: 'isUndone', actions: 'refuse' },
          { guard: 'refuses', actions: 'refuse' },
          { actions: 'perform' },
        ],
        undo: [{ guard: 'isDone', actions: 'undo' }, { guard: 'isUndone', actions: 'confirm' }, { actions: 'bury' }],
        read: { actions: 'show' },
        worked: { actions: 'answerAtLast' },
      },
    },
  },
});

/** The operation may have been undone by the time it is answered. */
function answerTo(replica: Replica, op: string): Message {
  if (fateOf(replica, { op }) !== 'done') return { type: 'failed', op, definite: true };
  return replica.reaction === 'resets' ? { type: 'failed', op, definite: false } : { type: 'performed', op };
}

function perform(replica: Replica, { op, what, from }: Operation): Step {
  const value = changed(replica.value, what);
  const ops = { ...replica.ops, [op]: 'done' } as const;
  const answered: SagaReplicaEffect =
    replica.answerMs > 0
      ? { type: 'work', id: op, forMs: replica.answerMs }
      : post(from, answerTo({ ...replica, ops }, op));
  return {
    change: { value, ops, askedBy: { ...replica.askedBy, [op]: from } },
    effects: [{ type: 'has', value }, answered],
  };
}

function undo({ value: before, ops }: Replica, { op, what, from }: Operation): Step {
  const value = changed(before, what, -1);
  return {
    change: { value, ops: { ...ops, [op]: 'undone' } },
    effects: [{ type: 'has', value }, post(from, { type: 'undone', op })],
  };
}
