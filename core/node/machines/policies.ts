/**
 * The lessons' machines as policies around an async function.
 *
 *     const quote = retry(circuitBreaker(fetchQuote), { totalCalls: 3 });
 *     await quote('ACME');
 *
 * Nested policies form one stack, with one kernel, one clock and one sequence of records. The function's results and
 * errors pass through unchanged; a call that a policy ends fails with a PolicyError.
 */

import * as v from 'valibot';
import type { BreakerCorrectedOptions, BreakerRules } from '../../machines/breaker/rules.ts';
import type { AdaptiveLimitInput } from '../../machines/limit/adaptive-limit.ts';
import type { BulkheadInput } from '../../machines/limit/bulkhead.ts';
import { timeoutsCorrected, type CallTimeoutInput } from '../../machines/calls/call-timeout.ts';
import type { HedgeInput } from '../../machines/calls/hedge.ts';
import { breakerLayer, retryLayer, timeoutLayer } from '../../machines/stack/call-layers.ts';
import * as layers from '../../machines/stack/load-layers.ts';
import type { LimiterPolicyInput } from '../../machines/limit/limiter-policy.ts';
import type { RetryBudgetInput } from '../../machines/retry/budget-layer.ts';
import { corrected as boundedRetry, transientErrors, type RetryPolicy } from '../../machines/retry/policy.ts';
import type { Actors } from '../../kernel/actor.ts';
import type { Layer } from '../../machines/stack/stack.ts';
import type { TraceRecord } from '../../trace/record.ts';
import { ArgumentError, refuse } from '../wire/argument-error.ts';
import { checkOptions, oneOf, type EntriesOf } from '../wire/check-options.ts';
import { contextTakers, type AnyFunction } from './call-context.ts';
import { defaultMeaningOf, type ErrorMeaning } from './error-meaning.ts';
import { httpCalls, requestsOf } from './http.ts';
import type { StackedPolicy, StateChange } from './machine-pool.ts';
import * as schemas from './option-schemas.ts';
import { amount, callersDeadline, optionals, someErrors, wrapperOptions } from './option-schemas.ts';
import { correctedRules } from './presets.ts';
import { combined, type RepeatSettings } from './repeats.ts';
import { plainCalls, Stack, type CallOptions } from './work.ts';
import type { ArgumentsOf, InnermostOf, MoreSignatures, WorkFunction } from './wrapper-types.ts';

/** The function that a wrapper returns. It has the parameters of your function, and returns a promise. */
export interface Policy<F extends WorkFunction> {
  (...args: ArgumentsOf<F>): Promise<Awaited<ReturnType<F>>>;
  /** Returns the same function with extra options for its calls, as in `quote.with({ signal })('ACME')`. */
  with(options: CallOptions): (...args: ArgumentsOf<F>) => Promise<Awaited<ReturnType<F>>>;
  /**
   * Calls the listener whenever one of the nested breakers or limits changes its state, and returns a function that
   * unsubscribes. Retries, timeouts and hedges have a state for each call, and only `onRecord` reports those.
   *
   * The listener isn't told the current state, so a Svelte store needs
   * `readable(breaker.state, (set) => breaker.subscribe(() => set(breaker.state)))`.
   */
  subscribe(listener: (change: StateChange) => void): () => void;
  /**
   * Returns the machines behind the nested wrappers with their inputs, for replaying the records of `onRecord`. A
   * retry, timeout or hedge has a machine for each concurrent call. It keeps 256 of them for later calls, or all of
   * them if you set `onRecord`.
   */
  actors(): Actors;
  /** Exists only as a type, for the next wrapper. With `object`, it has no say in which policy can stand for another. */
  readonly '~work'?: InnermostOf<F> | object;
}

/**
 * Options that every wrapper takes, as do {@link withRetry} and {@link withBreaker}. They apply to the whole _stack_,
 * which means all the wrappers that are nested around one function.
 */
