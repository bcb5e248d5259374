/** What happened in a trial, in order. Timestamps alone can't say: on loopback, many events share a millisecond. */
export type Journal = ReturnType<typeof openJournal>;

type Happening =
  | { type: 'connected'; session: string; server: string }
  | { type: 'disconnected' | 'refused' | 'closed' | 'expired'; session: string }
  | { type: 'acquired'; session: string; path: string }
  /** A write of which only the request is known. */
  | { type: 'create' | 'setData' | 'delete'; session: string; path: string; isSequential: boolean }
  | { type: 'create' | 'setData' | 'delete'; session: string; path: string; zxid: number }
  /** `id` tells faults with the same text apart. One that `lasts` is in effect until it is healed. */
  | { type: 'fault' | 'healed'; session?: string | undefined; fault: string; id: number; lasts: boolean };

export type TrialEvent = Happening & { atMs: number };

const mostEvents = 50_000;

/** @param isBroken once it is, a full journal drops new events instead of old ones. */
export function openJournal(nowMs: () => number, isBroken: () => boolean) {
  let events: TrialEvent[] = [];
  return {
    add(happening: Happening): void {
      if (events.length >= mostEvents) {
        if (isBroken()) return;
        events = events.slice(mostEvents / 2);
      }
      events.push({ ...happening, atMs: nowMs() });
    },
    clear: (): void => void (events = []),
    events: (): readonly TrialEvent[] => events,
  };
}
