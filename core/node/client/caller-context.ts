import { AsyncResource } from 'node:async_hooks';

/** Calls a function in the asynchronous context of an earlier call, so that it sees that caller's `AsyncLocalStorage`. */
export type CallerContext = <Result>(run: () => Result) => Result;

/**
 * Captures the current context. All callers share a session's socket and timers, so whatever starts from those has the
 * context of somebody else.
 */
export function callerContext(): CallerContext {
  // `AsyncResource.bind` would do, but it is too slow for every lock and watch.
  const resource = new AsyncResource('zootrope');
  return (run) => resource.runInAsyncScope(run);
}
