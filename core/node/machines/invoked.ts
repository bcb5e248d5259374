/** The wrappers as promise actors, for a machine to `invoke` with `onDone` and `onError`. */

import { createActor, fromPromise, toPromise } from 'xstate';
import type {
  AnyActorLogic,
  AnyActorRef,
  EventObject,
  NonReducibleUnknown,
  PromiseActorLogic,
  StateMachine,
} from 'xstate';
import { clockOf, isPromiseLogic, parentOf, withReceiver } from '../../kernel/xstate-internals.ts';
import { inheritCheck } from '../client/checked-signal.ts';
import { ArgumentError, refuse } from '../wire/argument-error.ts';
import { responseOf, statusOf } from '../wire/http-response.ts';
import { contextTakers } from './call-context.ts';
import { trackDescendants } from './descendants.ts';
import { discardResponse } from './discard-response.ts';
import { defaultMeaningOf, isFailure } from './error-meaning.ts';
import { httpCalls, type HttpWork } from './http.ts';
import { circuitBreaker, retry, stackings, type CircuitBreaker, type Policy, type StackOptions } from './policies.ts';
import type { ActorClock } from './policy-clock.ts';
import { followRetries, progressReporter, retryProgress, withProgress, type WorkProgress } from './progress.ts';
import { isVisibleWrite } from './request-method.ts';
import { Stack, type Prepare } from './work.ts';
import { needingVersion5, requireVersion5 } from './xstate-version.ts';

/**
 * The one argument of a function that is the work of {@link withRetry}, {@link withBreaker} or {@link withLock}. To
 * type the actor's input, annotate the parameter, as in `({ input }: WorkArgs<string>) => …`.
 */
export interface WorkArgs<Input = NonReducibleUnknown> {
  /** The `input` of your `invoke`. */
  input: Input;
  /** Aborts when the invoking state is left, the attempt times out, or the lock is in doubt. */
  signal: AbortSignal;
  /**
   * Which attempt of the nearest `withRetry` this is, counted from 1. If the work of a `withRetry` is a machine, the
   * actors inside that machine don't get its count.
   */
  attempt: number;
  /** The lock's fencing token. Reading it outside `withLock` throws a `TypeError`. */
  readonly token: number;
}

/** The part of a machine's type that says what it takes and returns. */
interface MachineOf<Input, Output> {
  /** Excludes promise actors, whose output would be inferred as `undefined`. Unlike a parameter, it keeps an input's `undefined`. */
  provide(implementations: never): MachineTaking<Input>;
  getInitialSnapshot(scope: never, input: never): { output: Output | undefined };
}

// oxlint-disable-next-line typescript/no-explicit-any -- as in XState's own AnyStateMachine
type MachineTaking<Input> = StateMachine<any, any, any, any, any, any, any, any, any, Input, any, any, any, any>;

/** A function like that of `fromPromise`, a promise actor, a machine that finishes, or `http(fetch)`. */
export type InvokedWork<Input, Output> =
  | ((args: WorkArgs<Input>) => Output | PromiseLike<Output>)
  | PromiseActorLogic<Output, Input>
  | MachineOf<Input, Output>
  | HttpWork<Input, Output>;

export type Invocation = Omit<WorkArgs<unknown>, 'token'> & {
  self: AnyActorRef;
  /** Tells the enclosing wrapper, or else the actor, the progress of everything inside it. */
  reportProgress: (progress: WorkProgress) => void;
};
export type Job = (invocation: Invocation) => unknown;

/** Each attempt's `self` has its own token, so work that outlives its lock never sees a later one. */
type Fenced = AnyActorRef & { zootropeToken?: number };

const lostRequest = "http(…) got {} as input: a snapshot can't store a Request, so pass data and build it in the work";

/**
 * Returns actor logic that tries the work again if it fails. The actor fails with the last attempt's error, or with a
 * {@link PolicyError} if a time limit ended the call.
 *
 * @param work A function of {@link WorkArgs}, a promise actor, a machine that finishes, or `http(fetch)`.
 * @param options Any part of {@link RetryPolicy} and {@link StackOptions}.
 * @see docs/machines/xstate.md
 */
