/** The rest of the program, which the listings import. */
type LookUp = (id: string) => Promise<number | undefined>;

export const local: {
  has(id: string): boolean;
  get(id: string): number | undefined;
  set(id: string, price: number, options: { ttlMs: number }): void;
};
export const redis: {
  /** Rejects with a TimeoutError if no answer comes in time. */
  get(id: string, options: { timeoutMs: number }): Promise<number>;
  /** Of the latest lookups, timeouts included. It is 0 until there have been ten. */
  meanLatencyMs(options: { last: number }): number;
};
export const database: { get(id: string): Promise<number>; queriesInFlight: number };
/** Calls for one id share the result of the first. */
export function singleFlight(lookUp: LookUp): LookUp;
/** Answers from memory, and refreshes in the background. */
export function lastKnown(lookUp: LookUp, options: { refreshMs: number; maxAgeMs: number }): LookUp;
