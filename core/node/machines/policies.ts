/**
 * The lessons' machines as policies around an async function.
 *
 *     const quote = retry(circuitBreaker(fetchQuote), { totalCalls: 3 });
 *     await quote('ACME');
 *
 * Nested policies form one stack, with one kernel, one clock and one sequence of records. The function's results and
 * errors pass through unchanged; a call that a policy ends fails with a PolicyError.
 */

import type { BreakerCorrectedOptions, BreakerRules } from '../../machines/breaker/rules.ts';
import type { AdaptiveLimitInput } from '../../machines/limit/adaptive-limit.ts';
import type { BulkheadInput } from '../../machines/limit/bulkhead.ts';
import type { CallTimeoutInput } from '../../machines/calls/call-timeout.ts';
import type { HedgeInput } from '../../machines/calls/hedge.ts';
import * as layers from '../../machines/stack/layers.ts';
import type { LimiterPolicyInput } from '../../machines/limit/limiter-policy.ts';
import type { RetryBudgetInput } from '../../machines/retry/budget-layer.ts';
import { corrected as boundedRetry, transientErrors, type RetryPolicy } from '../../machines/retry/policy.ts';
import type { Actors } from '../../kernel/actor.ts';
import type { Layer } from '../../machines/stack/stack.ts';
import type { TraceRecord } from '../../trace/record.ts';
import { meaningOf, type ErrorMeaning } from './policy-error.ts';
import type { StackedPolicy, StateChange } from './host.ts';
import { validFunction } from '../client/valid-options.ts';
import { httpMeaningOf, mixedMeaningOf } from './http-meaning.ts';
import { httpCalls } from './http.ts';
import { warnOfIgnoredCallOptions, warnOfIgnoredOptions, type WrapperName } from './ignored-options.ts';
import { breakerChanges, sharedNames, stackShape, wrapperShapes } from './option-shapes.ts';
import { correctedRules } from './presets.ts';
import { shapeOf } from './shape-of.ts';
import { refuse, validSettings, warnOnce } from './valid-shape.ts';
import { plainCalls, stackOver, type CallOptions, type Stack } from './work.ts';
import type { AllArgumentsOf, ArgumentsOf, InnermostOf, MoreSignatures, WorkFunction } from './wrapper-types.ts';

export interface Policy<F extends WorkFunction> {
  (...args: AllArgumentsOf<F>): Promise<Awaited<ReturnType<F>>>;
  (...args: ArgumentsOf<F> extends unknown[] ? ArgumentsOf<F> : never): Promise<Awaited<ReturnType<F>>>;
  /** The same policy, with extra options for its calls. */
  with(options: CallOptions): {
    (...args: AllArgumentsOf<F>): Promise<Awaited<ReturnType<F>>>;
    (...args: Parameters<Policy<F>>): Promise<Awaited<ReturnType<F>>>;
  };
  /** Listens to state changes of every policy in the stack. @returns a function that stops listening. */
  subscribe(listener: (change: StateChange) => void): () => void;
  /** The stack's current machines, for replaying its records. */
  actors(): Actors;
  /** Exists only as a type, for the next wrapper. With `object`, it has no say in which policy can stand for another. */
  readonly '~work'?: InnermostOf<F> | object;
}

/** Options for the whole stack. `meaningOf` applies only on the innermost policy. */
export interface StackOptions {
  /** Classifies an error that the function throws. By default, goes by Node's error codes and HTTP status codes. */
  meaningOf?: (thrown: unknown) => ErrorMeaning;
  /** Called with every step of every machine, as a trace record. */
  onRecord?: (record: TraceRecord) => void;
}

export type BreakerState = 'closed' | 'open' | 'halfOpen' | 'isolated' | 'disabled' | 'observing';

export interface CircuitBreaker<F extends WorkFunction> extends Policy<F> {
  readonly state: BreakerState;
  /** Rejects every call until the next manual command. */
  isolate(): void;
  /** Allows every call, without recording outcomes. */
  disable(): void;
  /** Allows every call, and records outcomes. */
  observe(): void;
  /** Opens the breaker. */
  trip(): void;
  /** Closes the breaker and clears its history. */
  reset(): void;
}

type Without<Input> = Partial<Omit<Input, 'name'>> & StackOptions;

