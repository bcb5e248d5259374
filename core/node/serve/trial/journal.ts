/** What happened in a trial, in order. Timestamps alone can't say: on loopback, many events share a millisecond. */
export type Journal = ReturnType<typeof openJournal>;

type Happening =
  | { type: 'connected'; session: string; server: string }
  | { type: 'disconnected' | 'refused' | 'closed' | 'expired'; session: string }
  | { type: 'acquired'; session: string; path: string }
  /** A write of which only the request is known. */
  | { type: 'create' | 'setData' | 'delete'; session: string; path: string; isSequential: boolean }
  | { type: 'create' | 'setData' | 'delete'; session: string; path: string; zxid: number }
  /** A request to the test's service that needs `lock`. One whose sender is unknown has no session, and is noted only if it broke a check. */
  | { type: 'called'; session: string | undefined; method: string; path: string; lock: string }
  /** `id` tells faults with the same text apart. One that `lasts` is in effect until it is healed. */
  | { type: 'fault' | 'healed'; session?: string | undefined; fault: string; id: number; lasts: boolean };

export type TrialEvent = Happening & { atMs: number };

export type CalledEvent = Extract<TrialEvent, { type: 'called' }>;

const mostEvents = 50_000;

/** @param isBroken once it is, a full journal drops new events instead of old ones. */
export function openJournal(nowMs: () => number, isBroken: () => boolean) {
  let events: TrialEvent[] = [];
  return {
    add<Kind extends Happening>(happening: Kind): Kind & { atMs: number } {
      const event = { ...happening, atMs: nowMs() };
      if (events.length >= mostEvents) {
        if (isBroken()) return event;
        events = events.slice(mostEvents / 2);
      }
      events.push(event);
      return event;
    },
    clear: (): void => void (events = []),
    events: (): readonly TrialEvent[] => events,
  };
}
