/** Connects a function to a stack of policies. Its results stay here; only their names pass through the machines. */

import { failure, isMadeFor, type Failure, type Outcome, type Settled } from '../../machines/calls/layer.ts';
import type { RepeatableCall, RepeatableFailure } from '../../machines/calls/may-repeat.ts';
import { callerContext, type CallerContext } from '../client/caller-context.ts';
import { abortDueSignals, inheritCheck } from '../client/checked-signal.ts';
import { currentOwner, RunningWork, type WorkOwner } from '../client/running-work.ts';
import { whenAborted } from '../client/when-aborted.ts';
import { contextTakers, type CallContext, type AnyFunction } from './call-context.ts';
import { discardFailure } from './discard-response.ts';
import { outside, PolicyHost, type CallProgress } from './host.ts';
import { isFailure, type ErrorMeaning } from './error-meaning.ts';
import type { CallStep, StackedPolicy } from './machine-pool.ts';
import { callName, PendingCalls, type NumberedCall } from './pending-calls.ts';
import { cancelled, openForSlowness, PolicyError } from './policy-error.ts';
import { adviceAfterTimeout, isRepeatable, isSafe, markAnswer, marksSoFar, safetyOf } from './repeats.ts';
import type { Evidence, RepeatSettings, Safety } from './repeats.ts';
import { isVisibleWrite } from './request-method.ts';
import { endsOnlyAttempt, expiryReason, followLimits, type LimitedCall, type TimeLimit } from './time-limits.ts';

/** The options of single calls, which you pass to the `with` of a {@link Policy}. */
export interface CallOptions {
  /**
   * Cancels the call, which then rejects with the signal's reason. The signal of a ZooKeeper lock checks the clock
   * before each attempt.
   */
  signal?: AbortSignal;
  /**
   * The time left until your own caller's deadline. It needs a wrapper that keeps a deadline, such as `timeout` or
   * `retry`.
   */
  leftMs?: number;
  /**
   * Whether the call is safe to repeat. With `false`, a call that may have taken effect is never repeated, whatever
   * `key` and the wrappers' options say.
   */
  idempotent?: boolean;
  /**
   * The operation's idempotency key, which marks the call as safe to repeat. Around `fetch` or {@link http}, it is sent
   * as the header `Idempotency-Key`. Any other function must send the key itself.
   */
  key?: string;
}

/** How to carry out one call. */
export interface PreparedCall {
  /** The caller's signal, combined with any that is among the arguments. */
  signal: AbortSignal | undefined;
  evidence: Evidence;
  /** @param context costs an AbortController, so it is made on demand. */
  attempt(context: () => CallContext, args: unknown[]): unknown;
  /** The answers that prove that an attempt had no effect. Only `fetch` itself has those. */
  withoutEffect?: WeakSet<object> | undefined;
  /** Frees a result or error that the caller will never see. */
  discard: (answer: unknown) => void;
  /** Gets each step that a retry, timeout or hedge takes for this call. */
  onStep?: (layer: CallStep['layer'], record: CallStep['record']) => void;
}

export type Prepare = (args: unknown[], options: CallOptions) => PreparedCall;
type Classifier = (thrown: unknown) => ErrorMeaning;

export function plainCalls(work: AnyFunction): Prepare {
  const taker = contextTakers.get(work);
  // Most calls share this object, and so hold no memory for one of their own.
  const usual: PreparedCall = {
    signal: undefined,
    evidence: 'opaque',
    attempt: (context, args) => (taker ? taker(context(), ...args) : work(...args)),
    discard: discardFailure,
  };
  return (args, { signal }) => {
    const evidence = args.some(isVisibleWrite) ? 'unsafe' : 'opaque';
    return signal || evidence === 'unsafe' ? { ...usual, signal, evidence } : usual;
  };
}

interface PendingCall extends LimitedCall, NumberedCall<PendingCall> {
  name: string;
  args: unknown[];
  prepared: PreparedCall;
  /** Whether the caller has yet to get an answer, and hasn't cancelled. */
  isWaiting: boolean;
  safety: Safety;
  settings: RepeatSettings;
  /** Whatever the call runs of the user's code runs in here. */
  asCaller: CallerContext;
  /** The lock or bulkhead around the caller, which waits for the attempts that the call leaves behind. */
  owner: WorkOwner | undefined;
  /** Those that are still running. */
  attempts: readonly Attempt[];
  /** The limit of the breaker that last rejected it, if slow calls had opened that breaker. */
  slowMs: number | undefined;
  /** The function's results and errors. */
  answers: readonly { attempt: string; value: unknown; isThrown: boolean }[];
  resolve(value: unknown): void;
  reject(reason: unknown): void;
  stopListening: (() => void) | undefined;
}

