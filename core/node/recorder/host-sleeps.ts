/**
 * Puts the time during which the computer slept back into a recording. On Linux, the monotonic clock stops meanwhile, so a session
 * would seem to expire for no reason.
 *
 * The reader corrects the times, because each writer would measure a sleep a little differently, and their lines would change order.
 */
import type { Line } from '../../trace/recording/line.ts';
import type { Observation } from '../../trace/recording/observation.ts';
import { hostNowMs } from './host-clock.ts';

/** A shorter sleep wouldn't count as a freeze. */
const shortestMs = 1000;

/** How far Linux's uptime, which includes sleep, is ahead of the monotonic clock. A stall between the readings only lowers it. */
function uptimeAheadMs(): number {
  return process.platform === 'linux' ? process.getBuiltinModule('node:os').uptime() * 1000 - hostNowMs() : 0;
}

export class HostSleeps {
  /** Each with the length of all sleeps up to it. */
  readonly #sleeps: { afterMs: number; totalMs: number }[] = [];
  readonly #firstAheadMs = Math.max(uptimeAheadMs(), uptimeAheadMs());
  #awakeMs = hostNowMs();
  #dayAheadMs = Date.now() - this.#awakeMs;

  /** Call it often: a sleep is dated right after the previous call. */
  notice(nowMs: number): void {
    const dayAheadMs = Date.now() - nowMs;
    // The time of day is cheap to read, but it also jumps when somebody sets it.
    if (Math.abs(dayAheadMs - this.#dayAheadMs) > shortestMs) {
      this.#dayAheadMs = dayAheadMs;
      const totalMs = Math.round(uptimeAheadMs() - this.#firstAheadMs);
      if (totalMs - (this.#sleeps.at(-1)?.totalMs ?? 0) > shortestMs)
        this.#sleeps.push({ afterMs: this.#awakeMs, totalMs });
    }
    this.#awakeMs = nowMs;
  }

  time(hostMs: number): number {
    return hostMs + (this.#sleeps.findLast(({ afterMs }) => afterMs < hostMs)?.totalMs ?? 0);
  }

  line(line: Line): Line {
    if (this.#sleeps.length === 0) return line;
    const at = this.time(line.at);
    return line.kind === 'gap' ? { ...line, at, fromMs: this.time(line.fromMs) } : { ...line, at };
  }

  observation(observation: Observation): Observation {
    const at = this.time(observation.at);
    if (!('listed' in observation)) return { ...observation, at };
    return { at, listed: { ...observation.listed, askedAt: this.time(observation.listed.askedAt) } };
  }
}
