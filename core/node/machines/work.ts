import type { Failure, Outcome, Settled } from '../../machines/calls/layer.ts';
import { outside, PolicyHost, type StackedPolicy, type CallProgress } from './host.ts';
import { cancelled, PolicyError, type ErrorMeaning } from './policy-error.ts';

/** What a function may know of its call, and say of it: its last argument, if it has one parameter more than it is called with. */
export interface CallContext {
  /** Aborted when nobody waits for this call any more. */
  readonly signal: AbortSignal;
  /** Its name: `call#3.1` is the first that a retry makes for `call#3`. */
  readonly call: string;
  /**
   * Call it once there is a connection, before anything is sent: a `timeout` with a `connectTimeoutMs` knows that what ends
   * earlier certainly did not happen. Does nothing when the call is over.
   */
  readonly connected: () => void;
  /** Call it at each part of the answer: a `timeout` with a `readTimeoutMs` waits for the next. Does nothing when the call is over. */
  readonly progressed: () => void;
}

/** What a caller may say about a call. */
export interface CallOptions {
  /** Takes the call back: the caller hears the signal's reason, and the function is told to stop. */
  signal?: AbortSignal;
  /** The caller's own deadline, from now. */
  leftMs?: number;
  /** Whether doing it twice is as good as doing it once. */
  idempotent?: boolean;
  /** Identifies the caller's intent: the same for all attempts at one operation. */
  key?: string;
}

type Work = (...args: unknown[]) => unknown;

interface Asked {
  args: readonly unknown[];
  /** What the function answered, values and errors alike, by the name of the call that was made of this one. */
  answers: Map<string, unknown>;
  resolve(value: unknown): void;
  reject(reason: unknown): void;
}

export interface Stack {
  host: PolicyHost;
  ask(policy: StackedPolicy, args: readonly unknown[], options?: CallOptions): Promise<unknown>;
}

/** The function under a stack of policies. Its answers stay here: only their names pass through the machines. */
export function stackOver(work: Work, meaningOf: (thrown: unknown) => ErrorMeaning): Stack {
  const asked = new Map<string, Asked>();
  /** Calls that the function is busy with, and how to stop one that takes a context. */
  const busy = new Map<string, AbortController | undefined>();
  let calls = 0;
  const host = new PolicyHost({ work: start, stopWork, settled, isAwaited: () => asked.size > 0 });

  function start({ call, from }: { call: string; from: string }, cause: number): void {
    const caller = asked.get(askedFor(call));
    // Nobody waits any more; this policy is about to hear so.
    if (!caller) return;
    const { args } = caller;
    const controller = work.length > args.length ? new AbortController() : undefined;
    busy.set(call, controller);
    const tell = (type: CallProgress['type']) => () => {
      if (busy.has(call)) host.progress({ type, call }, cause);
    };
    const answer = (value: unknown, outcome: Outcome) => {
      if (!busy.delete(call)) return;
      caller.answers.set(call, value);
      host.settle({ type: 'settled', call, to: from, outcome }, cause);
    };
    const succeed = (value: unknown) => answer(value, { type: 'succeeded', value: call });
    const fail = (thrown: unknown) => {
      const outcome: CausedFailure = { type: 'failed', ...meaningOf(thrown), cause: call };
      answer(thrown, outcome);
    };
    const contextOf = ({ signal }: AbortController): CallContext => {
      return { signal, call, connected: tell('connected'), progressed: tell('progressed') };
    };
    try {
      const value = controller ? work(...args, contextOf(controller)) : work(...args);
      if (isPromise(value)) value.then(succeed, fail);
      else succeed(value);
    } catch (thrown) {
      fail(thrown);
    }
  }

  function stopWork(call: string): void {
    const controller = busy.get(call);
    busy.delete(call);
    controller?.abort(cancelled());
  }

  function settled({ call, outcome }: Settled): void {
    const caller = asked.get(call);
    if (!caller) return;
    asked.delete(call);
    const answered = causeOf(outcome);
    if (outcome.type === 'succeeded') caller.resolve(caller.answers.get(answered!));
    else caller.reject(answered === undefined ? new PolicyError(outcome) : caller.answers.get(answered));
  }

  return {
    host,
    async ask(policy, args, { signal, ...options } = {}) {
      signal?.throwIfAborted();
      const call = `call#${++calls}`;
      let takeBack = () => {};
      try {
        return await new Promise((resolve, reject) => {
          asked.set(call, { args, answers: new Map(), resolve, reject });
          takeBack = () => {
            asked.delete(call);
            host.cancel(policy, call);
            reject(signal!.reason as Error);
          };
          signal?.addEventListener('abort', takeBack);
          host.call(policy, { ...options, type: 'call', call, from: outside });
        });
      } finally {
        signal?.removeEventListener('abort', takeBack);
      }
    },
  };
}

/** A failure that also says which call it was of: policies pass it on as it is, or say another of their own. */
type CausedFailure = Failure & { cause?: string };

function causeOf(outcome: Outcome): string | undefined {
  return outcome.type === 'succeeded' ? outcome.value : (outcome as CausedFailure).cause;
}

/** `call#3`, of `call#3.1.2`, which a policy makes for it. */
function askedFor(call: string): string {
  return call.split('.', 1)[0]!;
}

function isPromise(answer: unknown): answer is PromiseLike<unknown> {
  return typeof answer === 'object' && answer !== null && 'then' in answer && typeof answer.then === 'function';
}
