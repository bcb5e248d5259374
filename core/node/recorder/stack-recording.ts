import type { WhyAbandoned } from '../../trace/recording/line.ts';
import type { RecordedScope } from './line-writer.ts';
import type { Recorder } from './recorder.ts';

/** A call of the program's, such as `call#3`. */
interface Caller {
  name: string;
}

/** Records the calls and tries of one stack of policies. */
export class StackRecording {
  readonly recorder: Recorder;
  readonly id: number;
  /** A retry's timer runs in the asynchronous context of any of its calls, so each call's scope is kept from its start. */
  readonly #calls = new WeakMap<Caller, RecordedScope & { why?: WhyAbandoned }>();

  constructor(recorder: Recorder) {
    this.recorder = recorder;
    this.id = recorder.nextId();
  }

  called(caller: Caller): void {
    const { recorder } = this;
    const scope = recorder.scope();
    this.#calls.set(caller, { ...scope });
    const at = recorder.begin();
    recorder.write({ at, kind: 'call', stack: this.id, call: caller.name, ...recorder.mention(scope, at) });
  }

  /** Records that a try starts. @returns `run`, in the scope of that try. */
  trying<Result>(caller: Caller, call: string, run: () => Result): () => Result {
    const { recorder, id: stack } = this;
    recorder.write({ at: recorder.begin(), kind: 'try', stack, call });
    return () => recorder.runIn({ locks: this.#calls.get(caller)?.locks, within: { stack, call } }, run);
  }

  /** The caller's signal was aborted with this reason. */
  cancelled(caller: Caller, reason: unknown): void {
    const scope = this.#calls.get(caller);
    const isTimeout = (reason as Error | undefined)?.name === 'TimeoutError';
    // A machine between the lock and this call is stopped, and cancels what it has invoked with a reason of its own.
    const otherwise = scope?.locks?.some((lock) => lock.isDoubted()) ? 'lockLost' : 'caller';
    const why = this.recorder.reasons.get(reason as object) ?? (isTimeout ? 'timeout' : otherwise);
    this.#calls.set(caller, { ...scope, why });
  }

  /** @param reason what the try's own signal is aborted with, which the function may pass on to another stack. */
  abandoned(caller: Caller, call: string, isExpired: boolean, reason: Error | undefined): void {
    const { recorder } = this;
    const why = isExpired ? 'timeout' : (this.#calls.get(caller)?.why ?? 'policy');
    if (reason) recorder.reasons.set(reason, why);
    recorder.write({ at: recorder.begin(), kind: 'abandoned', stack: this.id, call, why });
  }
}
