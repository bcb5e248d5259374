/**
 * The lag between two replicas: it holds each message from the other replica for a fixed time, and then hands it to its own.
 *
 * Statechart:
 *   ● open  ╌╌copy, forward, answer, worked╌╌
 *
 * Source: Apache Cassandra, "Dynamo" (eventual consistency).
 */

import { setup } from 'xstate';
import { type Plan, planAction, types, type Work, type Worked } from '../plan.ts';

interface LagInput {
  lagMs: number;
}

type Message = { type: 'copy' | 'forward' | 'answer' };

interface Lag extends LagInput {
  /** All that have come, by the id of their wait. */
  messages: readonly Message[];
}

export const replicationLagMachine = setup({
  types: types<LagInput, Lag, Message | Worked, Message | Work>(),
  actions: { hold: planAction(hold), release: planAction(release) },
}).createMachine({
  id: 'replication-lag',
  context: ({ input }) => ({ messages: [], ...input }),
  initial: 'open',
  states: {
    open: {
      tags: 'idle',
      description: 'replicates',
      on: {
        copy: { actions: 'hold' },
        forward: { actions: 'hold' },
        answer: { actions: 'hold' },
        worked: { actions: 'release' },
      },
    },
  },
});

function hold({ messages, lagMs }: Lag, message: Message): Plan<Lag, Message | Work> {
  return {
    change: { messages: [...messages, message] },
    effects: [{ type: 'work', id: String(messages.length), forMs: lagMs }],
  };
}

function release({ messages }: Lag, { id }: Worked): Plan<Lag, Message | Work> {
  return { change: {}, effects: [messages[Number(id)]!] };
}
