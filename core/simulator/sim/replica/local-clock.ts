/**
 * A server's two clocks: a monotonic one for timeouts, and the wall clock that it stamps znodes with. The first may run
 * fast or slow but never jumps. The second may also be offset, which doesn't expire any session.
 *
 * Source: `org.apache.zookeeper.common.Time`, `currentElapsedTime` and `currentWallTime`.
 */
export function localClock() {
  let [sinceMs, shownMs, rate, offsetMs] = [0, 0, 1, 0];
  let isExact = true;
  const at = (nowMs: number) => (isExact ? nowMs : shownMs + (nowMs - sinceMs) * rate);
  return {
    /** The monotonic clock's reading at a simulated time. */
    at,
    /** The earliest simulated time at which the monotonic clock reaches `localMs`. */
    when(localMs: number): number {
      if (isExact) return localMs;
      let us = Math.ceil((sinceMs + (localMs - shownMs) / rate) * 1000);
      // Guards against a rounding error that would make it a microsecond early.
      while (at(us / 1000) < localMs) us++;
      return us / 1000;
    },
    wallMs: (nowMs: number) => at(nowMs) + offsetMs,
    /** @param newRate how much it advances per millisecond. @param newOffsetMs how far off the date is. */
    set(nowMs: number, newRate: number, newOffsetMs: number): void {
      isExact = false;
      [shownMs, sinceMs] = [at(nowMs), nowMs];
      [rate, offsetMs] = [newRate, newOffsetMs];
    },
  };
}

export type LocalClock = ReturnType<typeof localClock>;
