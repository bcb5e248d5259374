/** The wrappers as promise actors, for a machine to `invoke` with `onDone` and `onError`. */

import { createActor, fromPromise, toPromise } from 'xstate';
import type { AnyActorLogic, AnyActorRef, NonReducibleUnknown, PromiseActorLogic } from 'xstate';
import { ArgumentError } from '../client/valid-options.ts';
import { httpCalls } from './http.ts';
import { circuitBreaker, retry, type CircuitBreaker, type Policy, type StackOptions } from './policies.ts';
import { refuse } from './valid-shape.ts';
import type { CallContext } from './work.ts';

export interface WorkArgs<Input = NonReducibleUnknown> {
  input: Input;
  /** Aborts when the invoking state is left, the attempt times out, or the lock is lost. */
  signal: AbortSignal;
  /** The fencing token of the nearest `withLock` around this work. @throws {TypeError} if there is none. */
  readonly token: number;
}

/** The part of a machine's type that says what it takes and returns. */
interface MachineOf<Input, Output> {
  /** Excludes promise actors, whose output would be inferred as `undefined`. */
  root: unknown;
  getInitialSnapshot(scope: never, input: Input | undefined): { output: Output | undefined };
}

/** A function like that of `fromPromise`, a promise actor, or a machine that finishes. */
export type InvokedWork<Input, Output> =
  | ((args: WorkArgs<Input>) => Output | PromiseLike<Output>)
  | PromiseActorLogic<Output, Input>
  | MachineOf<Input, Output>;

interface Invocation {
  input: unknown;
  signal: AbortSignal;
  self: AnyActorRef;
  token?: number;
}

type Run = (invocation: Invocation) => unknown;
type Attempt = (invocation: Invocation, context: CallContext) => unknown;

/** Our own actors are called directly when nested, so that they pass on the token and form one stack. */
const ownActors = new WeakMap<object, { run: Run; policy: Policy<Attempt> | undefined }>();
/** The actors that run as a lock's work. Their descendants inherit the token. */
const tokens = new WeakMap<AnyActorRef, number | undefined>();

/** Retries the work, with the options and defaults of `retry`. */
export function withRetry<Output, Input = NonReducibleUnknown>(
  work: InvokedWork<Input, Output>,
  options?: Parameters<typeof retry>[1],
): PromiseActorLogic<Output, Input> {
  return actorOfPolicy('retry', work, retry(attemptOf(work, 'withRetry', options), options));
}

/** Puts one breaker, with the options of `circuitBreaker`, in front of all invocations. */
export function withBreaker<Output, Input = NonReducibleUnknown>(
  work: InvokedWork<Input, Output>,
  options?: Parameters<typeof circuitBreaker>[1],
): PromiseActorLogic<Output, Input> & { breaker: Omit<CircuitBreaker<() => Output>, 'with' | 'actors'> } {
  const breaker = circuitBreaker(attemptOf(work, 'withBreaker', options), options);
  return Object.assign(actorOfPolicy<Output, Input>('breaker', work, breaker), { breaker });
}

function attemptOf(work: object, wrapper: string, options: StackOptions | undefined): Attempt {
  const run = runnerOf(work, wrapper);
  // A stack has one `meaningOf`, so another one needs a new stack.
  const below = options?.meaningOf ? undefined : ownActors.get(work)?.policy;
  return below ?? ((invocation, { signal }) => run({ ...invocation, signal }));
}

function actorOfPolicy<Output, Input>(name: string, work: object, policy: Policy<Attempt>) {
  const run: Run = (invocation) => policy.with({ signal: invocation.signal })(invocation);
  return actorOf<Output, Input>(name, work, run, policy);
}

/** `zootropeWrappers` is for the chart, which another copy of this package may draw. */
export function actorOf<Output, Input>(name: string, work: object, run: Run, policy?: Policy<Attempt>) {
  const { zootropeWrappers: inner = [] } = work as { zootropeWrappers?: string[] };
  const logic = fromPromise<Output, Input>((invocation) => run(invocation) as Promise<Output>);
  ownActors.set(logic, { run, policy });
  return Object.assign(logic, { zootropeWrappers: [name, ...inner] });
}

/** @throws {ArgumentError} for anything but `InvokedWork`. */
export function runnerOf(work: object, wrapper: string): Run {
  if (httpCalls.has(work))
    throw new ArgumentError(`${wrapper} can't take http(…): call retry(http(fetch)) inside fromPromise instead`);
  if (typeof work === 'function') return (invocation) => (work as Run)(withGuardedToken(invocation));
  if (!isActorLogic(work)) refuse(work, `the work of ${wrapper}`, 'a function or actor logic');
  return ownActors.get(work)?.run ?? ((invocation) => runChild(work, invocation));
}

export function isActorLogic(value: unknown): value is AnyActorLogic {
  return typeof (value as Partial<AnyActorLogic> | undefined)?.getInitialSnapshot === 'function';
}

/** A write with an undefined token would look fenced without being so. */
function withGuardedToken(invocation: Invocation): Invocation {
  let { token } = invocation;
  for (let above = invocation.self._parent; above; above = above._parent) token ??= tokens.get(above);
  if (token !== undefined) return { ...invocation, token };
  return Object.defineProperty(invocation, 'token', {
    get() {
      throw new TypeError('only work inside withLock has a token');
    },
  });
}

function runChild(logic: AnyActorLogic, { input, signal, self, token }: Invocation): Promise<unknown> {
  const child = createActor(logic, { input, parent: self });
  tokens.set(child, token);
  // `stop()` refuses an actor that has a parent.
  const stop = () => child.send({ type: 'xstate.stop' });
  const output = toPromise(child);
  signal.addEventListener('abort', stop);
  child.start();
  return output.finally(() => signal.removeEventListener('abort', stop));
}
