import { failure, type Failure, type Outcome, type Settled } from '../../machines/calls/layer.ts';
import { abortDueSignals } from '../client/checked-signal.ts';
import { isErrorResponse } from '../wire/http-response.ts';
import { outside, PolicyHost, type StackedPolicy, type CallProgress, type CallStep } from './host.ts';
import { cancelled, openForSlowness, PolicyError, type ErrorMeaning } from './policy-error.ts';
import { TimeLimits, type TimeLimit } from './time-limits.ts';

/** Passed to a function as its last argument, if it declares one more parameter than it is called with. */
export interface CallContext {
  /** Aborts when the caller no longer waits for this call. */
  readonly signal: AbortSignal;
  /** The call's name: `call#3.1` is a retry policy's first attempt at `call#3`. */
  readonly call: string;
  /**
   * Call it once connected, before sending anything. A `timeout` with a `connectTimeoutMs` then knows that a call that
   * ended earlier certainly did not happen. Does nothing after the call has ended.
   */
  readonly connected: () => void;
  /** Call it for each part of the response, to restart a `readTimeoutMs`. Does nothing after the call has ended. */
  readonly progressed: () => void;
}

export interface CallOptions {
  /** Cancels the call: it rejects with the signal's reason, and the function's own signal aborts. */
  signal?: AbortSignal;
  /** The caller's own deadline, from now. */
  leftMs?: number;
  /** Whether doing it twice is as good as doing it once. */
  idempotent?: boolean;
  /** Identifies the caller's intent: the same for all attempts at one operation. */
  key?: string;
}

/** How to carry out one call. */
export interface PreparedCall {
  options: CallOptions;
  /** @param context costs an AbortController, so it is made on demand. */
  attempt(context: () => CallContext): unknown;
  /** Whether a result counts as a failure. If it is the last, the caller still gets it as a result. */
  isFailure?: (result: unknown) => boolean;
  /** Can overrule `options.idempotent` after an attempt has begun, given the results and errors so far. */
  mayRepeat?: ((answers: unknown[]) => boolean) | undefined;
  /** Gets each step that a retry, timeout or hedge takes for this call. */
  onStep?: (layer: CallStep['layer'], record: CallStep['record']) => void;
  /** Frees a result or error that the caller will never see. */
  discard?: (answer: unknown) => void;
}

export type Prepare = (args: unknown[], options: CallOptions) => PreparedCall;

export function plainCalls(work: (...args: unknown[]) => unknown): Prepare {
  return (args, options) => ({
    options,
    attempt: (context) => (work.length > args.length ? work(...args, context()) : work(...args)),
    isFailure: isErrorResponse,
  });
}

interface PendingCall {
  prepared: PreparedCall;
  limits: TimeLimits;
  /** Whether an attempt has reached the function. */
  hasStarted?: true;
  /** The limit of the breaker that last rejected it, if slow calls had opened that breaker. */
  slowMs?: number | undefined;
  /** The function's results and errors, by the name of the attempt. */
  answers: Map<string, { value: unknown; isThrown: boolean }>;
  resolve(value: unknown): void;
  reject(reason: unknown): void;
}

interface RunningAttempt {
  /** The address that waits for it, and the record that asked for it. */
  from: string;
  cause: number;
  /** Only if the function takes a context. */
  controller?: AbortController;
}

export interface Stack {
  host: PolicyHost;
  meaningOf: (thrown: unknown) => ErrorMeaning;
  ask(policy: StackedPolicy, args: unknown[], options?: CallOptions): Promise<unknown>;
}

/** The limit behind the reason of an aborted signal, which the function may have passed on to another stack. */
const expiredLimits = new WeakMap<Error, TimeLimit>();

