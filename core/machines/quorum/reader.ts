/**
 * Reads a replicated value: it asks every node, and takes the first value on which a quorum agrees.
 *
 * Statechart:
 *   * in any state  ╌╌found╌╌
 *   ● idle          ──start──────────────▶ asking
 *     asking        ──always [isAgreed]──▶ answered
 *     answered
 *
 * Limitation: it has no timeout, and never asks again, so it waits for good if no quorum agrees.
 *
 * Source: Thomas, A Majority Consensus Approach to Concurrency Control (1979), simplified to compare values instead of timestamps.
 */

import { setup } from 'xstate';
import { planAction, updates, emits, types, post, type Post } from '../plan.ts';
import type { Found } from './replica.ts';
import { checkQuorum, type QuorumConfig } from './votes.ts';

export interface QuorumReaderInput extends QuorumConfig {
  /** What stands before a value when it is shown: `$`. */
  currency: string;
}

interface QuorumReader extends QuorumReaderInput {
  /** By node. */
  answers: Readonly<Record<string, string>>;
}

type Answer = Found & { from: string };
type QuorumReaderEvent = { type: 'start' } | Answer;
type QuorumReaderEffect = Post<{ type: 'read' }> | { type: 'sees'; value: string };

const act = planAction<QuorumReader, QuorumReaderEvent, QuorumReaderEffect>;

export const quorumReaderMachine = setup({
  types: types<QuorumReaderInput, QuorumReader, QuorumReaderEvent, QuorumReaderEffect>(),
  guards: { isAgreed: ({ context }) => agreedValue(context) !== undefined },
  actions: {
    ask: act(({ nodes }) => emits(...nodes.map((node) => post(node, { type: 'read' })))),
    note: act(({ answers }, { from, value }: Answer) => updates({ answers: { ...answers, [from]: value } })),
    report: act((context) => emits({ type: 'sees', value: agreedValue(context)! })),
  },
}).createMachine({
  id: 'quorumReader',
  context: ({ input }) => ({ answers: {}, ...checkQuorum(input) }),
  initial: 'idle',
  on: { found: { actions: 'note' } },
  states: {
    idle: { tags: 'idle', description: 'hasn’t looked', on: { start: 'asking' } },
    asking: {
      tags: 'calls',
      description: 'asks the replicas',
      entry: 'ask',
      always: { guard: 'isAgreed', target: 'answered', actions: 'report' },
    },
    answered: { tags: 'done', description: 'has an answer' },
  },
});

function agreedValue({ answers, quorum }: QuorumReader): string | undefined {
  const values = Object.values(answers);
  return values.find((value) => values.filter((other) => other === value).length >= quorum);
}
