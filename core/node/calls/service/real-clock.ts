import { performance } from 'node:perf_hooks';
import { preciseDateMs } from '../../wire/date-ms.ts';
import { firstRequestMs, type ServedRun } from './served-run.ts';

/** Drives a run in real time, from `start` on. */
export class RealClock {
  readonly #run: ServedRun;
  readonly #afterStep: () => void;
  #zeroMs: number | undefined;
  #zeroDateMs: number | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;

  constructor(run: ServedRun, afterStep: () => void) {
    this.#run = run;
    this.#afterStep = afterStep;
  }

  get hasStarted(): boolean {
    return this.#zeroMs !== undefined;
  }

  start(): void {
    this.#zeroMs ??= performance.now() - firstRequestMs;
    this.#zeroDateMs ??= preciseDateMs() - firstRequestMs;
  }

  /** @returns what to add to the run's times so that they count from a date. A run without a request begins at that date. */
  offsetFrom(dateMs: number): number {
    return this.#zeroDateMs === undefined ? -firstRequestMs : this.#zeroDateMs - dateMs;
  }

  /** Brings the run up to date, and acts on it. Does nothing after `stop`. */
  now<T>(act?: () => T): T | undefined {
    if (this.#isStopped) return undefined;
    if (this.#zeroMs !== undefined) this.#run.advanceTo(performance.now() - this.#zeroMs);
    try {
      return act?.();
    } finally {
      clearTimeout(this.#timer);
      const waitMs = (this.#zeroMs ?? Infinity) + this.#run.nextMs - performance.now();
      if (waitMs < Infinity) this.#timer = setTimeout(() => this.now(), Math.max(1, waitMs));
      this.#afterStep();
    }
  }

  stop(): void {
    this.now();
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }
}
