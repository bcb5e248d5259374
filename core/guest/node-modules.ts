/** Stands in for what the client imports from Node's own modules. See build-core.js. */

export { sleep as setImmediate } from './timers.ts';

/** The sandbox has no asynchronous contexts. */
export class AsyncResource {
  runInAsyncScope<Result>(run: () => Result): Result {
    return run();
  }
}

export function isAnyArrayBuffer(value: unknown): boolean {
  return value instanceof ArrayBuffer;
}
