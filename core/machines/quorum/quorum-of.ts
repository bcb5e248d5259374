import type { AnyStateMachine } from 'xstate';
import type { StackActors } from '../stack/stack.ts';
import { quorumAsWritten, quorumAsWrittenMachine } from './as-written.ts';
import { registerReplicaMachine, type RegisterReplicaInput } from './register-replica.ts';
import { registerMachine } from './register.ts';
import { quorumReplicaMachine } from './replica.ts';
import { sagaReplicaMachine } from './saga-replica.ts';
import { sagaMachine } from './saga.ts';

/** The published version, and two correct ones. */
export type QuorumForm = 'asWritten' | 'register' | 'saga';

const forms: Record<QuorumForm, { coordinator: AnyStateMachine; replica: AnyStateMachine; waits: object }> = {
  asWritten: { coordinator: quorumAsWrittenMachine, replica: quorumReplicaMachine, waits: quorumAsWritten },
  register: { coordinator: registerMachine, replica: registerReplicaMachine, waits: {} },
  saga: { coordinator: sagaMachine, replica: sagaReplicaMachine, waits: {} },
};

interface QuorumOptions {
  /** Their names. `ana` runs at `ana/quorum`. */
  coordinators: readonly string[];
  /** The nodes by their address, and how each answers. */
  nodes: Readonly<Record<string, RegisterReplicaInput & { answerMs?: number }>>;
  quorum: number;
  /** Overrides the coordinator's default timeouts. */
  waits?: { timeoutMs?: number; stragglerMs?: number; retryMs?: number };
  /** The actors to notify of each outcome; none by default. */
  callers?: readonly string[];
}

export function quorumOf(form: QuorumForm, options: QuorumOptions): StackActors {
  const { coordinators, nodes, quorum, waits, callers = [] } = options;
  const { coordinator, replica, waits: own } = forms[form];
  const ignored = { concluded: [], repaired: [], compensated: [], completed: [] };
  const actors: StackActors = {};
  for (const [name, input] of Object.entries(nodes)) actors[name] = { machine: replica, input, wires: { has: [] } };
  for (const name of coordinators) {
    const input = { name, nodes: Object.keys(nodes), quorum, ...own, ...waits };
    actors[`${name}/quorum`] = { machine: coordinator, input, wires: { settled: [...callers], ...ignored } };
  }
  return actors;
}
