/** A change in what a holder believes, in milliseconds since 1970: all processes are on one machine. */
export interface Belief {
  holds: boolean;
  atMs: number;
}

/**
 * How long before its successor held the holder stopped for good. A negative margin is an overlap.
 *
 * @param endMs when the observation ended, which limits the overlap of a holder that never stopped.
 */
export function marginMs(beliefs: readonly Belief[], successorMs: number, endMs: number): number {
  const stopped = beliefs[beliefs.findLastIndex(({ holds }) => holds) + 1];
  return successorMs - (stopped?.atMs ?? endMs);
}

export function hasDoubted(beliefs: readonly Belief[]): boolean {
  return beliefs.some(({ holds }) => !holds);
}
