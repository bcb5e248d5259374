/**
 * Reads and writes a replicated register. A value that a majority has is permanent, and nothing is ever undone.
 *
 * Statechart:
 *   ● idle       ──call──────────────────────────────────────────────────────────────▶ working
 *     working    ──cancel [isOurCall], after timeout─────────────────────────────────▶ idle
 *     ● asking   ──always [hasQuorum]────────────────────────────────────────────────▶ storing
 *                ──always [isBeyond]─────────────────────────────────────────────────▶ idle
 *                ╌╌answered, failed╌╌
 *     storing    ──cancel [isOurCall], after timeout, always [hasQuorum | isBeyond]──▶ repairing
 *                ╌╌stored, failed╌╌
 *     repairing  ──call──────────────────────────────────────────────────────────────▶ working
 *                ──after retry [hasTriesLeft]────────────────────────────────────────▶ repairing
 *                ──after retry [else], always [isEverywhere]─────────────────────────▶ idle
 *                ╌╌stored, failed╌╌
 *
 * Any two majorities overlap, so a reader sees every confirmed write. A write picks a version above all that it has
 * seen. A read writes its result back before answering, so that no later read returns an older value. A write that no
 * majority confirmed may or may not have happened (`unknown`). It is retried until every replica has it or the tries
 * run out, and readers complete it meanwhile. A write that fails in the first round has changed nothing: that is
 * `timeout`, or `refused` once n-q+1 replicas have refused.
 *
 * A `call` with a payload is a write, and one without is a read.
 *
 * Source: Attiya, Bar-Noy & Dolev (1995); "Distributed Systems: Hard Lessons from Production", quorum operation, corrected.
 */

import { setup } from 'xstate';
import { settled, turnedAway, failure, success, type Call, type Cancel, type Settled } from '../calls/layer.ts';
import { planAction, updates, emits, types, post, type Plan, type Post } from '../plan.ts';
import { checkQuorum, mayHave, unconfirmed, tallyGuards, countSuccess, countFailure } from './votes.ts';
import type { QuorumConfig, VoteTally } from './votes.ts';
import { isNewer, unwritten, type RegisterValue } from './register-replica.ts';

interface RegisterInput extends QuorumConfig {
  /** The client's name, which is part of the versions it writes and must be unique. */
  name: string;
  /** For each of the two rounds; 5,000 by default. */
  timeoutMs?: number;
  /** The delay before resending to replicas that haven't confirmed; 1,000 by default. */
  retryMs?: number;
  /** The number of tries; 10 by default. */
  tries?: number;
}

interface Register extends Required<RegisterInput>, VoteTally {
  call: Call;
  /** The name of the call's current round, so that an answer to the first isn't counted for the second. */
  round: string;
  /** The newest value seen so far. In the second round, the value that it stores. */
  newest: RegisterValue;
  /** The greatest counter it has ever written with. It may not know that write's outcome. */
  written: number;
  tried: number;
}

/** `to`: which operation it is about. */
type RegisterEvent =
  | Call
  | Cancel
  | { type: 'answered'; to: string; copy: RegisterValue; from: string }
  | { type: 'stored'; to: string; from: string }
  | { type: 'failed'; to: string; definite: boolean; from: string };

type RegisterEffect =
  | Post<{ type: 'query'; to: string } | { type: 'store'; to: string; copy: RegisterValue }>
  | Settled
  /** Every copy has what this operation wrote, or something newer. */
  | { type: 'repaired'; op: string };

type Step = Plan<Register, RegisterEffect>;

const act = planAction<Register, RegisterEvent, RegisterEffect>;

