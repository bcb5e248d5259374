/** Everything that is remembered about the running programs. Each kind of history has its own budget, so none crowds out another. */

import { Landmarks } from './landmarks.ts';
import type { LeaseEvidence } from './lease-evidence.ts';
import { ObserverLog } from './observer-log.ts';
import { Roster } from './roster.ts';
import { BoundedHistory } from './bounded-history.ts';

/** In records. A trace shows one lock, so it has about 5,000 in all. */
const budgets = { calls: 3000, lock: 1800, sessions: 300, messages: 300, requests: 1000 };
const mostLeases = 300;

export class Histories {
  readonly landmarks = new Landmarks();
  readonly observer = new ObserverLog();
  readonly roster = new Roster();
  readonly calls: BoundedHistory;
  /** How sessions connect, lose their connections and end. */
  readonly sessions: BoundedHistory;
  /** Pings, and requests that concern no lock. */
  readonly messages: BoundedHistory;
  /** HTTP requests. */
  readonly requests: BoundedHistory;
  readonly #scale: number;
  /** By session id, least recently used first. */
  readonly #leases = new Map<string, LeaseEvidence>();
  #entries = 0;

  /** @param scale multiplies the budgets. */
  constructor(scale: number) {
    this.#scale = scale;
    this.calls = this.newHistory('calls');
    this.sessions = this.newHistory('sessions');
    this.messages = this.newHistory('messages');
    this.requests = this.newHistory('requests');
  }

  newHistory(kind: keyof typeof budgets, unknownUntilMs?: number): BoundedHistory {
    return new BoundedHistory(budgets[kind] * this.#scale, this.landmarks, unknownUntilMs);
  }

  nextId(): number {
    return this.#entries++;
  }

  leaseOf(sessionId: string | undefined): LeaseEvidence | undefined {
    return this.#leases.get(sessionId ?? '');
  }

  remember(lease: LeaseEvidence): void {
    this.#leases.delete(lease.sessionId);
    this.#leases.set(lease.sessionId, lease);
    if (this.#leases.size > mostLeases) this.#leases.delete(this.#leases.keys().next().value!);
  }
}
