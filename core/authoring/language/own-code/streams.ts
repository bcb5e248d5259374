import type { Interval } from '../../../analysis/facts/steps.ts';
import { intervalAt } from './service-faults.ts';

interface OpenStream {
  chunks: number;
  /** How many have reached the caller. */
  received: number;
  fromMs: number;
  gapMs: number;
  dueMs: number;
}

/**
 * When the chunks of streamed answers reach their callers. The first leaves as the service begins work on the request, and the
 * last with its answer. They aren't simulated messages, since a few long streams would use up a run's records.
 */
export class StreamSchedule {
  readonly #silences: readonly Interval[];
  readonly #open = new Map<string, OpenStream>();

  constructor(silences: readonly Interval[]) {
    this.#silences = silences;
  }

  get nextMs(): number {
    let nextMs = Infinity;
    for (const { dueMs } of this.#open.values()) nextMs = Math.min(nextMs, dueMs);
    return nextMs;
  }

  begin(request: string, chunks: number, { fromMs, toMs }: Interval): void {
    const gapMs = (toMs - fromMs) / Math.max(1, chunks - 1);
    this.#open.set(request, { chunks, received: 0, fromMs, gapMs, dueMs: this.#afterSilence(fromMs) });
  }

  /** Every chunk but the last has arrived, even if the service took no time. */
  stall(request: string, chunks: number): void {
    this.#open.set(request, { chunks, received: chunks - 1, fromMs: 0, gapMs: 0, dueMs: Infinity });
  }

  isSilentAt(atMs: number): boolean {
    return intervalAt(this.#silences, atMs) !== undefined;
  }

  receivedBy(request: string): number | undefined {
    return this.#open.get(request)?.received;
  }

  end(request: string): void {
    this.#open.delete(request);
  }

  /** @returns the streams that have moved on, each with its number of chunks so far. */
  *advanceTo(nowMs: number): Generator<{ request: string; chunks: number }> {
    for (const [request, stream] of this.#open) {
      if (stream.dueMs > nowMs) continue;
      const beforeLast = stream.chunks - 1;
      while (stream.dueMs <= nowMs) {
        stream.received = Math.min(beforeLast, stream.received + 1);
        stream.dueMs =
          stream.received < beforeLast ? this.#afterSilence(stream.fromMs + stream.received * stream.gapMs) : Infinity;
      }
      yield { request, chunks: stream.received };
    }
  }

  /** @returns a whole millisecond, which every driver's clock can reach exactly. */
  #afterSilence(atMs: number): number {
    const silence = intervalAt(this.#silences, atMs);
    return silence ? this.#afterSilence(silence.toMs) : Math.ceil(atMs);
  }
}
