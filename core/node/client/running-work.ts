/**
 * Lets a lock or a bulkhead wait for the attempts that a wrapper has given up on. A timeout answers its caller while the
 * function is still running, so work can end before all that it started has stopped.
 */

import { asyncHooks } from './caller-context.ts';

/** Work that holds a lock or a place until all its parts have stopped. */
export interface WorkOwner {
  waitFor(abandoned: Promise<unknown>): void;
}

/** The innermost owner of the code that is running. Limitation: in a browser, there is none. */
export const currentOwner = asyncHooks && new asyncHooks.AsyncLocalStorage<WorkOwner>();

/** One attempt at a function. It runs until it has answered, and all that was abandoned inside it has stopped. */
export class RunningWork implements WorkOwner {
  readonly #outer: WorkOwner | undefined;
  #parts = 1;
  #stopped: Promise<void> | undefined;
  #resolve: (() => void) | undefined;

  constructor(outer: WorkOwner | undefined) {
    this.#outer = outer;
  }

  get isRunning(): boolean {
    return this.#parts > 0;
  }

  /** Ask only while the work is running. The promise is made on demand, because few attempts are abandoned. */
  get stopped(): Promise<void> {
    return (this.#stopped ??= new Promise((resolve) => (this.#resolve = resolve)));
  }

  waitFor(abandoned: Promise<unknown>): void {
    this.#outer?.waitFor(abandoned);
    if (!this.isRunning) return;
    this.#parts++;
    const end = () => this.endPart();
    abandoned.then(end, end);
  }

  endPart(): void {
    if (--this.#parts === 0) this.#resolve?.();
  }
}
