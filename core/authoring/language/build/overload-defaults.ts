import { asWritten } from '../../../machines/retry/policy.ts';

/** What a text about overload assumes where it says nothing. docs/sentences/overload.md and calls.md give the same values. */
export const overloadDefaults = {
  /** When the callers begin. */
  startMs: 200,
  /** How long a call takes at a service with a capacity. Any other service answers at once. */
  serviceMs: 1000,
  /** How many calls wait at a service that is full. */
  queueLength: 0,
  tries: 1,
  /** The waits between tries, unless the text has `wait` or `back off`. */
  backoff: asWritten.backoff,
  /** `back off from 100 ms` doubles up to this. */
  backoffCapMs: 30_000,
  /** A retry budget is a share of the first tries in this time. */
  budgetWindowMs: 120_000,
  /** Callers with a rate go on for this long after the last change, so that a recovery can be seen. */
  watchMs: 60_000,
  /** For `recovers`: an answer is late if it takes this much longer than the service does at its fastest. */
  lateMs: 5000,
  /** For `recovers`: calls must have been answered in time for at least this long. */
  calmMs: 10_000,
} as const;