export interface StackOptions {
  /**
   * Classifies your function's errors, in place of the built-in rules. Give it to the innermost wrapper, because an
   * error is classified only once. If it throws, the attempt fails as `unclassified`, with an `AggregateError` that
   * holds both errors.
   */
  meaningOf?: (thrown: unknown) => ErrorMeaning;
  /** Is called with each step of each machine in the stack, as a record of a trace. */
  onRecord?: (record: TraceRecord) => void;
}

/**
 * A _closed_ breaker lets calls through, and an _open_ one rejects them. After a while it becomes _half-open_, and lets
 * a few trial calls decide between the two. The other three states follow a command of {@link CircuitBreaker}.
 */
export type BreakerState = 'closed' | 'open' | 'halfOpen' | 'isolated' | 'disabled' | 'observing';

/** The function that {@link circuitBreaker} returns. It has the breaker's state, and commands that override it. */
export interface CircuitBreaker<F extends WorkFunction> extends Policy<F> {
  /** The current state. By default, a breaker whose open time is over stays `open` until the next call arrives. */
  readonly state: BreakerState;
  /** Rejects every call until the next command. */
  isolate(): void;
  /** Lets every call through, and counts none. */
  disable(): void;
  /** Lets every call through, and counts the outcomes. */
  observe(): void;
  /** Opens the breaker, as too many failures would. */
  trip(): void;
  /** Closes the breaker, and clears its history. */
  reset(): void;
}

type Without<Input> = Partial<Omit<Input, 'name'>> & StackOptions;

/** The schemas of a machine's settings. It doesn't compile if one is missing. */
type EntriesFor<Input> = EntriesOf<Partial<Omit<Input, 'name'>>>;

const breakerOptions = wrapperOptions(
  { ...schemas.breakerEntries, rules: v.optional(schemas.breakerRules) },
  { fallback: "catch the error 'rejected' instead", timeout: 'put timeout(…) inside the breaker, or set slowMs' },
);

/**
 * Stops calling the function for a while once too many calls have failed. While the breaker is open, calls fail with
 * `rejected`.
 *
 * @param options Either {@link BreakerCorrectedOptions}, or a preset's complete rules, as in `{ rules: opossum() }`.
 * @returns a {@link CircuitBreaker}.
 * @see docs/machines/functions.md#add-a-retry-and-a-circuit-breaker
 */
export function circuitBreaker<F extends WorkFunction>(
  work: F,
  options: (BreakerCorrectedOptions | { rules: BreakerRules }) & StackOptions = {},
): MoreSignatures<F> & CircuitBreaker<F> {
  const { rules: given, ...changes } = ownOptions('circuitBreaker', breakerOptions, work, options);
  const [replaced] = given ? Object.keys(changes) : [];
  if (replaced) throw ineffective('circuitBreaker', replaced, 'options.rules replaces it');
  if (given && ignoresSlowMs(given))
    throw ineffective('circuitBreaker', 'rules.slowMs', "these rules don't count slow calls");
  const rules = given ?? correctedRules(changes);
  const policy = addPolicy(work, options, breakerLayer(bottom, rules));
  const { stack, stacked } = stackings.get(policy)!;
  const types = ['isolate', 'disable', 'observe', 'trip', 'reset'];
  const commands = Object.fromEntries(types.map((type) => [type, () => stack.host.command(stacked!, { type })]));
  Object.defineProperty(policy, 'state', { get: () => stacked!.free[0]!.state, enumerable: true });
  return Object.assign(policy, commands) as unknown as MoreSignatures<F> & CircuitBreaker<F>;
}

function ignoresSlowMs({ slowMs = Infinity, trips, halfOpen }: BreakerRules): boolean {
  return slowMs < Infinity && ![...trips, ...halfOpen.reopens].some(({ of }) => of === 'slow');
}

const retriedErrors = [...transientErrors, 'error'];
const backoffFields = ['jitter', 'factor', 'baseMs', 'capMs', 'floorMs', 'windowCapMs', 'incrementMs', 'delaysMs'];
const retryOptions = wrapperOptions(
  schemas.retryEntries,
  Object.fromEntries(backoffFields.map((name) => [name, 'it belongs inside backoff'])),
);

