/** Lets a wrapped function ask for the signal of its attempt. */

import { ArgumentError, refuse } from '../wire/argument-error.ts';

/** What {@link withContext} passes to your function. */
export interface CallContext {
  /** Aborts when the attempt times out or is cancelled. */
  readonly signal: AbortSignal;
  /** The attempt's name. `call#3.1` is a retry's first attempt at `call#3`. */
  readonly call: string;
  /**
   * Call this once you have connected, before you send anything. A `timeout` with `connectTimeoutMs` then knows that a
   * call that ended earlier had no effect.
   */
  readonly connected: () => void;
  /**
   * Call this for each part of the response, to restart `readTimeoutMs`. Like `connected`, it does nothing after the
   * call has ended.
   */
  readonly progressed: () => void;
}

export type AnyFunction = (...args: unknown[]) => unknown;
type ContextWork = (context: CallContext, ...args: unknown[]) => unknown;

/** The functions that `withContext` has returned, with those that it was given. */
export const contextTakers = new WeakMap<object, ContextWork>();

/**
 * Gives your function the context of each attempt, before the caller's arguments. Without it, a function gets exactly
 * the arguments that the caller passed.
 *
 * Pass the result directly to a wrapper or to {@link http}; calling it yourself throws a `TypeError`. The work of an
 * actor such as {@link withRetry} gets its signal in {@link WorkArgs} instead.
 *
 * @see docs/machines/functions.md#cancel-a-call
 */
export function withContext<Args extends unknown[], Result>(
  work: (context: CallContext, ...args: Args) => Result,
): (...args: Args) => Result {
  if (typeof work !== 'function') refuse(work, 'the argument of withContext', 'a function');
  const marked = (): never => {
    throw new ArgumentError(
      'only a wrapper can supply the context, so pass withContext(…) directly to one, such as retry',
    );
  };
  contextTakers.set(marked, work as unknown as ContextWork);
  return marked;
}
