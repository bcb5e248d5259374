/** The rest of the program, which the listings import. */

interface Lock {
  /** Aborts when the client finds out that the lock is gone, which a client without renewals never does. */
  readonly signal: AbortSignal;
  /** Kubernetes elects a leader that stays for the next job, so this makes its `release` do nothing. */
  stayIfLeader(): void;
  release(): Promise<void>;
}

/** The client of one of the four lock services. */
export const service: { lock(name: string): Promise<Lock> };
export function build(options: { signal: AbortSignal }): Promise<string>;
/** Given a lock, the storage checks it, or its token, in the same step as it writes, and `save` rejects if the lock is gone. */
export const report: { save(text: string, options: { signal: AbortSignal; ifHeld?: Lock }): Promise<void> };
/** The lock as its service knows it. */
export const granted: { holder: string | null };
