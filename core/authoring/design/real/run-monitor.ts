import { sum } from '../../../collections/sum.ts';
import {
  preludeMs,
  zookeeperId,
  type DesignPlan,
  type ImmediateFault,
} from '../../../machines/program/design-protocol.ts';
import { numberOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { SendRecord, StepRecord, TraceRecord } from '../../../trace/record.ts';
import { Activity } from '../activity.ts';
import {
  declaredFaults,
  failureIn,
  faultsRequestedIn,
  lengthOf,
  type RequestedFault,
  scenarioOf,
} from '../design-scenario.ts';
import type { UnjudgedDesignRun } from '../design.ts';
import { runBudget } from '../run-budget.ts';

export interface TrackedFault extends RequestedFault {
  /** How many messages a message fault has counted. */
  seen: number;
  hit?: SendRecord;
}

/** For late timers, and for a notification that is still on its way. */
const graceMs = 1000;

/** Reads a run's records in order, during the run or afterwards. It knows which faults are due, what they hit, and when the run is over. */
export class RunMonitor {
  readonly faults: TrackedFault[] = [];
  readonly activity: Activity;
  /** Set by `runUntil`. */
  readonly lengthMs: number | undefined;
  /** As the server has granted it. */
  sessionMs: number;
  failure: UnjudgedDesignRun['failure'];
  readonly #spend = runBudget();
  /** By session, how many answers the server still owes it. */
  readonly #unanswered = new Map<string, number>();

  constructor(plan: DesignPlan, records: readonly TraceRecord[] = []) {
    this.sessionMs = plan.sessionMs ?? 0;
    this.lengthMs = lengthOf(plan.disturbances);
    this.activity = new Activity(plan.sessionMs);
    this.activity.expect(scenarioOf(plan, {}, plan.disturbances).script.at(-1)!.atMs);
    this.#track(declaredFaults(plan.disturbances));
    for (const record of records) this.note(record);
  }

  note(record: TraceRecord): void {
    this.activity.note(record);
    this.failure ??= failureIn(record, this.#spend(record));
    this.#track(faultsRequestedIn(record));
    if (record.kind === 'send') this.#noteSend(record);
    if (record.kind === 'step' && record.actor.endsWith('/session')) this.#noteSession(record);
  }

  /** @returns how long faults hold up the message with this `seq`; Infinity if one drops it. */
  delayMsOf(seq: number): number {
    const faults = this.#faultsHitting(seq).filter(({ kind }) => kind !== 'duplicate');
    return sum(faults.map((fault) => (fault.kind === 'delay' ? fault.forMs : Infinity)));
  }

  /** @returns how long after the message with this `seq` each of its copies arrives. */
  copyDelaysMsOf(seq: number): number[] {
    return this.#faultsHitting(seq).flatMap((fault) => (fault.kind === 'duplicate' ? fault.forMs : []));
  }

  /** Whether nothing is left to happen. A slow server gets as long to answer as its client gives it. */
  isSettled(nowMs: number): boolean {
    const awaitsServer = [...this.#unanswered.values()].some((count) => count > 0);
    const earlierMs = nowMs - graceMs - (awaitsServer ? this.sessionMs : 0);
    return this.activity.horizonMs(earlierMs) <= earlierMs;
  }

  /** @returns about how long the run so far takes on the wall clock. */
  wallTimeMs(): number {
    return this.lengthMs === undefined ? this.activity.horizonMs(0) + graceMs : preludeMs + this.lengthMs;
  }

  #faultsHitting(seq: number): ImmediateFault[] {
    return this.faults.filter(({ hit }) => hit?.seq === seq).map(({ fault }) => fault);
  }

  #track(requested: readonly RequestedFault[]): void {
    for (const each of requested) {
      this.faults.push({ ...each, seen: 0 });
      this.activity.expectFault(each.fault, each.fromMs);
    }
  }

  #noteSend(send: SendRecord): void {
    const { actor, to, message } = send;
    for (const tracked of this.faults) {
      const { fault } = tracked;
      if (!('nth' in fault) || fault.who !== participantOf(actor) || fault.other !== participantOf(to)) continue;
      if (++tracked.seen === fault.nth) tracked.hit = send;
    }
    if (to === zookeeperId && message.type === 'request') this.#addUnanswered(actor, 1);
    if (actor === zookeeperId && (message.type === 'reply' || message.type === 'connected'))
      this.#addUnanswered(to, -1);
    if (message.type !== 'connected') return;
    // The answer to an expired session has a timeout of 0.
    this.sessionMs = numberOf(message, 'timeoutMs') || this.sessionMs;
    this.activity.expectSessions(this.sessionMs);
  }

  #noteSession({ actor, effects }: StepRecord): void {
    if (effects.some(({ type }) => type === 'connect')) this.#unanswered.set(actor, 1);
  }

  #addUnanswered(session: string, change: number): void {
    this.#unanswered.set(session, Math.max(0, (this.#unanswered.get(session) ?? 0) + change));
  }
}