export function withRetry<Output, Input = NonReducibleUnknown>(
  work: InvokedWork<Input, Output>,
  options?: Parameters<typeof retry>[1],
): PromiseActorLogic<Output, Input> {
  return actorOfPolicy('retry', work, retry(attemptOf(work, 'withRetry', options), options));
}

/**
 * Returns actor logic that puts a circuit breaker in front of the work. All invocations share that breaker, and fail
 * with `rejected` while it is open. The logic's property `breaker` has the state, the commands and the `subscribe` of a
 * {@link CircuitBreaker}.
 *
 * @param work The same as for {@link withRetry}.
 * @param options The same as for {@link circuitBreaker}.
 */
export function withBreaker<Output, Input = NonReducibleUnknown>(
  work: InvokedWork<Input, Output>,
  options?: Parameters<typeof circuitBreaker>[1],
): PromiseActorLogic<Output, Input> & { breaker: Omit<CircuitBreaker<() => Output>, 'with' | 'actors'> } {
  const breaker = circuitBreaker(attemptOf(work, 'withBreaker', options), options);
  return Object.assign(actorOfPolicy<Output, Input>('breaker', work, breaker), { breaker });
}

/** @returns what a new policy wraps: the work, at the bottom of a new stack unless it is a policy itself. */
function attemptOf(work: object, wrapper: string, given: StackOptions | undefined): Job {
  const run = runnerOf(work, wrapper);
  const prepareHttp = httpCalls.get(work);
  const prepare: Prepare = (args, options) => {
    const invocation = args[0] as Invocation;
    const clock = clockOf(invocation.self.system);
    stack.host.clock.follow('now' in clock ? (clock as ActorClock) : undefined);
    let own: WorkProgress = {};
    const request = prepareHttp?.([invocation.input], options);
    return {
      onStep: followRetries((progress) => {
        own = progress;
        invocation.reportProgress(own);
      }),
      signal: request?.signal ?? options.signal,
      evidence: request?.evidence ?? (isVisibleWrite(invocation.input) ? 'unsafe' : 'opaque'),
      withoutEffect: request?.withoutEffect,
      discard: discardResponse,
      attempt(context) {
        const { signal, call } = context();
        return run({
          ...inside(invocation, own, signal),
          attempt: Number(/\.(\d+)$/.exec(call)?.[1] ?? invocation.attempt),
        });
      },
      // All attempts at a plain `http(fetch)` share one copy of the request.
      ...(!isActorLogic(work) && !stackings.has(work) && request),
    };
  };
  // A stack has one `meaningOf`, so another one needs a new stack.
  const below = isActorLogic(work) && !given?.meaningOf ? stackings.get(work) : undefined;
  const stack: Stack = below?.stack ?? new Stack(prepare, given?.meaningOf ?? defaultMeaningOf);
  stackings.set(run, below ?? { stack, settings: stackings.get(work)?.settings });
  if (prepareHttp) httpCalls.set(run, prepareHttp);
  return run;
}

/** The invocation as a wrapper passes it on. The work's progress is added to the wrapper's own until `signal` aborts. */
export function inside(invocation: Invocation, own: WorkProgress, signal: AbortSignal): Invocation {
  const reportProgress = (inner: WorkProgress) => {
    if (!signal.aborted) invocation.reportProgress({ ...own, ...inner });
  };
  inheritCheck(signal, invocation.signal);
  return { ...invocation, signal, reportProgress };
}

function actorOfPolicy<Output, Input>(name: string, work: object, policy: Policy<Job>) {
  const initial = retryProgress(stackings.get(policy)!.stacked!.layer, 'trying', 1);
  const logic = actorOf<Output, Input>(name, work, initial, async (invocation) => {
    const output = await policy.with({ signal: invocation.signal })(invocation);
    if (!isFailure(output, false)) return output;
    const response = responseOf(output);
    const status = statusOf(output);
    throw Object.assign(new Error(status ? `HTTP ${status}` : 'network error'), { response });
  });
  stackings.set(logic, stackings.get(policy)!);
  return logic;
}