interface Attempt {
  call: string;
  caller: PendingCall;
  /** The address that waits for it, and the record that asked for it. */
  from: string;
  cause: number;
  /** How many answers had been marked as final when it was asked for. */
  since: number;
  /** Only if the function takes a context. */
  controller: AbortController | undefined;
  /** Whether a policy waits for its answer. */
  isAwaited: boolean;
  work: RunningWork;
}

/** A failure that names its attempt. A policy passes it on unchanged, or replaces it with its own. */
type CausedFailure = RepeatableFailure & { cause?: string };

/** The limit behind the reason of an aborted signal, which the function may have passed on to another stack. */
const expiredLimits = new WeakMap<Error, TimeLimit>();

export class Stack {
  readonly host: PolicyHost;
  readonly meaningOf: Classifier;
  readonly #prepare: Prepare;
  /** A call stays here while its caller waits for it, or a policy waits for one of its attempts. */
  readonly #pending = new PendingCalls<PendingCall>();
  #waitingCallers = 0;
  #calls = 0;

  constructor(prepare: Prepare, meaningOf: Classifier) {
    this.#prepare = prepare;
    this.meaningOf = meaningOf;
    this.host = new PolicyHost({
      work: (call, cause) => this.#start(call, cause),
      stopWork: (call, limit) => {
        const attempt = this.#pending.find(call)?.attempts.find((each) => each.call === call);
        if (attempt) this.#abort(attempt, limit);
      },
      stillRunning: (call) => {
        const running = this.#pending
          .find(call)
          ?.attempts.filter((each) => each.work.isRunning && isMadeFor(each.call, call));
        return running?.length ? Promise.all(running.map(({ work }) => work.stopped)) : undefined;
      },
      settled: (settled) => this.#answerCaller(settled),
      isAwaited: () => this.#waitingCallers > 0,
      stepped: ({ call, layer, record }) => {
        const caller = this.#callerOf(call);
        if (!caller) return undefined;
        const expired = followLimits(caller, layer, record);
        const { onStep } = caller.prepared;
        if (onStep) caller.asCaller(() => onStep(layer, record));
        return expired;
      },
      rejected: (call, slowMs) => {
        const caller = this.#callerOf(call);
        if (caller) caller.slowMs = slowMs;
      },
    });
  }

  ask(policy: StackedPolicy, settings: RepeatSettings, args: unknown[], options: CallOptions): Promise<unknown> {
    return new Promise((resolve, reject) => {
      abortDueSignals();
      const prepared = this.#prepare(args, options);
      const { signal } = prepared;
      signal?.throwIfAborted();
      const safety = safetyOf(prepared.evidence, options, settings);
      const number = ++this.#calls;
      const caller: PendingCall = {
        number,
        next: undefined,
        name: callName(number),
        args,
        prepared,
        isWaiting: true,
        safety,
        settings,
        leftMs: options.leftMs,
        limits: undefined,
        expired: undefined,
        asCaller: callerContext(),
        owner: currentOwner?.getStore(),
        attempts: none,
        slowMs: undefined,
        answers: none,
        resolve,
        reject,
        stopListening: undefined,
      };
      if (signal) this.#cancelOnAbort(policy, caller, signal);
      this.#pending.add(caller);
      this.#waitingCallers++;
      this.host.machines.recording?.called(caller);
      const call: RepeatableCall = { type: 'call', call: caller.name, from: outside };
      if (options.leftMs !== undefined) call.leftMs = options.leftMs;
      if (safety === 'opaque') call.opaque = true;
      else call.idempotent = isSafe(safety);
      if (isSafe(safety) && options.key !== undefined) call.key = options.key;
      this.host.call(policy, call);
    });
  }

  #cancelOnAbort(policy: StackedPolicy, caller: PendingCall, signal: AbortSignal): void {
    caller.stopListening = whenAborted(signal, () => this.#cancel(policy, caller, signal.reason));
  }

