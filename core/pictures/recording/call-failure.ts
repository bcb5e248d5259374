/** Why a recorded try failed, in the words that its step, the timeline and the picture of the load share. */
import type { GateWords } from '../../analysis/check/gate-story.ts';
import type { RecordedTry } from '../../analysis/facts/recording/calls.ts';
import { formatLongDuration } from '../../text/duration.ts';

export interface CallFailure {
  /** Such as `throttled` or `refused by the breaker`. */
  reason: string;
  /** How long the service asked its caller to wait. */
  retryAfterMs?: number | undefined;
}

/** By the class of an error. The others, such as `throttled`, `unavailable` and ZooKeeper's errors, are their own words. */
const reasonsByError: Readonly<Record<string, string>> = {
  timeout: 'timed out',
  refused: 'connection refused',
  reset: 'connection reset',
  invalid: 'invalid request',
  rejected: 'refused by the breaker',
  full: 'too many calls at once',
  shed: 'too late for its deadline',
  overBudget: 'no retry budget left',
};

/** Whether it failed with an error of no known class. A recording has nothing else of an error. */
export function isUnclassified({ outcome, error = 'error' }: RecordedTry): boolean {
  return outcome === 'failed' && ['error', 'unclassified', 'retryError'].includes(error);
}

/** @returns what kept a try from the service: `breaker`, `lock` and so on. */
export function refuserOf({ endedBy = '' }: RecordedTry): string {
  return ['retry', 'breaker', 'bulkhead', 'limiter', 'lock'].find((kind) => endedBy.startsWith(kind)) ?? 'policy';
}

/** @returns undefined unless the try has failed. A program that cancels a try for reasons of its own has no failure. */
export function failureOf(made: RecordedTry, { it }: GateWords): CallFailure | undefined {
  const { outcome, error = '', retryAfterMs, isLockLost } = made;
  if (outcome === undefined || outcome === 'ok' || (outcome === 'cancelled' && !isLockLost)) return undefined;
  if (outcome === 'cancelled' || error === 'lost') return { reason: `${it.split(' ').at(-1)} lost or in doubt` };
  if (outcome === 'timedOut') return { reason: 'timed out' };
  if (outcome === 'failed')
    return { reason: isUnclassified(made) ? 'other error' : (reasonsByError[error] ?? error), retryAfterMs };
  const by = refuserOf(made);
  return { reason: by === 'lock' ? `didn’t get ${it}` : `refused by the ${by}` };
}

/** @returns `unavailable`, or `throttled, Retry-After 2 s`. */
export function failureLabel({ reason, retryAfterMs }: CallFailure): string {
  return retryAfterMs === undefined ? reason : `${reason}, Retry-After ${formatLongDuration(retryAfterMs)}`;
}
