/** Knows whether the work under a lock has really stopped. Aborting a signal only asks it to. */

import { holdingName, type GateAddress } from './holding-name.ts';
import { currentOwner, type WorkOwner } from './running-work.ts';

/** Work that takes this long to stop probably ignores its signal, and nothing else would explain why others have to wait. */
const warnAfterMs = 30_000;

/** One run of the work under a lock, with everything that it has started and then given up on. */
export class GuardedWork implements WorkOwner {
  readonly gate: GateAddress;
  /** The work of the lock or bulkhead around this one. */
  readonly #outer = currentOwner!.getStore();
  readonly #running = new Set<Promise<unknown>>();
  readonly #onSettled: (() => void)[] = [];
  #isFinishing = false;

  constructor(gate: GateAddress) {
    this.gate = gate;
  }

  /** Calls a part of the work, and counts it as running until its promise has settled. */
  run<T>(part: () => T): T {
    const result = currentOwner!.run(this, () => adopted(part()));
    if (result instanceof Promise) this.waitFor(result);
    return result;
  }

  waitFor(promise: Promise<unknown>): void {
    this.#running.add(promise);
    const forget = () => {
      this.#running.delete(promise);
      // A wrapper that was cancelled together with this part may need a few more microtasks to report its attempts.
      if (this.#isFinishing) setImmediate(() => this.#notifyIfSettled());
    };
    promise.then(forget, forget);
  }

  /** @param listener is called once `finish` has been called and nothing is running. */
  onSettled(listener: () => void): void {
    this.#onSettled.push(listener);
  }

  /** Nobody waits for a result any more. If nothing is running, the listeners are called before this returns. */
  finish(): Promise<void> {
    const settled = new Promise<void>((resolve) => this.onSettled(resolve));
    this.#isFinishing = true;
    this.#notifyIfSettled();
    if (this.#running.size === 0) return settled;
    const message = `${holdingName(this.gate)} is kept, because work that was told to stop is still running: pass its signal on`;
    const overdue = setTimeout(() => process.emitWarning(message), warnAfterMs).unref();
    this.onSettled(() => clearTimeout(overdue));
    this.#outer?.waitFor(settled);
    return settled;
  }

  #notifyIfSettled(): void {
    if (this.#running.size === 0) for (const listener of this.#onSettled.splice(0)) listener();
  }
}

/** A thenable, such as a query builder, may start its work again at every call of `then`, so a real promise takes its place. */
function adopted<T>(result: T): T {
  const isThenable = typeof (result as Partial<PromiseLike<unknown>> | null | undefined)?.then === 'function';
  return isThenable && !(result instanceof Promise) ? (Promise.resolve(result) as T) : result;
}
