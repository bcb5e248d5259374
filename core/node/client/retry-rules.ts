/** When the client repeats a request of its own that a server has answered with an error. */

import { errors, type ErrorName } from '../../zk/errors.ts';

const maxRetries = 4;
const firstDelayMs = 50;
const maxDelayMs = 2000;

/** Whether to try again before anyone is told. @param failures in a row, including this one. */
export function isWorthRetrying(error: ErrorName, failures: number): boolean {
  return failures <= maxRetries && (error === 'Throttled' || !errors[error].definite);
}

/** With jitter, because an overloaded server refuses many clients at once. */
export function retryDelayMs(failures: number): number {
  return Math.min(maxDelayMs, firstDelayMs * 2 ** (failures - 1)) * (1 - Math.random() / 2);
}
