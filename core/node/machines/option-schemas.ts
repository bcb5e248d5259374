/** What the options of the wrappers, and of their calls, may be. */

import * as v from 'valibot';
import type { BreakerCorrectedOptions, BreakerRules } from '../../machines/breaker/rules.ts';
import type { LimitRule } from '../../machines/limit/adaptive-limit-rules.ts';
import type { Quota } from '../../machines/limit/limiter-quota.ts';
import type { Backoff } from '../../machines/retry/backoff.ts';
import type { RetryBudget } from '../../machines/retry/budget.ts';
import type { RetryPolicy } from '../../machines/retry/policy.ts';
import { formatValue } from '../wire/argument-error.ts';
import { numberThat, oneOf, strictOptions, type EntriesOf } from '../wire/check-options.ts';
import type { ErrorMeaning } from './error-meaning.ts';
import type { CallOptions } from './work.ts';

type Schema<Output> = v.GenericSchema<unknown, Output>;

export const amount: Schema<number> = numberThat((value) => value >= 0, 'a number from 0 up');
export const positive: Schema<number> = numberThat((value) => value > 0, 'a number above 0');
export const fraction: Schema<number> = numberThat((value) => value >= 0 && value <= 1, 'a number from 0 to 1');
export const flag: Schema<boolean> = v.boolean('true or false');
/** A deadline that has passed is negative, and fails the call with `timeout`. */
export const timeLeft: Schema<number> = numberThat(() => true, 'a number');
export const totalCalls: Schema<number> = numberThat(
  (value) => value >= 1 && Math.floor(value) === value,
  'a whole number from 1 up, which includes the first call',
);

