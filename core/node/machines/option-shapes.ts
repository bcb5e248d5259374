/** What the wrappers' options may be. See valid-shape.ts for the notation. */

import { cockatielSampling, libraries } from '../../machines/breaker/libraries.ts';
import { breakerAsWritten, breakerCorrected } from '../../machines/breaker/rules.ts';
import { aimd, gradient2, vegas } from '../../machines/limit/adaptive-limit-rules.ts';
import { ratioBudget } from '../../machines/retry/budget.ts';
import { validFunction } from '../client/valid-options.ts';
import { either, numberThat, optional, refuse, validShape, type OptionCheck } from './valid-shape.ts';

const number = 0;
const boolean = true;
export const positive = numberThat((value) => value > 0, 'a number above 0');
const fraction = numberThat((value) => value >= 0 && value <= 1, 'a number from 0 to 1');
/** A deadline that has passed is negative, and fails the call with `timeout`. */
const timeLeft = numberThat((value) => !Number.isNaN(value), 'a number');
const error: OptionCheck = (value, what) =>
  typeof value === 'string' ? value : refuse(value, what, "a name such as 'timeout'");
const errors: OptionCheck = (value, what) => (typeof value === 'string' ? value : validShape(value, [error], what));
const factor: OptionCheck = (value = 2, what) => validShape(value, number, what);
const range: OptionCheck = (value, what) =>
  Array.isArray(value) && value.length === 2
    ? validShape<unknown>(value, [number], what)
    : refuse(value, what, '[from, to]');
const costs: OptionCheck = (value, what) => validShape(value, numbers('timeout', ...Object.keys(value ?? {})), what);

/** Optional fields that are numbers. */
export function numbers(...names: string[]): Record<string, unknown> {
  return optional(Object.fromEntries(names.map((name) => [name, number])));
}

const jitter = either('none', 'full', 'equal', { plusMs: number }, { times: range }, { stepMs: positive });
const randomization = {
  ...numbers('capMs', 'floorMs', 'windowCapMs'),
  ...optional({ jitter, round: either('down', 'nearest') }),
};
const backoff = either(
  { kind: 'exponential', baseMs: number, factor, ...randomization },
  { kind: 'fixed', baseMs: number, ...randomization },
  { kind: 'linear', baseMs: number, incrementMs: number, ...randomization },
  { kind: 'listed', delaysMs: [number] },
  { kind: 'decorrelated', baseMs: number, factor, capMs: number },
  { kind: 'smooth', medianMs: number, factor, capMs: number },
  { kind: 'compounding', baseMs: number, factor, spread: fraction, capMs: number },
  { kind: 'none' },
);

const usual = breakerCorrected();
/** The presets, and the choices that none of them makes. */
const rules = either(
  ...Object.values(libraries),
  breakerAsWritten(),
  cockatielSampling({ threshold: 1, durationMs: 1000, halfOpenAfterMs: 0 }),
  { ...usual, errors: { ...usual.errors, ignored: errors, successes: errors } },
  { ...usual, halfOpen: { ...usual.halfOpen, permitsFor: 'inFlight', reopens: libraries.opossum.trips } },
  { ...usual, trips: usual.halfOpen.reopens, open: { ...usual.open, jitter: either(boolean, null) } },
);

export const openTime = either(number, { firstMs: number, factor, maxMs: number });
export const breakerChanges = {
  ...numbers('failureShare', 'slowShare', 'slowMs', 'minimumCalls', 'deadlineMs'),
  ...optional({ windowMs: positive, openForMs: openTime, permits: positive, ignored: errors }),
  jitter: either(fraction, boolean, null, undefined),
};

const callersDeadline = either('kept', 'ignored');
const maxWaitMs = either(number, null);
const queue = optional({ queueLength: either(number, null), maxWaitMs, sheds: either(boolean, null) });
const rule = either({ ...aimd, ...numbers('timeoutMs') }, { ...vegas, ...numbers('probe') }, gradient2, {
  kind: 'fixed',
  limit: number,
});
const quota = either(
  { kind: 'tokenBucket', capacity: number, intervalMs: positive },
  { kind: 'fixedWindow', quota: positive, windowMs: positive },
  { kind: 'paced', intervalMs: number, toleranceMs: number },
);
const budget = { ...ratioBudget(), ...optional({ windowMs: positive, refunds: boolean, perRetryAfter: costs }) };

export const wrapperShapes = {
  retry: optional({
    totalCalls: number,
    backoff,
    tryTimeoutMs: number,
    deadlineMs: timeLeft,
    callersDeadline,
    retryOn: errors,
    whenUnsure: either('always', 'ifIdempotent'),
    retryAfter: either('added', 'instead', 'ignored'),
    exhaustedAs: error,
  }),
  circuitBreaker: { ...breakerChanges, ...optional({ rules }) },
  retryBudget: optional({ budget, counts: errors }),
  bulkhead: { maxConcurrent: number, ...queue },
  adaptiveLimit: { ...optional({ rule }), ...queue },
  rateLimit: { quota, ...optional({ per: either('all', 'caller'), maxWaitMs }) },
  timeout: optional({
    totalMs: timeLeft,
    connectTimeoutMs: number,
    readTimeoutMs: either(number, null),
    callersDeadline,
    onTimeout: either('cancels', 'abandons'),
  }),
  hedge: optional({
    totalCalls: number,
    hedgingDelayMs: number,
    nonFatal: errors,
    hedges: either('everything', 'idempotent'),
  }),
};

/** Allows `onRecord: isDebugging && log`. */
const listener: OptionCheck = (value, what) => value && validFunction(value, what);
/** `name` is part of every machine's input, although a wrapper names its machines itself. */
export const stackShape = optional({ meaningOf: validFunction, onRecord: listener, name: String });
