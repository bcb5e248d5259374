import type { Clock } from '../wire/clock.ts';

/** A moment on both clocks. */
export interface LeaseTime {
  steadyMs: number;
  dayMs: number;
}

/**
 * We trust the clock that shows more time elapsed. While a machine sleeps, Linux's monotonic clock stops and the time of
 * day continues. Setting the time of day forward casts doubt until the next renewal; setting it back casts none.
 */
export function elapsedMs(since: LeaseTime, now: Clock, timeOfDay: Clock): number {
  return Math.max(now() - since.steadyMs, timeOfDay() - since.dayMs);
}

/**
 * How long the session lasts if our own server is to be believed: one timeout from when we sent a message that it has
 * answered. The time of the answer proves nothing, because a paused process finds answers in its socket from before the
 * pause.
 *
 * Limitation: a server that is out of touch with the leader answers too, and on a slow link there is no limit to how long.
 * quorum-lease.ts covers that.
 */
export function sessionLease(now: Clock, timeOfDay: Clock = Date.now) {
  let sent = 0;
  let answered = 0;
  /** Times one message at a time. Once every message sent up to it is answered, the server was there after it was sent. */
  let timed: { place: number; at: LeaseTime } | undefined;
  let proven: LeaseTime | undefined;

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
    holdsFor: (timeoutMs: number) => proven !== undefined && elapsedMs(proven, now, timeOfDay) < timeoutMs,
  };
}
