/**
 * One replica of a register. It keeps the newest version that it has received.
 *
 * Statechart:
 *   ● serving  ╌╌query, read, store╌╌
 *
 * Duplicates and late older versions change nothing, so nothing ever needs undoing.
 *
 * Source: Attiya, Bar-Noy & Dolev, Sharing Memory Robustly in Message-Passing Systems (1995); Lynch & Shvartsman (1997),
 * whose tags are the versions here.
 */

import { setup } from 'xstate';
import { planAction, emits, types, post, type Plan, type Post } from '../plan.ts';
import type { Found, Reaction, Read } from './replica.ts';

/** Writers break ties: no two write the same version. */
export interface Version {
  counter: number;
  writer: string;
}

export const noVersion: Version = { counter: 0, writer: '' };

export function isNewer(a: Version, b: Version): boolean {
  return a.counter > b.counter || (a.counter === b.counter && a.writer > b.writer);
}

/** A value, the operation that wrote it, and its version. */
export interface RegisterValue {
  value: string;
  op: string;
  version: Version;
}

export const unwritten: RegisterValue = { value: '0', op: '', version: noVersion };

export interface RegisterReplicaInput {
  /** A `readOnly` replica answers queries and refuses writes. */
  reaction: Reaction | 'readOnly';
}

interface Replica extends RegisterReplicaInput {
  copy: RegisterValue;
}

/** `to`: the operation that asks. */
type RegisterReplicaEvent =
  | Read
  | { type: 'query'; to: string; from: string }
  | { type: 'store'; to: string; copy: RegisterValue; from: string };

type Message =
  | { type: 'answered'; to: string; copy: RegisterValue }
  | { type: 'stored'; to: string }
  /** Definite: it has not been done. */
  | { type: 'failed'; to: string; definite: boolean };

type RegisterReplicaEffect =
  | Post<Message | Found>
  /** Its current value, for the trace. */
  | ({ type: 'has' } & RegisterValue);

type Step = Plan<Replica, RegisterReplicaEffect>;
type Asked = { to: string; from: string };
type Stored = Asked & { copy: RegisterValue };

const act = planAction<Replica, RegisterReplicaEvent, RegisterReplicaEffect>;

export const registerReplicaMachine = setup({
  types: types<RegisterReplicaInput, Replica, RegisterReplicaEvent, RegisterReplicaEffect>(),
  guards: {
    refuses: ({ context }) => context.reaction === 'refuses',
    refusesToStore: ({ context }) => context.reaction === 'refuses' || context.reaction === 'readOnly',
  },
  actions: {
    answer: act(({ copy }, { from, to }: Asked) => emits(post(from, { type: 'answered', to, copy }))),
    refuse: act((_, { from, to }: Asked) => emits(post(from, { type: 'failed', to, definite: true }))),
    store: act(store),
    show: act(({ copy: { value } }, { from }: Read) => emits(post(from, { type: 'found', value }))),
  },
}).createMachine({
  id: 'registerReplica',
  context: ({ input }) => ({ copy: unwritten, ...input }),
  initial: 'serving',
  states: {
    serving: {
      tags: 'idle',
      description: 'is ready',
      on: {
        query: [{ guard: 'refuses', actions: 'refuse' }, { actions: 'answer' }],
        read: { actions: 'show' },
        store: [{ guard: 'refusesToStore', actions: 'refuse' }, { actions: 'store' }],
      },
    },
  },
});

function store({ reaction, copy: own }: Replica, { from, to, copy }: Stored): Step {
  const answer: Message = reaction === 'resets' ? { type: 'failed', to, definite: false } : { type: 'stored', to };
  const posted: RegisterReplicaEffect = post(from, answer);
  if (!isNewer(copy.version, own.version)) return emits(posted);
  return { change: { copy }, effects: [{ type: 'has', ...copy }, posted] };
}
