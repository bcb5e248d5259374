import type { Clock } from '../wire/clock.ts';

/** A moment on both clocks. */
interface Instant {
  steadyMs: number;
  dayMs: number;
}

/**
 * How long the session certainly exists by our clocks: one timeout from when we sent a message that a server has
 * answered. The time of the answer proves nothing, because a paused process finds answers in its socket from before the
 * pause.
 *
 * There are two clocks, and we trust the one that shows more time elapsed. While a machine sleeps, Linux's monotonic
 * clock stops and the time of day continues. Setting the time of day forward casts doubt until the next answer; setting
 * it back casts none.
 *
 * Limitation: a follower answers heartbeats by itself, but the leader expires sessions. While those two are out of
 * touch, for up to `syncLimit` ticks, an answer doesn't prove that the session was renewed.
 */
export function sessionLease(now: Clock, timeOfDay: Clock = Date.now) {
  let sent = 0;
  let answered = 0;
  /** Times one message at a time. Once every message sent up to it is answered, the server was there after it was sent. */
  let timed: { place: number; at: Instant } | undefined;
  let proven: Instant | undefined;

  return {
    /** A new connection is being made: what was sent on the last one will not be answered. */
    reconnecting(): void {
      sent = answered = 0;
      timed = undefined;
    },
    sent(): void {
      sent++;
      timed ??= { place: sent, at: { steadyMs: now(), dayMs: timeOfDay() } };
    },
    /** Called for each answer; every message has one. */
    answered(): void {
      answered++;
      if (timed === undefined || answered < timed.place) return;
      proven = timed.at;
      timed = undefined;
    },
    holdsFor: (timeoutMs: number) =>
      proven !== undefined && now() - proven.steadyMs < timeoutMs && timeOfDay() - proven.dayMs < timeoutMs,
  };
}
