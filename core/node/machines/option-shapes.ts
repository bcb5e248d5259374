/** What the wrappers' options may be. See valid-shape.ts for the notation. */

import type { BreakerCorrectedOptions, BreakerRules } from '../../machines/breaker/rules.ts';
import { ratioBudget } from '../../machines/retry/budget.ts';
import { validFunction } from '../client/valid-options.ts';
import { shapeOf } from './shape-of.ts';
import {
  either,
  looseFields,
  numberThat,
  optional,
  refuse,
  tolerate,
  validShape,
  warnOnce,
  type Optional,
  type OptionCheck,
} from './valid-shape.ts';

const number = 0;
const boolean = true;
export const positive = numberThat((value) => value > 0, 'a number above 0');
export const fraction = numberThat((value) => value >= 0 && value <= 1, 'a number from 0 to 1');

function refuseNaN(value: unknown, what: string, expected: string): unknown {
  // Arithmetic reads `null`, `false` and empty text as 0.
  const isNumeric =
    value === null || (['number', 'string', 'boolean'].includes(typeof value) && !Number.isNaN(Number(value)));
  return isNumeric ? tolerate(value, what, expected) : refuse(value, what, expected);
}

/** A number that some wait depends on. With NaN, that wait would never end. */
export const amount = numberThat((value) => value >= 0, 'a number from 0 up', refuseNaN);
/** A deadline that has passed is negative, and fails the call with `timeout`. */
const timeLeft = numberThat((value) => !Number.isNaN(value), 'a number', refuseNaN);
/** Becomes a timer without any arithmetic, so it has to be a real number. */
const delay = numberThat((value) => !Number.isNaN(value), 'a number', refuse);
const aboveZero = numberThat((value) => value > 0, 'a number above 0', refuse);
const factor: OptionCheck = (value = 2, what) => amount(value, what);
const smoothFactor: OptionCheck = (value = 2, what) => aboveZero(value, what);
const interval: OptionCheck = (value, what) => {
  const ms = amount(value, what);
  if (ms === Infinity) warnOnce(`${what} is Infinity, so the quota never refills, and calls beyond it are throttled`);
  return ms;
};
/** A bucket that refills at once limits nothing. With exactly 0, two calls in one instant would compute 0 / 0. */
const refillInterval: OptionCheck = (value, what) => interval(value, what) || Number.MIN_VALUE;
const range: OptionCheck = (value, what) =>
  Array.isArray(value) && value.length >= 2
    ? validShape<unknown>(value.slice(0, 2), [amount], what)
    : refuse(value, what, '[from, to]');

const error: OptionCheck = (value, what) =>
  typeof value === 'string' ? value : tolerate(value, what, "a name such as 'timeout'");
/** The machines only call `includes`, so a single name works too. */
const errors: OptionCheck = (value, what) =>
  !Array.isArray(value) && 'includes' in Object(value) ? value : validShape(value, [error], what);
const costs: OptionCheck = (value, what) => looseFields(numbers('timeout', ...Object.keys(value ?? {})))(value, what);

/** Optional fields that are numbers. */
export function numbers<Name extends string>(...names: Name[]): Optional<Record<Name, number>> {
  return optional(Object.fromEntries(names.map((name) => [name, number])) as Record<Name, number>);
}

const jitter = either('none', 'full', 'equal', { plusMs: amount }, { times: range }, { stepMs: aboveZero });
const randomization = optional({
  capMs: amount,
  floorMs: amount,
  windowCapMs: amount,
  jitter,
  round: either('down', 'nearest'),
});
const backoff = either(
  { kind: 'exponential', baseMs: amount, factor, ...randomization },
  { kind: 'fixed', baseMs: amount, ...randomization },
  { kind: 'linear', baseMs: amount, incrementMs: amount, ...randomization },
  { kind: 'listed', delaysMs: [either(delay, null, undefined)] },
  { kind: 'decorrelated', baseMs: amount, factor, capMs: amount },
  { kind: 'smooth', medianMs: amount, factor: smoothFactor, capMs: amount },
  { kind: 'compounding', baseMs: amount, factor, spread: amount, capMs: amount },
  { kind: 'none' },
);

