/**
 * Policies around an async function: the machines of the lessons, at work in a program.
 *
 *     const quote = retry(circuitBreaker(fetchQuote), { totalCalls: 3 });
 *     await quote('ACME');
 *
 * Policies around policies are one stack: one kernel, one clock, one record. What the function returns or throws comes out as
 * it is; what a policy ends by itself comes as a PolicyError.
 */

import {
  breakerCorrected as corrected,
  type BreakerCorrectedOptions,
  type BreakerRules,
} from '../../machines/breaker/rules.ts';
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
import { stackOver, type CallContext, type CallOptions, type Stack } from './work.ts';

/** Any function, be it async or not; if it has one parameter more than it is called with, that is a CallContext. */
export type WorkFunction = (...args: never[]) => unknown;

/** The arguments that a caller gives: all of the function's but a last CallContext. */
export type ArgumentsOf<F extends WorkFunction> =
  Parameters<F> extends [...infer Given, CallContext] ? Given : Parameters<F> extends infer All ? All : never;

export interface Policy<F extends WorkFunction> {
  (...args: ArgumentsOf<F> extends unknown[] ? ArgumentsOf<F> : never): Promise<Awaited<ReturnType<F>>>;
  /** The same policy, with extra options for its calls. */
  with(options: CallOptions): (...args: Parameters<Policy<F>>) => Promise<Awaited<ReturnType<F>>>;
  /** Hears when a policy of the stack changes its state. @returns stops listening. */
  subscribe(listener: (change: StateChange) => void): () => void;
  /** The machines of the stack as they are now, as replaying its record wants them. */
  actors(): Actors;
}

/** What can be said where the stack begins, at the function itself. */
export interface StackOptions {
  /** Classifies an error that the function throws. By default, goes by Node's error codes and HTTP status codes. */
  meaningOf?: (thrown: unknown) => ErrorMeaning;
  /** Hears every step of every machine: the records of a trace. */
  onRecord?: (record: TraceRecord) => void;
}

export type BreakerState = 'closed' | 'open' | 'halfOpen' | 'isolated' | 'disabled' | 'observing';

export interface CircuitBreaker<F extends WorkFunction> extends Policy<F> {
  readonly state: BreakerState;
  /** Lets nothing through, until told otherwise. */
  isolate(): void;
  /** Lets everything through, and does not count. */
  disable(): void;
  /** Lets everything through, and counts. */
  observe(): void;
  /** Opens. */
  trip(): void;
  /** Begins again, closed. */
  reset(): void;
}

type Without<Input> = Partial<Omit<Input, 'name'>> & StackOptions;

/** Programs have relied on a breaker that stays open for up to a minute; that of the lessons tries again sooner. */
export function breakerCorrected({
  openForMs = { firstMs: 5000, factor: 2, maxMs: 60_000 },
  ...options
}: BreakerCorrectedOptions = {}): BreakerRules {
  return corrected({ openForMs, ...options });
}

/** @param options rules as data (`rules`, such as a preset's), or those that hold with a few changes. */
export function circuitBreaker<F extends WorkFunction>(
  work: F,
  options: (BreakerCorrectedOptions | { rules: BreakerRules }) & StackOptions = {},
): CircuitBreaker<F> {
  const rules = 'rules' in options ? options.rules : breakerCorrected(options);
  const { policy, stack, stacked } = addPolicy(work, options, (below) => layers.breakerLayer(below, rules));
  const tell = (type: string) => () => stack.host.command(stacked, { type });
  const byHand = Object.fromEntries(
    ['isolate', 'disable', 'observe', 'trip', 'reset'].map((type) => [type, tell(type)]),
  );
  Object.defineProperty(policy, 'state', { get: () => stacked.free[0]!.state, enumerable: true });
  return Object.assign(policy, byHand) as unknown as CircuitBreaker<F>;
}

/**
 * Retries after transient errors; by default three calls with full jitter. Set `whenUnsure` for work that must not be
 * done twice.
 */
