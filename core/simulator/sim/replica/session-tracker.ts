import { sooner } from '../time.ts';

export interface Lease {
  session: string;
  expiresMs: number;
}

/**
 * Tracks when sessions expire.
 *
 * Time is divided into ticks. Each message moves its session to the first tick after its timeout, and all sessions of a
 * tick expire together. A session therefore outlives its last message by its timeout plus up to one tick.
 *
 * Source: `SessionTrackerImpl` and `ExpiryQueue`.
 */
export function sessionTracker(tickTimeMs: number, phaseMs = 0) {
  const ticks = new Map<number, Set<string>>();
  const tickOf = new Map<string, number>();
  const closing = new Set<string>();

  function unschedule(session: string): void {
    const tick = tickOf.get(session);
    if (tick === undefined) return;
    const others = ticks.get(tick);
    others?.delete(session);
    if (others?.size === 0) ticks.delete(tick);
  }

  function schedule(nowMs: number, session: string, timeoutMs: number): Lease {
    const expiresMs = (Math.floor((nowMs + timeoutMs - phaseMs) / tickTimeMs) + 1) * tickTimeMs + phaseMs;
    if (tickOf.get(session) !== expiresMs) {
      unschedule(session);
      ticks.set(expiresMs, (ticks.get(expiresMs) ?? new Set()).add(session));
      tickOf.set(session, expiresMs);
    }
    return { session, expiresMs };
  }

  const isOpen = (session: string) => tickOf.has(session) && !closing.has(session);

  return {
    track: schedule,
    /** @returns undefined if the session doesn't exist or is closing. */
    touch: (nowMs: number, session: string, timeoutMs: number): Lease | undefined =>
      isOpen(session) ? schedule(nowMs, session, timeoutMs) : undefined,
    /** `closing`: its close has been proposed but not committed. */
    stateOf: (session: string): 'open' | 'closing' | undefined =>
      closing.has(session) ? 'closing' : tickOf.has(session) ? 'open' : undefined,
    leaseOf(session: string): Lease | undefined {
      const expiresMs = tickOf.get(session);
      return expiresMs === undefined ? undefined : { session, expiresMs };
    },
    /** After this it can't be touched, and doesn't become due again. */
    close(session: string): void {
      unschedule(session);
      closing.add(session);
    },
    remove(session: string): void {
      unschedule(session);
      tickOf.delete(session);
      closing.delete(session);
    },
    /** The sessions to expire now, ordered by tick, and within a tick by when they were moved to it. */
    due(nowMs: number): string[] {
      const past = [...ticks].filter(([tick]) => tick <= nowMs).sort(([a], [b]) => a - b);
      return past.flatMap(([, sessions]) => [...sessions]);
    },
    leases: () => [...tickOf].map(([session, expiresMs]) => ({ session, expiresMs })),
    /** The next tick at which a session expires. */
    nextDeadlineMs(): number | undefined {
      let nextMs: number | undefined;
      for (const tick of ticks.keys()) nextMs = sooner(nextMs, tick);
      return nextMs;
    },
  };
}
