/** The nodes' responses to one operation, and what follows from them. */

import { updates } from '../plan.ts';

/**
 * `done`: the server has it. `refused`: it certainly doesn't. `unclear`: it reported a failure, but may have it anyway.
 * A server that isn't listed hasn't answered, and may also have it.
 */
type Votes = Readonly<Record<string, 'done' | 'refused' | 'unclear'>>;

export interface QuorumConfig {
  /** Their addresses. */
  nodes: readonly string[];
  /** More than half of them; as written, any number. */
  quorum: number;
}

/** @throws unless the quorum is attainable and any two quorums overlap. */
export function checkQuorum<Input extends QuorumConfig>(input: Input): Input {
  const { nodes, quorum } = input;
  if (quorum * 2 <= nodes.length || quorum > nodes.length)
    throw new Error(`a quorum of ${nodes.length} is more than half of them and no more than all: not ${quorum}`);
  return input;
}

export interface VoteTally extends QuorumConfig {
  votes: Votes;
}

export function unconfirmed({ nodes, votes }: VoteTally): string[] {
  return nodes.filter((node) => votes[node] !== 'done');
}

/** The nodes that haven't definitely refused. */
export function mayHave({ nodes, votes }: VoteTally): string[] {
  return nodes.filter((node) => votes[node] !== 'refused');
}

export const tallyGuards = {
  hasQuorum: ({ context }: { context: VoteTally }) =>
    context.nodes.length - unconfirmed(context).length >= context.quorum,
  isEverywhere: ({ context }: { context: VoteTally }) => unconfirmed(context).length === 0,
  /** So many nodes have failed (n - q + 1 of n) that no quorum is possible, whatever the others say. */
  isBeyond: ({ context: { nodes, votes, quorum } }: { context: VoteTally }) =>
    nodes.filter((node) => votes[node] === 'refused' || votes[node] === 'unclear').length > nodes.length - quorum,
};

export function countSuccess({ votes }: VoteTally, { from }: { from: string }) {
  return updates<Partial<VoteTally>>({ votes: { ...votes, [from]: 'done' } });
}

export function countFailure({ votes }: VoteTally, { from, definite }: { from: string; definite: boolean }) {
  return updates<Partial<VoteTally>>({ votes: { ...votes, [from]: definite ? 'refused' : 'unclear' } });
}
