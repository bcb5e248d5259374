/**
 * Decides whether a failure continues an outage. Libraries log failures as warnings but reconnections at INFO, so a
 * missing reconnection proves nothing. A disconnected client keeps trying, though, so an outage is a run of failures.
 */
import type { LogMessage } from './client-log.ts';

/** The Java, C and Go clients try again within two seconds. */
export const retryWithinMs = 3000;
/** kazoo backs off to a minute, plus jitter. */
export const longestRetryMs = 120_000;
/** After a reconnection, the first failure is a drop. A failed attempt therefore continues an outage for longer. */
const attemptFactor = 5;
/** kazoo doubles its delay, and adds up to 40 %. */
const backoffFactor = 3;

/** The failures of an outage so far. */
export interface FailureRun {
  last: LogMessage;
  lastMs: number;
  longestGapMs: number;
}

/** Whether the line by itself shows that the client had no connection. */
export const isAttempt = (line: LogMessage): boolean =>
  line.isAttempt ?? (line.session === '0x0' || ['refused', 'unreachable', 'unresolved'].includes(line.why));

export function extendRun(run: FailureRun | undefined, last: LogMessage): FailureRun {
  if (!run) return { last, lastMs: last.lastMs, longestGapMs: 0 };
  const longestGapMs = Math.max(run.longestGapMs, last.atMs - run.lastMs);
  return { last, lastMs: Math.max(run.lastMs, last.lastMs), longestGapMs };
}

/** Whether the log was quiet for longer before this failure than a client that keeps trying would be. */
export function endsRun(run: FailureRun, failure: LogMessage, showsConnections: boolean, timeoutMs = 10_000): boolean {
  const { atMs, why, awaited, isSecondhand, silentMs } = failure;
  const gapMs = atMs - run.lastMs;
  // Only a connected client sends heartbeats.
  if (awaited === 'heartbeat') return gapMs > retryWithinMs;
  const mayHaveWaited = why === 'silent' || why === 'unreachable' || why === 'unresolved';
  const idleMs = gapMs - (silentMs ?? (mayHaveWaited ? timeoutMs : 0));
  const usualMs = showsConnections || isSecondhand ? longestRetryMs : retryWithinMs;
  const mayBackOff = isAttempt(failure) || why === run.last.why;
  const backoffMs = mayBackOff ? Math.min(backoffFactor * run.longestGapMs, longestRetryMs) : 0;
  return idleMs > Math.max(isAttempt(failure) ? attemptFactor * usualMs : usualMs, backoffMs);
}
