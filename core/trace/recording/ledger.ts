/** Everything that is remembered about the running programs. Each kind of history has its own budget, so none crowds out another. */

import { Landmarks } from './landmarks.ts';
import type { Lease } from './lease.ts';
import { ObserverLog } from './observer-log.ts';
import { Roster } from './roster.ts';
import { Track } from './track.ts';

/** In records. A trace shows one lock, so it has about 5,000 in all. */
const budgets = { calls: 3000, lock: 1800, sessions: 300, messages: 300, requests: 1000 };
const mostLeases = 300;

export class Ledger {
  readonly landmarks = new Landmarks();
  readonly observer = new ObserverLog();
  readonly roster = new Roster();
  readonly calls: Track;
  /** How sessions connect, lose their connections and end. */
  readonly sessions: Track;
  /** Pings, and requests that concern no lock. */
  readonly messages: Track;
  /** HTTP requests. */
  readonly requests: Track;
  readonly #scale: number;
  /** By session id, least recently used first. */
  readonly #leases = new Map<string, Lease>();
  #entries = 0;

  /** @param scale multiplies the budgets. */
  constructor(scale: number) {
    this.#scale = scale;
    this.calls = this.newTrack('calls');
    this.sessions = this.newTrack('sessions');
    this.messages = this.newTrack('messages');
    this.requests = this.newTrack('requests');
  }

  newTrack(kind: keyof typeof budgets, unknownUntilMs?: number): Track {
    return new Track(budgets[kind] * this.#scale, this.landmarks, unknownUntilMs);
  }

  nextId(): number {
    return this.#entries++;
  }

  leaseOf(sessionId: string | undefined): Lease | undefined {
    return this.#leases.get(sessionId ?? '');
  }

  remember(lease: Lease): void {
    this.#leases.delete(lease.sessionId);
    this.#leases.set(lease.sessionId, lease);
    if (this.#leases.size > mostLeases) this.#leases.delete(this.#leases.keys().next().value!);
  }
}