  /** Finds `call#3` for `call#3.1.2`, while its caller waits. */
  #callerOf(call: string): PendingCall | undefined {
    const caller = this.#pending.find(call);
    return caller?.isWaiting ? caller : undefined;
  }

  #start({ call, from }: RepeatableCall, cause: number): void {
    // After a freeze, the timer of this attempt may fire before that of a lock which has run out.
    abortDueSignals();
    const caller = this.#callerOf(call);
    // If the caller has cancelled, the policy is about to learn that. After a timeout that abandons the call, it never does.
    if (!caller) return queueMicrotask(() => this.#settle({ call, from, cause }, failure('cancelled', true)));
    const work = new RunningWork(caller.owner);
    const since = marksSoFar();
    const attempt: Attempt = { call, caller, from, cause, since, controller: undefined, isAwaited: true, work };
    caller.attempts = withItem(caller.attempts, attempt);
    if (caller.answers.length > 0) discardAnswers(caller, (earlier) => parentOf(earlier) === parentOf(call));
    caller.asCaller(() => this.#run(attempt));
  }

  #run(attempt: Attempt): void {
    const { call, caller } = attempt;
    const plain = () => caller.prepared.attempt(() => this.#contextOf(attempt), caller.args);
    const { recording } = this.host.machines;
    const run = recording ? recording.trying(caller, call, plain) : plain;
    let value: unknown;
    try {
      // Only a limit needs to own the work, and on Node 20 an owner slows down every promise of the process.
      value = this.host.hasLimit && currentOwner ? currentOwner.run(attempt.work, run) : run();
      if (isPromise(value)) return this.#endWith(attempt, value);
    } catch (thrown) {
      return this.#end(attempt, thrown, true);
    }
    this.#end(attempt, value, false);
  }

  #contextOf(attempt: Attempt): CallContext {
    const { call, cause } = attempt;
    const reporter = (type: CallProgress['type']) => () => {
      if (attempt.isAwaited) this.host.progress({ type, call }, cause);
    };
    const { signal } = (attempt.controller ??= new AbortController());
    if (attempt.caller.prepared.signal) inheritCheck(signal, attempt.caller.prepared.signal);
    return { signal, call, connected: reporter('connected'), progressed: reporter('progressed') };
  }

  /** A method of its own, because a closure keeps alive whatever any closure of the same function uses. */
  #endWith(attempt: Attempt, answer: PromiseLike<unknown>): void {
    answer.then(
      (value) => this.#end(attempt, value, false),
      (thrown: unknown) => this.#end(attempt, thrown, true),
    );
  }

  #end(attempt: Attempt, value: unknown, isThrown: boolean): void {
    const { call, caller, since } = attempt;
    const { isAwaited } = attempt;
    attempt.isAwaited = false;
    attempt.work.endPart();
    if (attempt.work.isRunning) this.#removeLater(attempt);
    else this.#remove(attempt);
    if (!isAwaited || !caller.isWaiting) caller.prepared.discard(value);
    // After a timeout that abandons the call, the policies inside it still wait, although the caller has gone.
    if (!isAwaited) return;
    if (!isFailure(value, isThrown)) {
      caller.answers = withItem(caller.answers, { attempt: call, value, isThrown });
      return this.#settle(attempt, { type: 'succeeded', value: call });
    }
    const { reason, meaning } = classify(value, this.meaningOf);
    const repeatable = isRepeatable(caller.safety, { answer: value, isThrown, error: meaning.error, since });
    const definite = meaning.definite || !!caller.prepared.withoutEffect?.has(value as object);
    const outcome: CausedFailure = { type: 'failed', ...meaning, definite, repeatable, cause: call };
    caller.answers = withItem(caller.answers, {
      attempt: call,
      value: reason,
      isThrown: isThrown || !Object.is(reason, value),
    });
    this.#settle(attempt, outcome);
  }

  #settle({ call, from, cause }: Pick<Attempt, 'call' | 'from' | 'cause'>, outcome: Outcome): void {
    this.host.settle({ type: 'settled', call, to: from, outcome }, cause);
  }

  #remove(attempt: Attempt): void {
    const { caller } = attempt;
    caller.attempts = caller.attempts.length === 1 ? none : caller.attempts.filter((other) => other !== attempt);
    this.#dropIfOver(caller);
  }

  /** A limit also waits for abandoned attempts. Without one, work that never ends must not keep its call in memory. */
  #dropIfOver(caller: PendingCall): void {
    if (caller.isWaiting) return;
    for (const { isAwaited } of caller.attempts) if (isAwaited || this.host.hasLimit) return;
    this.#pending.remove(caller);
  }

  #removeLater(attempt: Attempt): void {
    void attempt.work.stopped.then(() => this.#remove(attempt));
  }

  #abort(attempt: Attempt, limit?: TimeLimit): void {
    if (!attempt.isAwaited) return;
    attempt.isAwaited = false;
    const { caller, call, controller } = attempt;
    this.#dropIfOver(caller);
    const reason = controller && cancelled();
    this.host.machines.recording?.abandoned(caller, call, limit !== undefined, reason);
    if (reason && limit) expiredLimits.set(reason, limit);
    if (controller) caller.asCaller(() => controller.abort(reason));
  }

  #cancel(policy: StackedPolicy, caller: PendingCall, reason: unknown): void {
    this.host.machines.recording?.cancelled(caller, reason);
    this.#forget(caller);
    discardAnswers(caller, () => true);
    if (caller.attempts.length > 0 && !isSafe(caller.safety)) markAnswer(reason, false);
    const limit = expiredLimits.get(reason as Error);
    for (const attempt of caller.attempts) {
      if (!attempt.isAwaited) continue;
      // This doesn't wait for the policies, because the work may be reading its signal right now.
      this.#abort(attempt, limit);
      // A cancelled attempt says nothing about the service, but one that outlasts its caller's timeout has failed.
      if ((reason as Error | undefined)?.name === 'TimeoutError') this.#settle(attempt, failure('timeout', false));
    }
    this.host.cancel(policy, caller.name, limit);
    caller.reject(reason);
  }

  #answerCaller({ call, outcome }: Settled): void {
    const caller = this.#callerOf(call);
    if (!caller) return;
    this.#forget(caller);
    const answered = outcome.type === 'succeeded' ? outcome.value : (outcome as CausedFailure).cause;
    const answer = caller.answers.find(({ attempt }) => attempt === answered);
    if (caller.answers.length > (answer ? 1 : 0)) discardAnswers(caller, (attempt) => attempt !== answered);
    // Until the next full collection, even an unreachable old object keeps the young ones that it refers to alive.
    caller.answers = none;
    const value = answer ? answer.value : policyErrorOf(outcome as Failure, caller);
    if (outcome.type === 'failed' && caller.safety !== 'opaque')
      markAnswer(value, outcome.definite || ((outcome as CausedFailure).repeatable ?? isSafe(caller.safety)));
    if (!answer || answer.isThrown) caller.reject(value);
    else caller.resolve(value);
  }

  #forget(caller: PendingCall): void {
    caller.isWaiting = false;
    this.#waitingCallers--;
    this.#dropIfOver(caller);
    caller.stopListening?.();
    // Only now do the attempts count, so that a call which the work has left in the background doesn't keep a lock.
    for (const { work } of caller.attempts) if (work.isRunning) caller.owner?.waitFor(work.stopped);
  }
}