/** `zootropeWrappers` is for the chart, which another copy of this package may draw. */
export function actorOf<Output, Input>(name: string, work: object, initial: WorkProgress, run: Job) {
  const { zootropeWrappers: inner = [] } = work as { zootropeWrappers?: string[] };
  const promise = fromPromise<Output, Input>((invocation) => {
    const isEmpty = invocation.input?.constructor === Object && Object.keys(invocation.input).length === 0;
    if (httpCalls.has(work) && isEmpty) return Promise.reject(new TypeError(lostRequest));
    // An enclosing wrapper supplies its own `attempt` and `reportProgress`.
    const outermost = { attempt: 1, reportProgress: progressReporter(invocation.self, initial) };
    return run({ ...outermost, ...invocation }) as Promise<Output>;
  });
  const logic = needingVersion5(withProgress(promise, initial));
  if (httpCalls.has(work)) httpCalls.set(logic, httpCalls.get(work)!);
  return Object.assign(logic, { zootropeWrappers: [name, ...inner] });
}

/** @throws {ArgumentError} for anything but `InvokedWork`. */
export function runnerOf(work: object, wrapper: string): Job {
  if (isActorLogic(work)) {
    requireVersion5(work, `the work of ${wrapper}`);
    return isPromiseLogic(work) ? runnerOf(work.config as Job, wrapper) : (invocation) => runChild(work, invocation);
  }
  if (typeof work !== 'function') refuse(work, `the work of ${wrapper}`, 'a function or actor logic');
  if (contextTakers.has(work))
    throw new ArgumentError(`the work of ${wrapper} gets { input, signal } as its argument, so leave out withContext`);
  const prepareHttp = httpCalls.get(work);
  // A wrapped function gets the signal, so that its breaker sees our timeouts and its retry stops with the actor.
  if (stackings.has(work))
    return (invocation) =>
      (work as Policy<(argument: unknown) => unknown>).with({ signal: invocation.signal })(
        prepareHttp ? invocation.input : withToken(invocation),
      );
  if (!prepareHttp) return (invocation) => (work as Job)(withToken(invocation));
  return ({ input, signal }) =>
    prepareHttp([input], {}).attempt(() => ({ signal, call: '', connected() {}, progressed() {} }), [input]);
}

export function isActorLogic(value: unknown): value is AnyActorLogic {
  return typeof (value as Partial<AnyActorLogic> | undefined)?.getInitialSnapshot === 'function';
}

/**
 * Returns the fencing token of the nearest {@link withLock} around an actor. Work that is a plain function gets the
 * same number as `token`.
 *
 * @throws {TypeError} outside `withLock`, because a write without a token would only look protected.
 * @see docs/machines/locks.md#protect-writes-with-the-fencing-token
 */
export function fencingToken(self: AnyActorRef): number {
  const token = tokenAround(self);
  if (token === undefined) throw new TypeError('only work inside withLock has a token');
  return token;
}

function tokenAround(self: Fenced | undefined): number | undefined {
  return self && (self.zootropeToken ?? tokenAround(parentOf(self)));
}

function withToken({ ...invocation }: Invocation): Invocation {
  const enumerable = tokenAround(invocation.self) !== undefined;
  return Object.defineProperty(invocation, 'token', { enumerable, get: () => fencingToken(invocation.self) });
}

/** The same actor, as the work under one lock sees it. */
export function fenced(self: AnyActorRef, token: number): AnyActorRef {
  return Object.assign(Object.create(self) as AnyActorRef, { zootropeToken: token });
}

function runChild(logic: AnyActorLogic, { input, signal, self }: Invocation): Promise<unknown> {
  // `sendParent` reaches the invoking machine. XState's own events don't: the end of an attempt is ours to handle.
  const send = (event: EventObject) => {
    if (!signal.aborted && !event.type.startsWith('xstate.')) parentOf(self)?.send(event);
  };
  const parent = withReceiver(self, send);
  const stopDescendants = trackDescendants(parent);
  const child = createActor(logic, { input, parent });
  child.subscribe({ error: stopDescendants, complete: stopDescendants });
  // `stop()` refuses an actor that has a parent.
  const stop = () => child.send({ type: 'xstate.stop' });
  const output = toPromise(child);
  signal.addEventListener('abort', stop);
  child.start();
  return output.finally(() => signal.removeEventListener('abort', stop));
}