/**
 * Calls the function again if it fails. The call fails with the last attempt's error, or with `timeout` if a time limit
 * ended it. A request that may have written something is repeated only if you have said that this is safe.
 *
 * @see docs/machines/idempotency.md
 * @example
 * ```js
 * import { retry } from 'zootrope/machines';
 *
 * export const quote = retry(async () => 42, {
 *   totalCalls: 5,
 *   tryTimeoutMs: 2000,
 *   backoff: { kind: 'exponential', baseMs: 100, factor: 2, jitter: 'full' },
 * });
 * ```
 */
export function retry<F extends WorkFunction>(
  work: F,
  options: Partial<RetryPolicy> & StackOptions = {},
): MoreSignatures<F> & Policy<F> {
  const { whenUnsure, ...given } = ownOptions('retry', retryOptions, work, options);
  const deadlineMs = longEnough(boundedRetry.deadlineMs!, given.tryTimeoutMs);
  const layer = retryLayer(bottom, { ...boundedRetry, retryOn: retriedErrors, deadlineMs, ...given });
  return addPolicy(work, options, layer, {
    allowsAny: whenUnsure === 'always',
    needsProof: whenUnsure === 'ifIdempotent',
    retriesTimeouts: given.totalCalls !== 1,
  });
}

/** The default limit on a whole call grows to fit the limits that the user has set on its parts. */
function longEnough(defaultMs: number, ...partsMs: (number | undefined)[]): number {
  return Math.max(defaultMs, ...partsMs.filter((ms): ms is number => Number.isFinite(ms)));
}

const budgetOptions = wrapperOptions(
  optionals({ budget: schemas.budget, counts: someErrors }) satisfies EntriesFor<RetryBudgetInput>,
);

/**
 * Limits retries to a share of all calls. Put it inside the retry, as in `retry(retryBudget(work))`. When the budget is
 * used up, the retry ends with your function's last error.
 */
export function retryBudget<F extends WorkFunction>(
  work: F,
  options: Without<RetryBudgetInput> = {},
): MoreSignatures<F> & Policy<F> {
  const given = ownOptions('retryBudget', budgetOptions, work, options);
  if (stackings.get(work)?.stacked?.layer.name === 'retry')
    throw new ArgumentError("retryBudget can't limit a retry inside it; write retry(retryBudget(work))");
  if (Array.isArray(given.counts) && !given.budget?.perFailure)
    throw ineffective('retryBudget', 'counts', "this budget doesn't charge for failures, as grpcThrottling() does");
  return addPolicy(work, options, layers.retryBudgetLayer(bottom, given));
}

const bulkheadOptions = wrapperOptions({
  maxConcurrent: amount,
  ...schemas.queueEntries,
} satisfies EntriesFor<BulkheadInput>);

/**
 * Limits how many calls run at once. A call fails with `full` if the queue is full, or if it has waited too long. A call
 * that times out or is cancelled keeps its place until your function has really stopped.
 */
export function bulkhead<F extends WorkFunction>(
  work: F,
  options: Without<BulkheadInput> & Pick<BulkheadInput, 'maxConcurrent'>,
): MoreSignatures<F> & Policy<F> {
  const given = ownOptions('bulkhead', bulkheadOptions, work, options);
  checkQueue('bulkhead', given);
  return addPolicy(work, options, layers.bulkheadLayer(bottom, given));
}

const limitOptions = wrapperOptions({
  rule: v.optional(schemas.limitRule),
  ...schemas.queueEntries,
} satisfies EntriesFor<AdaptiveLimitInput>);

/** Works like {@link bulkhead}, but adjusts its limit to what the service can handle. */
export function adaptiveLimit<F extends WorkFunction>(
  work: F,
  options: Without<AdaptiveLimitInput> = {},
): MoreSignatures<F> & Policy<F> {
  const given = ownOptions('adaptiveLimit', limitOptions, work, options);
  checkQueue('adaptiveLimit', given);
  return addPolicy(work, options, layers.adaptiveLimitLayer(bottom, given));
}