/** @param options either complete `rules`, such as a preset's, or changes to the corrected rules. */
export function circuitBreaker<F extends WorkFunction>(
  work: F,
  options: (BreakerCorrectedOptions | { rules: BreakerRules }) & StackOptions = {},
): MoreSignatures<F> & CircuitBreaker<F> {
  const rules = breakerRules(options);
  const { policy, stack, stacked } = addPolicy('circuitBreaker', work, options, (below) =>
    layers.breakerLayer(below, rules),
  );
  const types = ['isolate', 'disable', 'observe', 'trip', 'reset'];
  const commands = Object.fromEntries(types.map((type) => [type, () => stack.host.command(stacked, { type })]));
  Object.defineProperty(policy, 'state', { get: () => stacked.free[0]!.state, enumerable: true });
  return Object.assign(policy, commands) as unknown as MoreSignatures<F> & CircuitBreaker<F>;
}

function breakerRules(options: BreakerCorrectedOptions & { rules?: BreakerRules } & StackOptions): BreakerRules {
  if (Object(options) !== options) refuse(options, 'circuitBreaker: options', 'an object such as { minimumCalls: 5 }');
  if (!options.rules) return correctedRules(ownOptions('circuitBreaker', options));
  // A retry has a `deadlineMs` too.
  const isShared = Object.keys(options).some((name) => name in wrapperShapes.retry && !(name in breakerChanges));
  for (const [name, value] of Object.entries<unknown>({ ...options }))
    if (value !== undefined && name in breakerChanges && !(isShared && name in wrapperShapes.retry))
      warnOnce(`circuitBreaker: options.${name} is ignored, because options.rules replaces it`);
  return ownOptions('circuitBreaker', options, Object.keys(breakerChanges)).rules!;
}

/**
 * Retries after transient errors; by default three calls with full jitter. Set `whenUnsure` for work that must not be
 * done twice.
 */
export function retry<F extends WorkFunction>(
  work: F,
  options: Partial<RetryPolicy> & StackOptions = {},
): MoreSignatures<F> & Policy<F> {
  const neverWaits = Number({ ...options }.totalCalls) <= 1;
  const given = ownOptions('retry', options, neverWaits ? ['backoff'] : []);
  const whenUnsure = httpCalls.has(work) ? 'ifIdempotent' : 'always';
  const usual = { ...boundedRetry, retryOn: [...transientErrors, 'error'], whenUnsure } as const;
  return addPolicy('retry', work, options, (below) => layers.retryLayer(below, { ...usual, ...given })).policy;
}

/** Goes between a retry and the layers below, and limits retries to a share of the calls. */
export function retryBudget<F extends WorkFunction>(
  work: F,
  options: Without<RetryBudgetInput> = {},
): MoreSignatures<F> & Policy<F> {
  const given = ownOptions('retryBudget', options);
  if (stackings.get(work)?.stacked?.layer.name === 'retry')
    warnOnce("retryBudget: it doesn't limit a retry inside it; write retry(retryBudget(work))");
  return addPolicy('retryBudget', work, options, (below) => layers.retryBudgetLayer(below, given)).policy;
}

/** Limits the number of concurrent calls. */
export function bulkhead<F extends WorkFunction>(
  work: F,
  options: Without<BulkheadInput> & { maxConcurrent: number },
): MoreSignatures<F> & Policy<F> {
  const given = ownOptions('bulkhead', options);
  return addPolicy('bulkhead', work, options, (below) => layers.bulkheadLayer(below, given)).policy;
}

/** Adapts the concurrency limit to what the service can handle. */
export function adaptiveLimit<F extends WorkFunction>(
  work: F,
  options: Without<AdaptiveLimitInput> = {},
): MoreSignatures<F> & Policy<F> {
  const given = ownOptions('adaptiveLimit', options);
  return addPolicy('adaptiveLimit', work, options, (below) => layers.adaptiveLimitLayer(below, given)).policy;
}

/** Limits the rate of calls. */
export function rateLimit<F extends WorkFunction>(
  work: F,
  options: Without<LimiterPolicyInput> & Pick<LimiterPolicyInput, 'quota'>,
): MoreSignatures<F> & Policy<F> {
  const given = ownOptions('rateLimit', options);
  return addPolicy('rateLimit', work, options, (below) => layers.rateLimitLayer(below, given)).policy;
}

/**
 * Abandons a call that takes too long, and aborts its signal; 10 s in total by default. `connectTimeoutMs` is for a
 * function that reports `connected`, and `readTimeoutMs` for one that reports `progressed` (see CallContext).
 */
