/** The rest of the program, which the listings import. */
export { circuitBreaker, cockatielConsecutive } from '../../../core/node/machines/index.ts';

export const url: string;
/** Fetches JSON, and rejects on an error status too. A `timeoutMs` of 0 means no timeout. */
export function get(url: string, options: { timeoutMs: number }): Promise<unknown>;

/** The switch and its timer. When to open it is up to the listing. */
export const circuit: {
  isOpen(): boolean;
  isHalfOpen(): boolean;
  /** Opens a closed circuit, which is half-open once that time has passed. */
  openFor(ms: number): void;
  /** Makes a trial call. The circuit closes after this many `calls`, and opens again if more fail than `mayFail`. */
  trial<T>(request: () => Promise<T>, rules: { calls: number; mayFail: number }): Promise<T>;
};

/** The outcomes of the last `windowMs`. */
export class SlidingWindow {
  constructor(windowMs: number);
  readonly size: number;
  readonly failureRate: number;
  add(outcome: 'answer' | 'failure'): void;
  clear(): void;
}

/** Logs the error, and returns an answer from the cache. */
export function lastGoodAnswer(error: Error): unknown;