function checkQueue(wrapper: string, { maxWaitMs, queueLength }: Without<BulkheadInput>): void {
  if (maxWaitMs && queueLength === undefined)
    throw ineffective(wrapper, 'maxWaitMs', 'no call waits unless you set queueLength');
}

const rateOptions = wrapperOptions({
  quota: schemas.quota,
  ...optionals({ per: oneOf('all', 'caller'), maxWaitMs: amount }),
} satisfies EntriesFor<LimiterPolicyInput>);

/**
 * Limits how often calls start. A call waits for its turn. If that would take longer than `maxWaitMs` or the call's
 * deadline, the call fails at once with `throttled` and a `retryAfterMs`.
 */
export function rateLimit<F extends WorkFunction>(
  work: F,
  options: Without<LimiterPolicyInput> & Pick<LimiterPolicyInput, 'quota'>,
): MoreSignatures<F> & Policy<F> {
  const given = ownOptions('rateLimit', rateOptions, work, options);
  if (given.per === 'caller')
    throw ineffective('rateLimit', 'per', "a wrapper can't tell callers apart, so create one for each");
  return addPolicy(work, options, layers.rateLimitLayer(bottom, given));
}

const timeoutOptions = wrapperOptions(
  optionals({
    totalMs: schemas.timeLeft,
    connectTimeoutMs: amount,
    readTimeoutMs: amount,
    callersDeadline,
    onTimeout: oneOf('cancels', 'abandons'),
  }) satisfies EntriesFor<CallTimeoutInput>,
);

/**
 * Fails a call with `timeout` if it takes too long. Your function stops only if it uses the signal from
 * {@link withContext}.
 */
export function timeout<F extends WorkFunction>(
  work: F,
  options: Without<CallTimeoutInput> = {},
): MoreSignatures<F> & Policy<F> {
  const given = ownOptions('timeout', timeoutOptions, work, options);
  // The timeout would conclude that nothing was sent, and a retry would then repeat a write.
  if (given.connectTimeoutMs !== undefined && !(stackings.get(work)?.hasContext ?? contextTakers.has(work)))
    throw new ArgumentError(
      'timeout: options.connectTimeoutMs needs a function that reports when it has connected; write withContext(({ connected }, ...args) => …), or use totalMs',
    );
  const totalMs = longEnough(timeoutsCorrected.totalMs!, given.connectTimeoutMs, given.readTimeoutMs);
  return addPolicy(work, options, timeoutLayer(bottom, { totalMs, ...given }), {
    retriesTimeouts: false,
  });
}

const hedgeOptions = wrapperOptions(
  optionals({
    totalCalls: schemas.totalCalls,
    hedgingDelayMs: amount,
    nonFatal: someErrors,
    hedges: oneOf('everything', 'idempotent'),
  }) satisfies EntriesFor<HedgeInput>,
);

/**
 * Sends another copy of a slow call, and takes the first answer. Every copy may take effect, so hedge only work that is
 * safe to repeat.
 */
export function hedge<F extends WorkFunction>(
  work: F,
  options: Without<HedgeInput> = {},
): MoreSignatures<F> & Policy<F> {
  const { hedges, ...given } = ownOptions('hedge', hedgeOptions, work, options);
  const layer = layers.hedgeLayer(bottom, { totalCalls: 2, nonFatal: retriedErrors, ...given });
  return addPolicy(work, options, layer, { allowsAny: hedges === 'everything', needsProof: hedges === 'idempotent' });
}

/** The stack that a function belongs to. */
interface Stacking {
  stack: Stack;
  /** Its place there, if it is a policy. */
  stacked?: StackedPolicy;
  settings?: RepeatSettings;
  /** Whether the innermost function comes from `withContext`. */
  hasContext?: boolean;
}

export const stackings = new WeakMap<object, Stacking>();

/** The results of `with` that say whether a call may be repeated, and the wrappers around those, which have to obey that too. */
const declarations = new WeakMap<object, Pick<CallOptions, 'idempotent' | 'key'>>();

/** The host runs the function itself, and never looks at the layer below. A real one would bring its machine into bundles. */
const bottom = {} as Layer;

