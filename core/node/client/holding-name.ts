/** A lock, or a semaphore if it has more than one permit. */
export interface GateAddress {
  path: string;
  permits?: number | undefined;
}

/** What a caller holds or waits for, in the words of a message: `the lock on /jobs`, or `the permit for /gate`. */
export function holdingName({ path, permits = 1 }: GateAddress): string {
  return permits === 1 ? `the lock on ${path}` : `the permit for ${path}`;
}
