/** The wrappers also run in browsers, and the client in the sandbox. Neither has asynchronous contexts. */
export const asyncHooks: typeof import('node:async_hooks') | undefined = (
  globalThis as { process?: Partial<NodeJS.Process> }
).process?.getBuiltinModule?.('node:async_hooks');

/** Calls a function in the asynchronous context of an earlier call, so that it sees that caller's `AsyncLocalStorage`. */
export type CallerContext = <Result>(run: () => Result) => Result;

/**
 * Captures the current context. All callers share a session's socket and a wrapper's timer and queue, so whatever starts
 * from those has the context of somebody else.
 */
export function callerContext(): CallerContext {
  if (!asyncHooks) return (run) => run();
  // `AsyncResource.bind` would do, but it is too slow for every call.
  const resource = new asyncHooks.AsyncResource('zootrope', { requireManualDestroy: true });
  return (run) => resource.runInAsyncScope(run);
}

/** @returns a function that calls the listener in the current context, whoever calls it. */
export function inThisContext<Args extends unknown[]>(listener: (...args: Args) => void): (...args: Args) => void {
  const context = callerContext();
  return (...args) => context(() => listener(...args));
}
