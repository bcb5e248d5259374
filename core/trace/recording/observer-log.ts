/** When the server was being observed. */

import { union, type HostPeriod } from './host-period.ts';

/** The observer is expected to run more often than this. */
const stalledMs = 700;
/** After a stall, the observer needs a moment to read what has piled up. */
const catchUpMs = 100;
const mostGaps = 30;

export class ObserverLog {
  /** Whether there is an observer at all. */
  exists = false;
  /** When it last began to watch. */
  sinceMs = -Infinity;
  #gaps: HostPeriod[] = [{ fromMs: -Infinity, toMs: Infinity }];
  #awakeMs = Infinity;

  get gaps(): readonly HostPeriod[] {
    return this.exists ? this.#gaps : [];
  }

  watching(atMs: number): void {
    this.exists = true;
    const last = this.#gaps.at(-1)!;
    if (last.toMs === Infinity) last.toMs = this.sinceMs = Math.max(last.fromMs, atMs);
  }

  lost(atMs: number): void {
    this.exists = true;
    this.#miss(atMs, Infinity);
  }

  /** A stalled observer misses no change, but can't tell when the changes happened. */
  awake(atMs: number): void {
    if (atMs - this.#awakeMs > stalledMs) this.#miss(this.#awakeMs, atMs + catchUpMs);
    this.#awakeMs = atMs;
  }

  /** @returns the earliest time at which a change can have happened, if the observer heard of it at `heardMs`. */
  earliestFor(heardMs: number): number {
    return this.#gaps.find(({ fromMs, toMs }) => fromMs <= heardMs && heardMs <= toMs)?.fromMs ?? heardMs;
  }

  #miss(fromMs: number, toMs: number): void {
    this.#gaps = union([...this.#gaps, { fromMs, toMs }]);
    if (this.#gaps.length > mostGaps) this.#gaps.splice(0, 2, { fromMs: -Infinity, toMs: this.#gaps[1]!.toMs });
  }
}
