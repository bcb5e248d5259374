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
  #stalls: HostPeriod[] = [];
  #awakeMs = Infinity;

  /** When it wasn't connected. */
  get gaps(): readonly HostPeriod[] {
    return this.exists ? this.#gaps : [];
  }

  /** A stalled observer misses no change, but can't tell when the changes happened. */
  get stalls(): readonly HostPeriod[] {
    return this.exists ? this.#stalls : [];
  }

  watching(atMs: number): void {
    this.exists = true;
    const last = this.#gaps.at(-1)!;
    if (last.toMs === Infinity) last.toMs = this.sinceMs = Math.max(last.fromMs, atMs);
  }

  lost(atMs: number): void {
    this.exists = true;
    this.#gaps = withPeriod(this.#gaps, { fromMs: atMs, toMs: Infinity });
  }

  awake(atMs: number): void {
    if (atMs - this.#awakeMs > stalledMs)
      this.#stalls = withPeriod(this.#stalls, { fromMs: this.#awakeMs, toMs: atMs + catchUpMs });
    this.#awakeMs = atMs;
  }

  /** @returns the earliest time at which a change can have happened, if the observer heard of it at `heardMs`. */
  earliestFor(heardMs: number): number {
    return (
      union([...this.#gaps, ...this.#stalls]).find(({ fromMs, toMs }) => fromMs <= heardMs && heardMs <= toMs)
        ?.fromMs ?? heardMs
    );
  }
}

function withPeriod(periods: readonly HostPeriod[], period: HostPeriod): HostPeriod[] {
  const all = union([...periods, period]);
  if (all.length > mostGaps) all.splice(0, 2, { fromMs: all[0]!.fromMs, toMs: all[1]!.toMs });
  return all;
}
