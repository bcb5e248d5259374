/**
 * A lock that runs consensus on every acquire, even if it already holds the lock.
 *
 * Statechart:
 *   ● idle       ──acquire────────────────────────────────────▶ proposing
 *                ──granted────────────────────────────────────▶ releasing
 *     proposing  ──granted [isOurs]───────────────────────────▶ held
 *     ● asking   ──refused [isOurs]───────────────────────────▶ idle
 *                ──redirected [isNamed], after answerTimeout──▶ asking
 *                ──redirected [isOurs]────────────────────────▶ pausing
 *       pausing  ──after pause────────────────────────────────▶ asking
 *     held       ──acquire────────────────────────────────────▶ proposing
 *                ──release────────────────────────────────────▶ releasing
 *     releasing  ──released [isOurs]──────────────────────────▶ idle
 *                ──granted [isLater]──────────────────────────▶ releasing
 *     ● asking   ──redirected [isNamed], after answerTimeout──▶ asking
 *                ──redirected [isOurs]────────────────────────▶ pausing
 *       pausing  ──after pause────────────────────────────────▶ asking
 *
 * Every belief has been decided by the log, but nothing expires: a holder that dies holds the lock forever. It gives
 * neither a term nor a token.
 *
 * Source: "Distributed Systems: Hard Lessons from Production", the naive approach.
 */

import { setup } from 'xstate';
import type { LeaseRequest } from './lease-table.ts';
import { planAction, updates, emits, types, post, type Plan, type Post } from '../plan.ts';

interface NaiveConsensusInput {
  name: string;
  /** The addresses of the replicas: see lease-replica.ts. */
  nodes: readonly string[];
  /** How long to wait before asking another node. The first request may still have been decided. */
  answerMs: number;
}

interface Naive extends NaiveConsensusInput {
  asked: number;
  /** The token of its current or last hold. Used only to release it, and never exposed. */
  token: number;
  /** The index of the node to ask. */
  node: number;
}

type NaiveConsensusEvent =
  | { type: 'acquire' | 'release' }
  | { type: 'granted'; id: string; token: number }
  | { type: 'refused' | 'released'; id: string }
  | { type: 'redirected'; id: string; leader: string | null };

type NaiveConsensusEffect = Post<LeaseRequest> | { type: 'acquired'; granted: boolean } | { type: 'released' };

type Step = Plan<Naive, NaiveConsensusEffect>;
type Granted = Extract<NaiveConsensusEvent, { type: 'granted' }>;
type Redirected = Extract<NaiveConsensusEvent, { type: 'redirected' }>;

const act = planAction<Naive, NaiveConsensusEvent, NaiveConsensusEffect>;
const idOf = ({ name, asked }: Naive) => `${name}-${asked}`;

/** Repeats a request until the leader answers it: it follows redirects, and moves on from a node that is silent. */
const askingLeader = <const Entry, const Answers>(entry: Entry, answers: Answers) =>
  ({
    asking: {
      entry,
      on: {
        ...answers,
        redirected: [
          { guard: 'isNamed', target: 'asking', reenter: true, actions: 'turn' },
          { guard: 'isOurs', target: 'pausing', actions: 'turn' },
        ],
      },
      after: { answerTimeout: { target: 'asking', reenter: true, actions: 'askNext' } },
    },
    pausing: { after: { pause: 'asking' } },
  }) as const;

export const naiveConsensusMachine = setup({
  types: types<NaiveConsensusInput, Naive, NaiveConsensusEvent, NaiveConsensusEffect>(),
  delays: {
    answerTimeout: ({ context }) => context.answerMs,
    // There is no leader yet, so asking every node at once is pointless.
    pause: ({ context }) => context.answerMs / 10,
  },
  guards: {
    isOurs: ({ context, event }) => (event as { id: string }).id === idOf(context),
    isLater: ({ context, event }) => (event as Granted).token > context.token,
    isNamed: ({ context, event }) =>
      (event as Redirected).id === idOf(context) && context.nodes.includes((event as Redirected).leader ?? ''),
  },
  actions: {
    proposeAcquire: act((context) => ask(context, 'acquire')),
    proposeRelease: act((context) => ask(context, 'release')),
    turn: act(turn),
    askNext: act(({ node, nodes }) => updates({ node: (node + 1) % nodes.length })),
    answerTrue: act((_, { token }: Granted) => ({ change: { token }, effects: [{ type: 'acquired', granted: true }] })),
    noteToken: act((_, { token }: Granted) => updates({ token })),
    answerFalse: act(() => emits({ type: 'acquired', granted: false })),
    announceRelease: act(() => emits({ type: 'released' })),
  },
}).createMachine({
  id: 'naiveConsensus',
  context: ({ input }) => ({ asked: 0, token: 0, node: 0, ...input }),
  initial: 'idle',
  states: {
    idle: {
      tags: 'idle',
      description: 'doesn’t need the lease',
      on: {
        acquire: 'proposing',
        // A duplicate of an earlier request was granted after the release.
        granted: { target: 'releasing', actions: 'noteToken' },
      },
    },
    proposing: {
      tags: 'calls',
      description: 'proposes itself',
      initial: 'asking',
      on: { granted: { guard: 'isOurs', target: 'held', actions: 'answerTrue' } },
      states: askingLeader('proposeAcquire', {
        refused: { guard: 'isOurs', target: '#naiveConsensus.idle', actions: 'answerFalse' },
      }),
    },
    held: {
      tags: 'holds',
      description: 'believes it holds the lease',
      on: { acquire: 'proposing', release: 'releasing' },
    },
    releasing: {
      tags: 'calls',
      description: 'gives the lease back',
      initial: 'asking',
      on: {
        released: { guard: 'isOurs', target: 'idle', actions: 'announceRelease' },
        granted: { guard: 'isLater', target: 'releasing', reenter: true, actions: 'noteToken' },
      },
      states: askingLeader('proposeRelease', {}),
    },
  },
});

function ask(context: Naive, type: 'acquire' | 'release'): Step {
  const asked = context.asked + 1;
  // A delayed release must not undo a later acquire.
  const which = type === 'release' ? { token: context.token } : {};
  const message: LeaseRequest = { type, id: idOf({ ...context, asked }), holder: context.name, ...which };
  return { change: { asked }, effects: [post(context.nodes[context.node]!, message)] };
}

/** Moves on to the leader named in the redirect, or else to the next node. */
function turn({ node, nodes }: Naive, { leader }: Redirected): Step {
  const named = nodes.indexOf(leader ?? '');
  return updates({ node: named === -1 ? (node + 1) % nodes.length : named });
}
