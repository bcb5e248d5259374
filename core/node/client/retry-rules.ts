/** When the client repeats a request of its own that a server has answered with an error. */

import { errors, type ErrorName } from '../../zk/errors.ts';

export const maxRetries = 4;
const firstDelayMs = 50;
const maxDelayMs = 2000;

/** Whether to try again before anyone is told. @param failures in a row, including this one. */
export function isWorthRetrying(error: ErrorName, failures: number): boolean {
  return failures <= maxRetries && isTemporary(error);
}

/** Whether the same request may succeed later, without anybody changing the tree or the configuration. */
export function isTemporary(error: ErrorName): boolean {
  return error === 'Throttled' || !errors[error].definite;
}

/** With jitter, because an overloaded server refuses many clients at once. */
export function retryDelayMs(failures: number): number {
  return Math.min(maxDelayMs, firstDelayMs * 2 ** (failures - 1)) * (1 - Math.random() / 2);
}