const none: readonly never[] = [];

/** Most calls have one attempt and one answer, and pushing to an empty array allocates room for seventeen. */
function withItem<Item>(list: readonly Item[], item: Item): readonly Item[] {
  return list.length === 0 ? [item] : [...list, item];
}

function policyErrorOf(outcome: Failure, { expired, slowMs, safety, settings }: PendingCall): PolicyError {
  if (outcome.error === 'rejected' && slowMs !== undefined) return new PolicyError(outcome, openForSlowness(slowMs));
  if (outcome.error !== 'timeout' || !expired) return new PolicyError(outcome);
  const advice = !outcome.definite && endsOnlyAttempt(expired) ? adviceAfterTimeout(safety, settings) : '';
  return new PolicyError(outcome, expiryReason(expired) + advice);
}

function discardAnswers(caller: PendingCall, isUnwanted: (attempt: string) => boolean): void {
  for (const { attempt, value } of caller.answers) if (isUnwanted(attempt)) caller.prepared.discard(value);
  caller.answers = caller.answers.filter(({ attempt }) => !isUnwanted(attempt));
}

/** The user's classifier may throw on an error that it didn't expect. The attempt must still end, and free its permits. */
function classify(thrown: unknown, meaningOf: Classifier): { reason: unknown; meaning: ErrorMeaning } {
  try {
    return { reason: thrown, meaning: { ...meaningOf(thrown) } };
  } catch (mistake) {
    const reason = new AggregateError([thrown, mistake], 'the call failed, and meaningOf threw on its error');
    return { reason, meaning: { error: 'unclassified', definite: false } };
  }
}

/** @returns `call#3.1` for `call#3.1.2`. */
function parentOf(call: string): string {
  return call.replace(/\.\d+$/, '');
}

function isPromise(answer: unknown): answer is PromiseLike<unknown> {
  return typeof answer === 'object' && answer !== null && 'then' in answer && typeof answer.then === 'function';
}