export function retry<F extends WorkFunction>(work: F, options: Partial<RetryPolicy> & StackOptions = {}): Policy<F> {
  const given = defined(options);
  const usual = { ...boundedRetry, retryOn: [...transientErrors, 'error'], whenUnsure: 'always' } as const;
  return addPolicy(work, options, (below) => layers.retryLayer(below, { ...usual, ...given })).policy;
}

/** Goes between a retry and the layers below, and limits retries to a share of the calls. */
export function retryBudget<F extends WorkFunction>(work: F, options: Without<RetryBudgetInput> = {}): Policy<F> {
  return addPolicy(work, options, (below) => layers.retryBudgetLayer(below, defined(options))).policy;
}

/** Limits the number of concurrent calls. */
export function bulkhead<F extends WorkFunction>(
  work: F,
  options: Without<BulkheadInput> & { maxConcurrent: number },
): Policy<F> {
  return addPolicy(work, options, (below) => layers.bulkheadLayer(below, defined(options))).policy;
}

/** As many calls at once as are found to be good for the service. */
export function adaptiveLimit<F extends WorkFunction>(work: F, options: Without<AdaptiveLimitInput> = {}): Policy<F> {
  return addPolicy(work, options, (below) => layers.adaptiveLimitLayer(below, defined(options))).policy;
}

/** Limits the rate of calls. */
export function rateLimit<F extends WorkFunction>(
  work: F,
  options: Without<LimiterPolicyInput> & Pick<LimiterPolicyInput, 'quota'>,
): Policy<F> {
  return addPolicy(work, options, (below) => layers.rateLimitLayer(below, defined(options))).policy;
}

/**
 * Abandons a call that takes too long, and aborts its signal; 10 s in total by default. `connectTimeoutMs` is for a
 * function that reports `connected`, and `readTimeoutMs` for one that reports `progressed` (see CallContext).
 */
export function timeout<F extends WorkFunction>(work: F, options: Without<CallTimeoutInput> = {}): Policy<F> {
  return addPolicy(work, options, (below) => layers.timeoutLayer(below, defined(options))).policy;
}

/** Makes a call once more when it is slow, and takes the first answer. Say `hedges` for what must not be done twice. */
export function hedge<F extends WorkFunction>(work: F, options: Without<HedgeInput> = {}): Policy<F> {
  const given = defined(options);
  const usual = { totalCalls: 2, hedges: 'everything', nonFatal: [...transientErrors, 'error'] } as const;
  return addPolicy(work, options, (below) => layers.hedgeLayer(below, { ...usual, ...given })).policy;
}

interface Stacking {
  stack: Stack;
  stacked: StackedPolicy;
}

const stackings = new WeakMap<WorkFunction, Stacking>();

/** One more policy, over those that are there already. */
function addPolicy<F extends WorkFunction>(
  work: F,
  { meaningOf: meaning = meaningOf, onRecord }: StackOptions,
  layerOver: (below: Layer) => Layer,
): Stacking & { policy: Policy<F> } {
  const below = stackings.get(work);
  const stack = below?.stack ?? stackOver(work as unknown as (...args: unknown[]) => unknown, meaning);
  const { host, ask } = stack;
  if (onRecord) host.machines.onRecord(onRecord);
  const stacked = host.add(layerOver(layers.endpointLayer('')), below?.stacked);
  const asking =
    (options?: CallOptions) =>
    (...args: unknown[]) =>
      ask(stacked, args, options);
  const { subscribe, actors } = host.machines;
  const policy = Object.assign(asking(), { with: asking, subscribe, actors }) as unknown as Policy<F>;
  stackings.set(policy, { stack, stacked });
  return { policy, stack, stacked };
}

/** The policy's own options. */
function defined<O extends StackOptions>({ meaningOf: _, onRecord: __, ...options }: O): Omit<O, keyof StackOptions> {
  const given = Object.entries(options).filter(([, value]) => value !== undefined);
  return Object.fromEntries(given) as Omit<O, keyof StackOptions>;
}
