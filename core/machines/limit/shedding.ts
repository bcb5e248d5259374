/**
 * Load shedding by deadline: refusing a call at once is better than answering it too late.
 *
 * Source: Google's SRE book, "Handling Overload" and "Addressing Cascading Failures".
 */

/** The weight of a new sample in the moving average. */
const weight = 0.1;

export function averageServiceMs(averageMs: number | undefined, serviceMs: number): number {
  return averageMs === undefined ? serviceMs : averageMs + weight * (serviceMs - averageMs);
}

interface Backlog {
  ahead: number;
  /** How many are served at once, and whether all of these places are taken. */
  permits: number;
  full: boolean;
  /** Undefined before the first sample, and then nothing is shed. */
  serviceMs: number | undefined;
}

/** Estimates a new call's wait plus its service time. */
export function expectedStayMs({ ahead, permits, full, serviceMs = 0 }: Backlog): number {
  // With all permits taken, one frees up every `serviceMs / permits`.
  const waitMs = full ? ((ahead + 1) * serviceMs) / Math.max(1, permits) : 0;
  return waitMs + serviceMs;
}

export function cannotMeet(leftMs: number | undefined, backlog: Backlog): boolean {
  return leftMs !== undefined && backlog.serviceMs !== undefined && expectedStayMs(backlog) > leftMs;
}