/** Connects a function to a stack of policies. Its results stay here; only their names pass through the machines. */
export function stackOver(prepare: Prepare, meaningOf: (thrown: unknown) => ErrorMeaning): Stack {
  const pending = new Map<string, PendingCall>();
  const busy = new Map<string, RunningAttempt>();
  let calls = 0;
  const host = new PolicyHost({ work: start, stopWork, ...callerEnds(pending) });

  function start({ call, from }: { call: string; from: string }, cause: number): void {
    // After a freeze, the timer of this attempt may fire before that of a lock which has run out.
    abortDueSignals();
    const caller = pending.get(rootCallOf(call));
    // The caller has cancelled, and this policy is about to learn that.
    if (!caller) return;
    const { prepared } = caller;
    caller.hasStarted = true;
    discardAnswers(caller, (earlier) => parentOf(earlier) === parentOf(call));
    busy.set(call, { from, cause });
    const reporter = (type: CallProgress['type']) => () => {
      if (busy.has(call)) host.progress({ type, call }, cause);
    };
    const answer = (value: unknown, isThrown: boolean, outcome: Outcome) => {
      if (!busy.has(call) || !pending.has(rootCallOf(call))) prepared.discard?.(value);
      else caller.answers.set(call, { value, isThrown });
      if (busy.delete(call)) host.settle({ type: 'settled', call, to: from, outcome }, cause);
    };
    const succeed = (value: unknown) =>
      prepared.isFailure?.(value) ? fail(value, false) : answer(value, false, { type: 'succeeded', value: call });
    const fail = (value: unknown, isThrown = true) => {
      const { reason, meaning } = classify(value, meaningOf);
      const outcome: CausedFailure = { type: 'failed', ...meaning, cause: call };
      answer(reason, isThrown || reason !== value, outcome);
    };
    const context = (): CallContext => {
      const controller = new AbortController();
      busy.set(call, { from, cause, controller });
      return { signal: controller.signal, call, connected: reporter('connected'), progressed: reporter('progressed') };
    };
    try {
      const value = prepared.attempt(context);
      if (isPromise(value)) value.then(succeed, fail);
      else succeed(value);
    } catch (thrown) {
      fail(thrown);
    }
  }

  function stopWork(call: string, limit?: TimeLimit): void {
    const { controller } = busy.get(call) ?? {};
    busy.delete(call);
    if (!controller) return;
    const reason = cancelled();
    if (limit) expiredLimits.set(reason, limit);
    controller.abort(reason);
  }

  /** A cancelled attempt says nothing about the service, but one that outlasts its caller's timeout has failed. */
  function timeOut(rootCall: string): void {
    for (const [call, { from, cause }] of busy) {
      if (rootCallOf(call) !== rootCall) continue;
      stopWork(call);
      host.settle({ type: 'settled', call, to: from, outcome: failure('timeout', false) }, cause);
    }
  }

  return {
    host,
    meaningOf,
    async ask(policy, args, given = {}) {
      abortDueSignals();
      const prepared = prepare(args, given);
      const { signal, ...options } = prepared.options;
      signal?.throwIfAborted();
      const call = `call#${++calls}`;
      let cancel = () => {};
      try {
        return await new Promise((resolve, reject) => {
          const limits = new TimeLimits(options.leftMs);
          const caller: PendingCall = { prepared, limits, answers: new Map(), resolve, reject };
          pending.set(call, caller);
          cancel = () => {
            if (pending.delete(call)) discardAnswers(caller, () => true);
            if ((signal!.reason as Error | undefined)?.name === 'TimeoutError') timeOut(call);
            host.cancel(policy, call, expiredLimits.get(signal!.reason as Error));
            reject(signal!.reason as Error);
          };
          signal?.addEventListener('abort', cancel);
          host.call(policy, { ...options, type: 'call', call, from: outside });
        });
      } finally {
        signal?.removeEventListener('abort', cancel);
      }
    },
  };
}

/** The top of the stack, where the callers wait. */
function callerEnds(pending: Map<string, PendingCall>) {
  return {
    isAwaited: (): boolean => pending.size > 0,
    stepped({ call, layer, record }: CallStep): TimeLimit | undefined {
      const caller = pending.get(rootCallOf(call));
      const expired = caller?.limits.follow(layer, record);
      caller?.prepared.onStep?.(layer, record);
      return expired;
    },
    settled({ call, outcome }: Settled): void {
      const caller = pending.get(call);
      if (!caller) return;
      pending.delete(call);
      answerCaller(caller, outcome);
    },
    rejected(call: string, slowMs: number | undefined): void {
      const caller = pending.get(rootCallOf(call));
      if (caller) caller.slowMs = slowMs;
    },
    refusalOf(repeat: string): CausedFailure | undefined {
      const caller = pending.get(rootCallOf(repeat));
      if (!caller?.hasStarted) return undefined;
      const { answers, prepared } = caller;
      if (prepared.mayRepeat?.(Array.from(answers.values(), ({ value }) => value)) ?? true) return undefined;
      // As after a spent budget, a retry gives up with its last failure, and a hedge waits for the copy that it has sent.
      return { ...failure('overBudget', true), cause: [...answers.keys()].at(-1) ?? repeat };
    },
  };
}

function answerCaller(caller: PendingCall, outcome: Outcome): void {
  const answered = causeOf(outcome);
  discardAnswers(caller, (attempt) => attempt !== answered);
  const answer = caller.answers.get(answered ?? '');
  if (!answer) caller.reject(policyErrorOf(outcome as Failure, caller));
  else if (answer.isThrown) caller.reject(answer.value);
  else caller.resolve(answer.value);
}

function policyErrorOf(outcome: Failure, { limits, slowMs }: PendingCall): PolicyError {
  if (outcome.error === 'rejected' && slowMs !== undefined) return new PolicyError(outcome, openForSlowness(slowMs));
  return new PolicyError(outcome, outcome.error === 'timeout' ? limits.reason : undefined);
}

function discardAnswers({ answers, prepared }: PendingCall, isUnwanted: (attempt: string) => boolean): void {
  for (const [attempt, { value }] of answers) {
    if (!isUnwanted(attempt)) continue;
    answers.delete(attempt);
    prepared.discard?.(value);
  }
}

/** The user's classifier may throw on an error that it didn't expect. The attempt must still end, and free its permits. */
function classify(
  thrown: unknown,
  meaningOf: (thrown: unknown) => ErrorMeaning,
): { reason: unknown; meaning: ErrorMeaning } {
  try {
    return { reason: thrown, meaning: meaningOf(thrown) };
  } catch (mistake) {
    const reason = new AggregateError([thrown, mistake], 'the call failed, and meaningOf threw on its error');
    return { reason, meaning: { error: 'unclassified', definite: false } };
  }
}

/** A failure that names its attempt. A policy passes it on unchanged, or replaces it with its own. */
type CausedFailure = Failure & { cause?: string };

function causeOf(outcome: Outcome): string | undefined {
  return outcome.type === 'succeeded' ? outcome.value : (outcome as CausedFailure).cause;
}

/** @returns `call#3` for `call#3.1.2`. */
function rootCallOf(call: string): string {
  return call.split('.', 1)[0]!;
}

/** @returns `call#3.1` for `call#3.1.2`. */
function parentOf(call: string): string {
  return call.replace(/\.\d+$/, '');
}

function isPromise(answer: unknown): answer is PromiseLike<unknown> {
  return typeof answer === 'object' && answer !== null && 'then' in answer && typeof answer.then === 'function';
}