export function optionals<const Entries extends v.ObjectEntries>(
  entries: Entries,
): { [Name in keyof Entries]: v.OptionalSchema<Entries[Name], undefined> } {
  return v.partial(v.object(entries)).entries;
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** Objects that are told apart by their `kind`. */
function kinds<const Forms extends Record<string, v.ObjectEntries>>(
  forms: Forms,
): Schema<
  { [Kind in keyof Forms]: { kind: Kind } & v.InferOutput<v.ObjectSchema<Forms[Kind], undefined>> }[keyof Forms]
> {
  const names = Object.keys(forms).map(formatValue);
  const options = Object.entries(forms).map(([kind, entries]) => strictOptions({ kind: v.literal(kind), ...entries }));
  const expected = (issue: v.VariantIssue) =>
    issue.path ? names.join(' or ') : `an object such as { kind: ${names[0]}, … }`;
  return v.variant('kind', options, expected) as never;
}

const errorClass = v.string("the name of a class of errors, such as 'timeout'");
const errorClasses = v.array(errorClass, "a list such as ['timeout', 'reset']");
export const someErrors: Schema<'anything' | string[]> = v.lazy((value) =>
  value === 'anything' ? v.literal('anything') : errorClasses,
);
export const callersDeadline: Schema<'kept' | 'ignored'> = oneOf('kept', 'ignored');

const jitter = v.lazy((value) => {
  if (!isObject(value))
    return v.picklist(['none', 'full', 'equal'], "'none', 'full', 'equal' or an object such as { plusMs }");
  if ('times' in value) return strictOptions({ times: v.strictTuple([amount, amount], '[from, to]') });
  return 'stepMs' in value ? strictOptions({ stepMs: positive }) : strictOptions({ plusMs: amount });
});
const factor = v.optional(positive, 2);
const randomization = optionals({
  capMs: amount,
  floorMs: amount,
  windowCapMs: amount,
  jitter,
  round: oneOf('down', 'nearest'),
});
const backoff: Schema<Backoff> = kinds({
  exponential: { baseMs: amount, factor, ...randomization },
  fixed: { baseMs: amount, ...randomization },
  linear: { baseMs: amount, incrementMs: amount, ...randomization },
  listed: { delaysMs: v.array(amount, 'a list of numbers') },
  decorrelated: { baseMs: amount, factor, capMs: amount },
  smooth: { medianMs: amount, factor, capMs: amount },
  compounding: { baseMs: amount, factor, spread: fraction, capMs: amount },
  none: {},
});

export const retryEntries = optionals({
  totalCalls,
  backoff,
  tryTimeoutMs: amount,
  deadlineMs: timeLeft,
  callersDeadline,
  retryOn: someErrors,
  whenUnsure: oneOf('always', 'ifIdempotent'),
  retryAfter: oneOf('added', 'instead', 'ignored'),
  exhaustedAs: errorClass,
}) satisfies EntriesOf<Partial<RetryPolicy>>;

const counted = oneOf('failures', 'slow');
const threshold = v.lazy((value) =>
  isObject(value) && 'calls' in value
    ? strictOptions({ of: counted, calls: amount })
    : strictOptions({
        of: counted,
        share: amount,
        per: positive,
        outOf: v.union([oneOf('completed', 'fires'), amount], "'completed', 'fires' or a number"),
        exceeded: oneOf('above', 'at'),
        minimumVolume: amount,
        dividesFirst: v.optional(v.literal(true, 'true')),
      }),
);
const thresholds = v.array(threshold, 'a list of thresholds');
const buckets = { buckets: positive, bucketMs: amount };

export const breakerRules: Schema<BreakerRules> = strictOptions({
  window: kinds({
    time: { windowMs: positive, grainMs: amount },
    count: { size: positive },
    buckets,
    rotating: buckets,
    consecutive: {},
    cumulative: {},
  }),
  trips: thresholds,
  evaluated: oneOf('onFailure', 'always'),
  slowMs: v.optional(amount),
  hangingIsSlow: flag,
  clock: oneOf('wall', 'monotonic'),
  open: strictOptions({
    firstMs: amount,
    factor: positive,
    maxMs: amount,
    jitter: fraction,
    since: oneOf('opening', 'lastFailure'),
    ends: oneOf('onCall', 'onTimer'),
    boundary: oneOf('at', 'after'),
  }),
  halfOpen: strictOptions({
    permits: v.optional(amount),
    permitsFor: oneOf('admissions', 'inFlight'),
    extras: oneOf('queue', 'reject'),
    reopens: thresholds,
    closes: v.lazy((value) =>
      isObject(value) && 'successes' in value
        ? strictOptions({ successes: amount, inARow: flag })
        : strictOptions({ completed: amount, noneInFlight: flag }),
    ),
    deadlineMs: v.optional(amount),
  }),
  stale: oneOf('asAdmitted', 'counted', 'dropped'),
  trialsCounted: oneOf('deciding', 'all'),
  windowOnClose: oneOf('cleared', 'kept'),
  errors: strictOptions({
    ignored: errorClasses,
    successes: errorClasses,
    ignoredTrial: oneOf('succeeds', 'returnsPermit'),
    cancelledTrial: oneOf('keepsPermit', 'returnsPermit'),
  }),
} satisfies EntriesOf<BreakerRules>);

export const openTime = v.lazy((value) =>
  isObject(value) ? strictOptions({ firstMs: amount, factor, maxMs: amount }) : amount,
);

export const breakerEntries = optionals({
  windowMs: positive,
  failureShare: amount,
  slowShare: amount,
  slowMs: amount,
  minimumCalls: amount,
  openForMs: openTime,
  jitter: fraction,
  permits: positive,
  deadlineMs: amount,
  ignored: errorClasses,
}) satisfies EntriesOf<BreakerCorrectedOptions>;

export const queueEntries = optionals({ queueLength: amount, maxWaitMs: amount, sheds: flag });

export const limitRule: Schema<LimitRule> = kinds({
  aimd: { start: amount, min: amount, max: amount, ratio: fraction, timeoutMs: amount },
  vegas: { start: amount, max: amount, smoothing: fraction, probe: amount },
  gradient2: {
    start: amount,
    min: amount,
    max: amount,
    smoothing: fraction,
    tolerance: amount,
    queue: amount,
    window: amount,
  },
  fixed: { limit: amount },
});

/** A bucket that refills at once limits nothing. With exactly 0, two calls in one instant would compute 0 / 0. */
const refillInterval = v.pipe(
  amount,
  v.transform((ms) => ms || Number.MIN_VALUE),
);
export const quota: Schema<Quota> = kinds({
  tokenBucket: { capacity: amount, intervalMs: refillInterval },
  fixedWindow: { quota: amount, windowMs: positive },
  paced: { intervalMs: amount, toleranceMs: amount },
});

export const budget: Schema<RetryBudget> = strictOptions({
  reserve: amount,
  most: amount,
  perRequest: amount,
  perSuccess: amount,
  perFailure: amount,
  perRetry: amount,
  keeps: amount,
  ...optionals({
    perRetryAfter: v.record(v.string(), amount, 'an object such as { timeout: 10 }'),
    refunds: flag,
    windowMs: positive,
  }),
} satisfies EntriesOf<RetryBudget>);

const isFunction = (value: unknown) => typeof value === 'function';
const stackEntries = optionals({
  meaningOf: v.custom<(thrown: unknown) => ErrorMeaning>(isFunction, 'a function'),
  onRecord: v.custom<(record: unknown) => void>(isFunction, 'a function'),
});

const perCall = 'it belongs to a call, so pass it to .with({ … })';
const follow = 'use onRecord to follow the attempts';
const misplaced = {
  signal: perCall,
  leftMs: perCall,
  key: perCall,
  idempotencyKey: 'pass it to .with({ key })',
  idempotent:
    "pass it to .with({ … }), or describe all calls with a retry's whenUnsure ('always' or 'ifIdempotent') or a hedge's hedges",
  onRetry: follow,
  onFailedAttempt: follow,
};

/** A wrapper's own options, and those that every wrapper takes. */
export function wrapperOptions<const Entries extends v.ObjectEntries>(
  entries: Entries,
  advice: Record<string, string> = {},
): Schema<v.InferOutput<v.ObjectSchema<Entries & typeof stackEntries, undefined>>> {
  return strictOptions({ ...entries, ...stackEntries }, { ...misplaced, ...advice });
}

const atCreation = 'pass it when you create the wrapper';
export const callOptions: Schema<CallOptions> = strictOptions(
  optionals({
    signal: v.custom<AbortSignal>((value) => isObject(value) && 'aborted' in value, 'an AbortSignal'),
    leftMs: timeLeft,
    idempotent: flag,
    key: v.custom<string>((value) => typeof value === 'string' && value !== '', 'a string that is not empty'),
  }) satisfies EntriesOf<CallOptions>,
  {
    ...Object.fromEntries(Object.keys(retryEntries).map((name) => [name, atCreation])),
    idempotencyKey: 'did you mean key?',
  },
);
