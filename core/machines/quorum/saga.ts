/**
 * A quorum operation as a saga: completed on every node if a quorum applies it, and undone on every node otherwise.
 *
 * Statechart:
 *   ● up              ──crashed───────────────────────────────────────────────▶ down
 *     ● idle          ──call──────────────────────────────────────────────────▶ performing
 *       performing    ──cancel [isOurCall], after timeout, always [isBeyond]──▶ compensating
 *                     ──crashed───────────────────────────────────────────────▶ down.undecided
 *                     ──always [hasQuorum]────────────────────────────────────▶ completing
 *                     ╌╌performed, failed╌╌
 *       completing    ──crashed───────────────────────────────────────────────▶ down.completing
 *                     ──after retry───────────────────────────────────────────▶ completing
 *                     ──always [isEverywhere]─────────────────────────────────▶ idle
 *                     ╌╌performed╌╌
 *       compensating  ──crashed───────────────────────────────────────────────▶ down.undecided
 *                     ──after retry───────────────────────────────────────────▶ compensating
 *                     ──always [isNowhere]────────────────────────────────────▶ idle
 *                     ╌╌undone, failed╌╌
 *     down
 *     ● idle          ──restarted─────────────────────────────────────────────▶ up.idle
 *       undecided     ──restarted─────────────────────────────────────────────▶ up.compensating
 *       completing    ──restarted─────────────────────────────────────────────▶ up.completing
 *
 * Undo goes to every node that may have applied the operation, including those that failed ambiguously or never
 * answered, and is repeated until each confirms. With a quorum, the operation is instead repeated until every node has
 * it. The decision is logged before it is acted on, and a coordinator that restarts undecided undoes. The caller is
 * answered at once: `refused` when n-q+1 nodes have failed, or `timeout`. Both are definite only if no node can have
 * applied it. A cancellation also leads to an undo.
 *
 * Source: Garcia-Molina & Salem, Sagas (1987); "Distributed Systems: Hard Lessons from Production", quorum operation,
 * corrected.
 */

import { setup } from 'xstate';
import { settled, failure, type Call, type Cancel, type Settled } from '../calls/layer.ts';
import { planAction, updates, emits, types, post, type Post } from '../plan.ts';
import { checkQuorum, mayHave, unconfirmed, tallyGuards, countSuccess, countFailure } from './votes.ts';
import type { QuorumConfig, VoteTally } from './votes.ts';

interface SagaInput extends QuorumConfig {
  name: string;
  /** How long it waits for a quorum; 5,000 by default. */
  timeoutMs?: number;
  /** The delay before resending to replicas that haven't confirmed; 1,000 by default. */
  retryMs?: number;
}

interface Saga extends Required<SagaInput>, VoteTally {
  call: Call;
  undone: readonly string[];
}

/** `crashed`: what it was doing stops, and its log stays. */
type SagaEvent =
  | Call
  | Cancel
  | { type: 'performed' | 'undone'; op: string; from: string }
  | { type: 'failed'; op: string; definite: boolean; from: string }
  | { type: 'crashed' | 'restarted' };

type SagaEffect =
  | Post<{ type: 'perform' | 'undo'; op: string; what: string }>
  | Settled
  /** No node has it, or ever will. */
  | { type: 'compensated'; op: string }
  /** Every node has it. */
  | { type: 'completed'; op: string };

const act = planAction<Saga, SagaEvent, SagaEffect>;
const opOf = ({ call }: Saga) => call.call;
const messagesTo = ({ call }: Saga, nodes: readonly string[], type: 'perform' | 'undo'): SagaEffect[] =>
  nodes.map((to) => post(to, { type, op: call.call, what: call.payload! }));
const stillToUndo = (saga: Saga) => mayHave(saga).filter((node) => !saga.undone.includes(node));

/** The failure is definite only if no node can have applied the operation. */
const fail = (saga: Saga, error: string) => emits(settled(saga.call, failure(error, mayHave(saga).length === 0)));

export const sagaMachine = setup({
  types: types<SagaInput, Saga, SagaEvent, SagaEffect>(),
  delays: {
    timeout: ({ context }) => context.timeoutMs,
    retry: ({ context }) => context.retryMs,
  },
  guards: {
    isOurs: ({ context, event }) => (event as { op: string }).op === opOf(context),
    isOurCall: ({ context, event }) => (event as Cancel).call === opOf(context),
    ...tallyGuards,
    isNowhere: ({ context }) => stillToUndo(context).length === 0,
  },
  actions: {
    begin: act((_, call: Call) => updates({ call, votes: {}, undone: [] })),
    perform: act((saga) => emits(...messagesTo(saga, unconfirmed(saga), 'perform'))),
    undo: act((saga) => emits(...messagesTo(saga, stillToUndo(saga), 'undo'))),
    notePerformed: act(countSuccess),
    noteFailure: act(countFailure),
    noteUndone: act(({ undone }, { from }: { from: string }) => updates({ undone: [...undone, from] })),
    succeed: act((saga) => emits(settled(saga.call, { type: 'succeeded' }))),
    failRefused: act((saga) => fail(saga, 'refused')),
    failLate: act((saga) => fail(saga, 'timeout')),
    announceCompensated: act((saga) => emits({ type: 'compensated', op: opOf(saga) })),
    announceCompleted: act((saga) => emits({ type: 'completed', op: opOf(saga) })),
  },
}).createMachine({
  id: 'saga',
  context: ({ input }) => ({
    timeoutMs: 5000,
    retryMs: 1000,
    call: { type: 'call', call: '', from: '' },
    votes: {},
    undone: [],
    ...checkQuorum(input),
  }),
  initial: 'up',
  states: {
    up: {
      initial: 'idle',
      on: { crashed: 'down' },
      states: {
        idle: { tags: 'idle', description: 'is idle', on: { call: { target: 'performing', actions: 'begin' } } },
        performing: {
          tags: 'calls',
          description: 'performs its steps',
          entry: 'perform',
          always: [
            { guard: 'hasQuorum', target: 'completing', actions: 'succeed' },
            { guard: 'isBeyond', target: 'compensating', actions: 'failRefused' },
          ],
          on: {
            performed: { guard: 'isOurs', actions: 'notePerformed' },
            failed: { guard: 'isOurs', actions: 'noteFailure' },
            cancel: { guard: 'isOurCall', target: 'compensating' },
            crashed: '#saga.down.undecided',
          },
          after: { timeout: { target: 'compensating', actions: 'failLate' } },
        },
        completing: {
          tags: 'calls',
          description: 'completes the last steps',
          always: { guard: 'isEverywhere', target: 'idle', actions: 'announceCompleted' },
          on: {
            performed: { guard: 'isOurs', actions: 'notePerformed' },
            crashed: '#saga.down.completing',
          },
          after: { retry: { target: 'completing', reenter: true, actions: 'perform' } },
        },
        compensating: {
          tags: 'backs-off',
          description: 'undoes its steps',
          entry: 'undo',
          always: { guard: 'isNowhere', target: 'idle', actions: 'announceCompensated' },
          on: {
            undone: { guard: 'isOurs', actions: 'noteUndone' },
            failed: { guard: 'isOurs', actions: 'noteFailure' },
            crashed: '#saga.down.undecided',
          },
          after: { retry: { target: 'compensating', reenter: true } },
        },
      },
    },
    down: {
      tags: 'lost',
      description: 'is down',
      initial: 'idle',
      states: {
        idle: { on: { restarted: '#saga.up.idle' } },
        undecided: { on: { restarted: '#saga.up.compensating' } },
        completing: { on: { restarted: '#saga.up.completing' } },
      },
    },
  },
});
