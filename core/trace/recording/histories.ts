/** Everything that is remembered about the running programs. Each kind of history has its own budget, so none crowds out another. */

import type { CallTally } from '../record.ts';
import { Failures, type KeptFailure } from './failures.ts';
import { Landmarks } from './landmarks.ts';
import type { LeaseEvidence } from './lease-evidence.ts';
import { ObserverLog } from './observer-log.ts';
import { Roster } from './roster.ts';
import { BoundedHistory } from './bounded-history.ts';

/** In records. A trace that shows one lock has about 5,000 in all, and then its failures. */
const budgets = { calls: 3000, lock: 1800, sessions: 300, messages: 300, requests: 1000 };
const mostLeases = 300;
const mostFailures = { harms: 32, losses: 8, calls: 30 };

export class Histories {
  readonly landmarks = new Landmarks();
  readonly observer = new ObserverLog();
  readonly roster = new Roster();
  /** What a judge has found at the locks. */
  readonly harms = new Failures(mostFailures.harms);
  /** When a holder lost its lock. That breaks no claim by itself, but other clients' traces or logs may show that it did harm. */
  readonly losses = new Failures(mostFailures.losses);
  readonly failedCalls = new Failures(mostFailures.calls);
  readonly callTally: CallTally = { begun: 0, succeeded: 0, retried: 0, failed: 0, cancelled: 0, failedIn: [] };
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
    const historyOf = (budget: number, failures?: () => KeptFailure[]) =>
      new BoundedHistory({ budget: budget * scale, landmarks: this.landmarks, failures });
    this.calls = historyOf(budgets.calls, () => this.failures());
    this.sessions = historyOf(budgets.sessions);
    this.messages = historyOf(budgets.messages);
    this.requests = historyOf(budgets.requests);
  }

  newLockHistory(lock: string, unknownUntilMs: number | undefined): BoundedHistory {
    const budget = budgets.lock * this.#scale;
    const failures = () => this.failures();
    return new BoundedHistory({ budget, landmarks: this.landmarks, failures, lock, unknownUntilMs });
  }

  /** @param harms may include some that aren't settled yet. */
  failures(harms = this.harms): KeptFailure[] {
    return [...harms.all, ...this.losses.all, ...this.failedCalls.all];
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