export const registerMachine = setup({
  types: types<RegisterInput, Register, RegisterEvent, RegisterEffect>(),
  delays: {
    timeout: ({ context }) => context.timeoutMs,
    retry: ({ context }) => context.retryMs,
  },
  guards: {
    isOurs: ({ context, event }) => (event as { to: string }).to === context.round,
    isOurCall: ({ context, event }) => (event as Cancel).call === context.call.call,
    ...tallyGuards,
    hasTriesLeft: ({ context }) => context.tried < context.tries,
  },
  actions: {
    begin: act((_, call: Call) => updates({ call, round: `${call.call}?`, votes: {}, newest: unwritten, tried: 0 })),
    query: act(({ nodes, round }) => emits(...nodes.map((node) => post(node, { type: 'query', to: round })))),
    noteCopy: act(({ votes, newest }, { from, copy }: Extract<RegisterEvent, { type: 'answered' }>) =>
      updates({ votes: { ...votes, [from]: 'done' }, newest: isNewer(copy.version, newest.version) ? copy : newest }),
    ),
    noteStored: act(countSuccess),
    noteFailure: act(countFailure),
    choose: act(choose),
    store: act((context) => emits(...storeTo(context, context.nodes))),
    storeAgain: act((context) => ({
      change: { tried: context.tried + 1 },
      effects: storeTo(context, unconfirmed(context)),
    })),
    succeed: act(({ call, newest }) => emits(settled(call, success(newest.value)))),
    giveUpRefused: act((context) => giveUp(context, 'refused')),
    giveUpLate: act((context) => giveUp(context, 'timeout')),
    fail: act((context) => emits(turnedAway(context.call, 'refused'))),
    timeOut: act((context) => emits(turnedAway(context.call, 'timeout'))),
    announceRepair: act(({ call }) => emits({ type: 'repaired', op: call.call })),
  },
}).createMachine({
  id: 'register',
  context: ({ input }) => ({
    timeoutMs: 5000,
    retryMs: 1000,
    tries: 10,
    call: { type: 'call', call: '', from: '' },
    round: '',
    votes: {},
    newest: unwritten,
    written: 0,
    tried: 0,
    ...checkQuorum(input),
  }),
  initial: 'idle',
  states: {
    idle: { tags: 'idle', description: 'is idle', on: { call: { target: 'working', actions: 'begin' } } },
    working: {
      tags: 'calls',
      description: 'asks the replicas',
      initial: 'asking',
      on: { cancel: { guard: 'isOurCall', target: 'idle' } },
      after: { timeout: { target: 'idle', actions: 'timeOut' } },
      states: {
        asking: {
          entry: 'query',
          always: [
            { guard: 'hasQuorum', target: '#register.storing', actions: 'choose' },
            { guard: 'isBeyond', target: '#register.idle', actions: 'fail' },
          ],
          on: {
            answered: { guard: 'isOurs', actions: 'noteCopy' },
            failed: { guard: 'isOurs', actions: 'noteFailure' },
          },
        },
      },
    },
    storing: {
      tags: 'calls',
      description: 'stores the value',
      entry: 'store',
      always: [
        { guard: 'hasQuorum', target: 'repairing', actions: 'succeed' },
        { guard: 'isBeyond', target: 'repairing', actions: 'giveUpRefused' },
      ],
      on: {
        stored: { guard: 'isOurs', actions: 'noteStored' },
        failed: { guard: 'isOurs', actions: 'noteFailure' },
        // The caller has gone, but a write must not be left half done.
        cancel: { guard: 'isOurCall', target: 'repairing' },
      },
      after: { timeout: { target: 'repairing', actions: 'giveUpLate' } },
    },
    repairing: {
      tags: 'calls',
      description: 'repairs old copies',
      always: { guard: 'isEverywhere', target: 'idle', actions: 'announceRepair' },
      on: {
        stored: { guard: 'isOurs', actions: 'noteStored' },
        failed: { guard: 'isOurs', actions: 'noteFailure' },
        // Later reads will repair what is missing.
        call: { target: 'working', actions: 'begin' },
      },
      after: {
        retry: [
          { guard: 'hasTriesLeft', target: 'repairing', reenter: true, actions: 'storeAgain' },
          { target: 'idle' },
        ],
      },
    },
  },
});

/** A write stores its value under a new version. A read stores back the newest value that it found. */
function choose({ call, name, newest, written }: Register): Step {
  const round = { round: `${call.call}!`, votes: {} };
  if (call.payload === undefined) return updates(round);
  const counter = Math.max(newest.version.counter, written) + 1;
  const own = { value: call.payload, op: call.call, version: { counter, writer: name } };
  return updates({ ...round, newest: own, written: counter });
}

function storeTo({ round, newest }: Register, nodes: readonly string[]): RegisterEffect[] {
  return nodes.map((to) => post(to, { type: 'store', to: round, copy: newest }));
}

/** A failed read has changed nothing. A failed write may have, unless every replica refused it. */
function giveUp(context: Register, error: 'refused' | 'timeout'): Step {
  const definite = context.call.payload === undefined || mayHave(context).length === 0;
  return emits(settled(context.call, failure(definite ? error : 'unknown', definite)));
}
