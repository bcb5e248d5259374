/** The rest of the program, which the listings import. */

interface Lease {
  readonly token: number;
  /** When the request left, and when the grant arrived, by the holder's monotonic clock. */
  readonly askedAt: number;
  readonly answeredAt: number;
  /** Starts a timer. Each renewal starts it again, counting in the same way from that renewal. */
  abortAt(deadline: number): AbortSignal;
  /** Reads the clock. */
  hasTimeLeft(): boolean;
  release(): Promise<void>;
}

/** Waits for the lease, and then renews it in the background, if it has an interval. */
export function acquire(options?: { renewMs: number }): Promise<Lease>;
export function build(options?: { signal: AbortSignal }): Promise<string>;
/** `save` rejects if the storage refuses it. */
export const report: { save(text: string, options?: { signal: AbortSignal; token?: number }): Promise<void> };
