/**
 * A timer that was set before the run stays on the real clock, so it never fires in time. This watches for the signals and
 * promises through which such a timer could end a wait. One that appears in two runs wasn't created by the second.
 *
 * Limitation: a timer that acts in another way, such as an interval that sweeps a table of requests, goes unnoticed.
 */
import { isPromise } from 'node:util/types';
import { callOutcomes } from '../../../analysis/facts/overload.ts';
import { eventsIn } from '../../../authoring/language/parse/script.ts';
import type { TextRun } from '../../../authoring/language/run.ts';
import { divert } from './sandbox.ts';
import { realTimeoutsMs } from './saved-clocks.ts';
import { redefine, scopeOf, type GlobalPatch, type ScopeOwner } from './scope.ts';

function watchGetter(prototype: object, name: string, onRead: (self: object) => void): GlobalPatch {
  const real = Object.getOwnPropertyDescriptor(prototype, name);
  function get(this: object): unknown {
    onRead(this);
    return real!.get!.call(this);
  }
  // A polyfill may have a plain field instead.
  return () => (real?.get ? redefine(prototype, name, { get }) : () => {});
}

export class EarlierTimers {
  readonly #firstUsers = new WeakMap<object, ScopeOwner>();
  /** The shortest earlier `AbortSignal.timeout` that the code has used. */
  #timeoutMs: number | undefined;
  /** The other earlier signals, controllers and promises that it has used. They may or may not have a timer. */
  readonly #others = new Set<object>();

  get assumption(): string | undefined {
    return this.#others.size > 0
      ? 'Your code uses a signal or promise from before the run; this assumes that it never fires.'
      : undefined;
  }

  patches(): GlobalPatch[] {
    const note = (source: object) => this.#note(source);
    return [
      watchGetter(AbortSignal.prototype, 'aborted', note),
      watchGetter(AbortController.prototype, 'signal', note),
      ...['addEventListener', 'throwIfAborted'].map((name) =>
        divert(AbortSignal.prototype, name, ({ self, real }) => {
          note(self as AbortSignal);
          return real();
        }),
      ),
      // Since Node 26, it reads no public property of its sources.
      divert(AbortSignal, 'any', ({ real }, sources: unknown) => {
        if (Array.isArray(sources) || sources instanceof Set)
          for (const source of sources) if (source instanceof AbortSignal) note(source);
        return real();
      }),
      divert(Promise, 'race', ({ real }, entries: unknown) => {
        if (Array.isArray(entries)) entries.filter(isPromise).forEach(note);
        return real();
      }),
    ];
  }

  /** @returns why the run proves nothing, if such a timer would have fired, or the run blames the code for having none. */
  doubtAbout(played: TextRun): string | undefined {
    if (this.#timeoutMs === undefined && this.#others.size === 0) return undefined;
    const { run, setup, script, judged } = played as Required<TextRun>;
    const calls = callOutcomes(run.trace, setup.sources!);
    const spanMs = Math.max(...calls.map(({ toMs }) => toMs)) - (calls[0]?.fromMs ?? 0);
    const waitsTooLong = script.expects.some(
      (expectation, at) => !judged[at]!.holds && eventsIn(expectation).some(({ does }) => does === 'wait'),
    );
    const lacksTimeout = spanMs === Infinity || waitsTooLong;
    const wouldFire = this.#timeoutMs !== undefined && spanMs >= this.#timeoutMs;
    // A signal without its controller is too weak a sign: cockatiel, for one, shares a signal that is never aborted.
    const mayFire = [...this.#others].some((source) => !(source instanceof AbortSignal));
    return wouldFire || (mayFire && lacksTimeout)
      ? 'your code uses a signal or promise from before the run, and a timer behind it can’t fire in virtual time; create it inside the function that you give tryCalls'
      : undefined;
  }

  #note(source: object): void {
    const sandbox = scopeOf()?.sandbox;
    if (!sandbox) return;
    const timeoutMs = realTimeoutsMs.get(source);
    if (timeoutMs !== undefined) this.#timeoutMs = Math.min(timeoutMs, this.#timeoutMs ?? Infinity);
    else if (!this.#firstUsers.has(source)) this.#firstUsers.set(source, sandbox);
    else if (this.#firstUsers.get(source) !== sandbox) this.#others.add(source);
  }
}