const trials = optional({ permits: amount, deadlineMs: either(delay, null) });
const counted = either('failures', 'slow');
const threshold = either(
  { of: counted, calls: number },
  {
    of: counted,
    share: number,
    per: number,
    outOf: either('completed', 'fires', number),
    exceeded: either('above', 'at'),
    minimumVolume: number,
    dividesFirst: boolean,
  },
);
const breakerWindow = either(
  { kind: 'consecutive' },
  { kind: 'buckets', buckets: number, bucketMs: number },
  { kind: 'count', size: number },
  { kind: 'cumulative' },
  { kind: 'rotating', buckets: number, bucketMs: number },
  { kind: 'time', windowMs: number, grainMs: number },
);
const rules = shapeOf<BreakerRules>()({
  window: breakerWindow,
  trips: [threshold],
  evaluated: either('onFailure', 'always'),
  hangingIsSlow: boolean,
  clock: either('wall', 'monotonic'),
  open: {
    firstMs: amount,
    factor: number,
    maxMs: amount,
    jitter: either(number, boolean, null),
    since: either('opening', 'lastFailure'),
    ends: either('onCall', 'onTimer'),
    boundary: either('at', 'after'),
  },
  halfOpen: {
    permits: trials.permits,
    permitsFor: either('admissions', 'inFlight'),
    extras: either('queue', 'reject'),
    reopens: [threshold],
    closes: either({ completed: number, noneInFlight: boolean }, { successes: number, inARow: boolean }),
    deadlineMs: trials.deadlineMs,
  },
  stale: either('asAdmitted', 'counted', 'dropped'),
  trialsCounted: either('deciding', 'all'),
  windowOnClose: either('cleared', 'kept'),
  errors: {
    ignored: errors,
    successes: errors,
    ignoredTrial: either('succeeds', 'returnsPermit'),
    cancelledTrial: either('keepsPermit', 'returnsPermit'),
  },
  ...numbers('slowMs'),
});

export const openTime = either(delay, { firstMs: amount, factor, maxMs: amount });
export const breakerChanges = shapeOf<BreakerCorrectedOptions>()({
  ...numbers('failureShare', 'slowShare', 'slowMs', 'minimumCalls'),
  ...trials,
  ...optional({ windowMs: positive, openForMs: openTime, ignored: errors }),
  jitter: either(fraction, boolean, null, undefined),
});

const callersDeadline = either('kept', 'ignored');
const maxWaitMs = either(number, null);
const queue = optional({ queueLength: either(number, null), maxWaitMs, sheds: either(boolean, null) });
const rule = either(
  { kind: 'aimd', start: amount, min: amount, max: amount, ratio: amount, ...numbers('timeoutMs') },
  { kind: 'vegas', start: amount, max: amount, smoothing: amount, ...numbers('probe') },
  {
    kind: 'gradient2',
    start: amount,
    min: amount,
    max: amount,
    smoothing: amount,
    tolerance: amount,
    queue: amount,
    window: amount,
  },
  { kind: 'fixed', limit: amount },
);
const quota = either(
  { kind: 'tokenBucket', capacity: amount, intervalMs: refillInterval },
  { kind: 'fixedWindow', quota: number, windowMs: interval },
  { kind: 'paced', intervalMs: interval, toleranceMs: amount },
);
const budget = looseFields({
  ...ratioBudget(),
  ...optional({ windowMs: positive, refunds: boolean, perRetryAfter: either(costs, null) }),
});

/** policies.ts compares these with the wrappers' parameters. */
export const wrapperShapes = {
  retry: optional({
    totalCalls: amount,
    backoff,
    tryTimeoutMs: amount,
    deadlineMs: timeLeft,
    callersDeadline,
    retryOn: errors,
    whenUnsure: either('always', 'ifIdempotent'),
    retryAfter: either('added', 'instead', 'ignored'),
    exhaustedAs: error,
  }),
  circuitBreaker: { ...breakerChanges, ...optional({ rules }) },
  retryBudget: optional({ budget, counts: errors }),
  bulkhead: { maxConcurrent: amount, ...queue },
  adaptiveLimit: { ...optional({ rule }), ...queue },
  rateLimit: { quota, ...optional({ per: either('all', 'caller'), maxWaitMs }) },
  timeout: optional({
    totalMs: timeLeft,
    connectTimeoutMs: amount,
    readTimeoutMs: either(amount, null),
    callersDeadline,
    onTimeout: either('cancels', 'abandons'),
  }),
  hedge: optional({
    totalCalls: number,
    hedgingDelayMs: delay,
    nonFatal: errors,
    hedges: either('everything', 'idempotent'),
  }),
};

/** Allows `onRecord: isDebugging && log`. */
const listener: OptionCheck = (value, what) => value && validFunction(value, what);
/** `meaningOf` is checked where it is used, since an outer wrapper ignores it. */
export const stackShape = optional({ meaningOf: (value: unknown) => value, onRecord: listener });

/** One object may configure several wrappers and presets, and also be a machine's input, which has a `name`. */
export const sharedNames = ['name', ...[...Object.values(wrapperShapes), stackShape].flatMap(Object.keys)];
