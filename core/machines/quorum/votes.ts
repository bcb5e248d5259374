/** The nodes' responses to one operation, and what follows from them. */

import type { Failure, Outcome } from '../calls/layer.ts';

/**
 * `done`: the server has it. `refused`: it certainly doesn't. `unclear`: it reported a failure, but may have it anyway.
 * A server that isn't listed hasn't answered, and may also have it.
 */
export type Votes = Readonly<Record<string, 'done' | 'refused' | 'unclear'>>;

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

export function doneBy({ nodes }: QuorumConfig, votes: Votes): string[] {
  return nodes.filter((node) => votes[node] === 'done');
}

/** The nodes that haven't definitely refused. */
export function mayHave({ nodes }: QuorumConfig, votes: Votes): string[] {
  return nodes.filter((node) => votes[node] !== 'refused');
}

export function hasQuorum(config: QuorumConfig, votes: Votes): boolean {
  return doneBy(config, votes).length >= config.quorum;
}

/** @returns whether enough nodes have failed (n - q + 1 of n) that no quorum is possible, whatever the others say. */
export function isBeyond({ nodes, quorum }: QuorumConfig, votes: Votes): boolean {
  const failed = nodes.filter((node) => votes[node] === 'refused' || votes[node] === 'unclear');
  return failed.length >= nodes.length - quorum + 1;
}

/** The failure is definite only if no node can have applied the operation. */
export function failure(config: QuorumConfig, votes: Votes, error: Failure['error']): Outcome {
  return { type: 'failed', error, definite: mayHave(config, votes).length === 0 };
}