/** Adds a policy to the stack that `work` belongs to, or starts a new stack. */
function addPolicy<F extends WorkFunction>(
  work: F,
  { meaningOf, onRecord }: StackOptions,
  layer: Layer,
  own?: RepeatSettings,
): MoreSignatures<F> & Policy<F> {
  const requests = requestsOf(work);
  const below: Stacking = stackings.get(work) ?? {
    stack: new Stack(requests ?? plainCalls(work as AnyFunction), meaningOf ?? defaultMeaningOf),
    hasContext: contextTakers.has(work),
  };
  const { stack } = below;
  if (onRecord) stack.host.machines.onRecord(onRecord);
  const stacked = stack.host.add(layer, below.stacked);
  const settings = combined(below.settings, own);
  const inherited = declarations.get(work);
  const caller = (given: CallOptions) => {
    const options = { ...inherited, ...given };
    if (inherited?.idempotent === false) options.idempotent = false;
    const { idempotent, key } = options;
    const call = (...args: unknown[]) => stack.ask(stacked, settings, args, options);
    if (idempotent !== undefined || key !== undefined) declarations.set(call, { idempotent, key });
    return call;
  };
  const { subscribe, actors } = stack.host.machines;
  const members = { with: (options: unknown = {}) => caller(checkCallOptions(options, stacked)), subscribe, actors };
  const policy = Object.assign(caller({}), members) as unknown as MoreSignatures<F> & Policy<F>;
  stackings.set(policy, { ...below, stacked, settings });
  if (requests) httpCalls.set(policy, requests);
  return policy;
}

function checkCallOptions(given: unknown, top: StackedPolicy): CallOptions {
  const options = checkOptions(schemas.callOptions, given, 'with: options');
  if (options.leftMs !== undefined && !keepsDeadline(top))
    throw ineffective('with', 'leftMs', 'no wrapper here keeps a deadline, so add timeout(…)');
  return options;
}

function keepsDeadline({ layer, below }: StackedPolicy): boolean {
  return !['breaker', 'budget', 'hedge'].includes(layer.name) || (!!below && keepsDeadline(below));
}

/** Checks a wrapper's arguments. @returns the options that are set and belong to its machine. */
function ownOptions<Options extends Pick<StackOptions, 'meaningOf'>>(
  wrapper: string,
  schema: v.GenericSchema<unknown, Options>,
  work: unknown,
  given: unknown,
): Omit<Options, keyof StackOptions> {
  if (typeof work !== 'function') refuse(work, `the first argument of ${wrapper}`, 'a function');
  const options = checkOptions(schema, given, `${wrapper}: options`);
  const meaningOf = stackings.get(work)?.stack.meaningOf ?? options.meaningOf ?? defaultMeaningOf;
  if (options.meaningOf && options.meaningOf !== meaningOf)
    throw ineffective(wrapper, 'meaningOf', 'give it to the innermost wrapper');
  if (meaningOf === defaultMeaningOf) checkErrorClasses(wrapper, options);
  const own = Object.entries<unknown>(options).filter(
    ([name, value]) => value !== undefined && name !== 'meaningOf' && name !== 'onRecord',
  );
  return Object.fromEntries(own) as Omit<Options, keyof StackOptions>;
}

/** Refuses a status, a code or an exception's name in a list of classes. Other names may be an error's own class, such as `NoNode`. */
function checkErrorClasses(wrapper: string, options: object): void {
  for (const name of ['retryOn', 'ignored', 'nonFatal', 'counts']) {
    const classes = [Reflect.get(options, name) as string[] | string | undefined].flat();
    const at = classes.findIndex((each) =>
      /^(\d\w\w|E[A-Z_]+|\w+Exception|(Type|Timeout|Abort)Error)$/.test(each ?? ''),
    );
    if (at >= 0)
      throw ineffective(
        wrapper,
        `${name}[${at}]`,
        "name a class such as 'reset' or 'unavailable', or define your own with meaningOf",
      );
  }
}

function ineffective(wrapper: string, option: string, reason: string): ArgumentError {
  return new ArgumentError(`${wrapper}: options.${option} would have no effect; ${reason}`);
}