export function timeout<F extends WorkFunction>(
  work: F,
  options: Without<CallTimeoutInput> = {},
): MoreSignatures<F> & Policy<F> {
  const given = ownOptions('timeout', options);
  return addPolicy('timeout', work, options, (below) => layers.timeoutLayer(below, given)).policy;
}

/**
 * Sends a second call when the first is slow, and takes the first answer. Set `hedges` for work that must not be done
 * twice.
 */
export function hedge<F extends WorkFunction>(
  work: F,
  options: Without<HedgeInput> = {},
): MoreSignatures<F> & Policy<F> {
  const given = ownOptions('hedge', options);
  const hedges = httpCalls.has(work) ? 'idempotent' : 'everything';
  const usual = { totalCalls: 2, hedges, nonFatal: [...transientErrors, 'error'] } as const;
  return addPolicy('hedge', work, options, (below) => layers.hedgeLayer(below, { ...usual, ...given })).policy;
}

/** The stack that a function belongs to, and its place there if it is a policy. */
export const stackings = new WeakMap<object, { stack: Stack; stacked?: StackedPolicy }>();

/** Adds a policy to the stack that `work` belongs to, or starts a new stack. */
function addPolicy<F extends WorkFunction>(
  wrapper: WrapperName,
  work: F,
  options: StackOptions,
  layerOver: (below: Layer) => Layer,
): { policy: MoreSignatures<F> & Policy<F>; stack: Stack; stacked: StackedPolicy } {
  const isHttp = httpCalls.has(work);
  const { meaningOf: meaning = isHttp ? httpMeaningOf : meaningOf, onRecord } = options;
  const below = stackings.get(validFunction(work, 'the first argument of a wrapper'));
  if (!below?.stacked) validFunction(meaning, 'options.meaningOf');
  const prepareHttp = httpCalls.get(work);
  const stack = below?.stack ?? stackOver(prepareHttp ?? plainCalls(work as never), meaning);
  const { host, ask } = stack;
  const hasOwnClasses = ![meaningOf, httpMeaningOf, mixedMeaningOf].includes(stack.meaningOf);
  warnOfIgnoredOptions(wrapper, options, { isHttp, meaningOf: stack.meaningOf, hasOwnClasses });
  if (onRecord) host.machines.onRecord(onRecord);
  const stacked = host.add(layerOver(layers.endpointLayer('')), below?.stacked);
  const caller = (callOptions?: CallOptions) => {
    warnOfIgnoredCallOptions(callOptions, stacked, isHttp);
    return (...args: unknown[]) => ask(stacked, args, callOptions);
  };
  const { subscribe, actors } = host.machines;
  const policy = Object.assign(caller(), { with: caller, subscribe, actors }) as unknown as MoreSignatures<F> &
    Policy<F>;
  stackings.set(policy, { stack, stacked });
  if (prepareHttp) httpCalls.set(policy, prepareHttp);
  return { policy, stack, stacked };
}

type OwnOptions<Options> = Options extends unknown ? Omit<Options, keyof StackOptions> : never;
type OptionsOf<Wrapper extends (...args: never[]) => unknown> = OwnOptions<NonNullable<Parameters<Wrapper>[1]>>;

interface WrapperOptions {
  retry: OptionsOf<typeof retry>;
  circuitBreaker: OptionsOf<typeof circuitBreaker>;
  retryBudget: OptionsOf<typeof retryBudget>;
  bulkhead: OptionsOf<typeof bulkhead>;
  adaptiveLimit: OptionsOf<typeof adaptiveLimit>;
  rateLimit: OptionsOf<typeof rateLimit>;
  timeout: OptionsOf<typeof timeout>;
  hedge: OptionsOf<typeof hedge>;
}

const ownShapes = shapeOf<WrapperOptions>()(wrapperShapes);
const commonShape = shapeOf<StackOptions>()(stackShape);

/**
 * Validates a wrapper's options, and returns those that are set and belong to its machine.
 * @param unused options that others make irrelevant. They may hold anything.
 */
function ownOptions<O extends StackOptions>(
  wrapper: WrapperName,
  options: O,
  unused: readonly string[] = [],
): Omit<O, keyof StackOptions> {
  const shape = Object.fromEntries(Object.entries(ownShapes[wrapper]).filter(([name]) => !unused.includes(name)));
  const valid = validSettings(options, { ...shape, ...commonShape }, `${wrapper}: options`, sharedNames);
  const own = Object.entries(valid).filter(([name, value]) => value !== undefined && name in shape);
  return Object.fromEntries(own) as Omit<O, keyof StackOptions>;
}
