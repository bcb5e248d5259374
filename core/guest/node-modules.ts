/** Stands in for what the client imports from `node:util/types` and `node:timers/promises`. See build-core.js. */

export { sleep as setImmediate } from './timers.ts';

export function isAnyArrayBuffer(value: unknown): boolean {
  return value instanceof ArrayBuffer;
}
