/** Runs one case of a design on the simulator, and injects the faults that its code asks for. */

import type { Actors } from '../../kernel/actor.ts';
import { preludeMs, type DesignPlan, type Disturbance } from '../../machines/program/design-protocol.ts';
import { roundToMicros } from '../../simulator/scenario/faults.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { OpenRun } from '../../simulator/sim/open-run.ts';
import type { LostRecord, SendRecord, TraceRecord } from '../../trace/record.ts';
import { Activity } from './activity.ts';
import {
  declaredFaults,
  failureIn,
  faultSchedule,
  faultsRequestedIn,
  lengthOf,
  type RequestedFault,
  resetSchedule,
  scenarioOf,
} from './design-scenario.ts';
import type { UnjudgedDesignRun } from './design.ts';
import { seedOf } from './random-numbers.ts';
import { runBudget } from './run-budget.ts';
import { StoreConnections } from './store-connections.ts';

interface DesignRunOptions {
  injectsFaults?: boolean;
  maxRecords?: number | undefined;
}

export function simulateDesign(
  plan: DesignPlan,
  actors: Actors,
  extra: readonly Disturbance[],
  options: DesignRunOptions,
): UnjudgedDesignRun {
  const disturbances = [...plan.disturbances, ...extra];
  const simulation = new Simulation(plan, scenarioOf(plan, actors, disturbances), extra, options);
  for (const requested of declaredFaults(disturbances)) simulation.inject(requested);
  return simulation.runFor(lengthOf(disturbances));
}

/** It is the simulator's sink, since a message fault has to be in place before the same step sends anything. */
class Simulation {
  readonly #records: TraceRecord[] = [];
  readonly #messageFaults: (RequestedFault & { hit: () => number | undefined })[] = [];
  readonly #spend: ReturnType<typeof runBudget>;
  readonly #activity: Activity;
  readonly #stores: StoreConnections;
  readonly #run: OpenRun;
  readonly #plan: DesignPlan;
  readonly #injectsFaults: boolean;
  #failure: UnjudgedDesignRun['failure'];

  constructor(
    plan: DesignPlan,
    scenario: Scenario,
    extra: readonly Disturbance[],
    { injectsFaults = true, maxRecords }: DesignRunOptions,
  ) {
    this.#stores = new StoreConnections(plan, extra);
    this.#spend = runBudget(maxRecords);
    this.#injectsFaults = injectsFaults;
    this.#plan = plan;
    this.#activity = new Activity(plan.sessionMs);
    this.#activity.expect(scenario.script.at(-1)!.atMs);
    this.#run = new OpenRun(this, seedOf([...plan.disturbances, ...extra]), scenario);
  }

  get length(): number {
    return this.#records.length;
  }

  push(record: TraceRecord): void {
    this.#records.push(record);
    this.#activity.note(record);
    this.#failure ??= failureIn(record, this.#spend(record));
    for (const requested of faultsRequestedIn(record)) this.inject(requested);
    const knockOn = this.#stores.note(record);
    if (knockOn) this.inject({ fault: { ...knockOn, nth: 1 }, fromMs: record.atMs, line: undefined });
    if (record.kind === 'lost') this.#resetFailedCall(record);
  }

  inject({ fault, fromMs, line }: RequestedFault): void {
    if (!this.#injectsFaults) return;
    this.#activity.expectFault(fault, fromMs);
    if (!('nth' in fault)) return this.#run.add(faultSchedule(this.#plan, fault, fromMs));
    const { kind, who: from, other: to, nth } = fault;
    const delayMs = 'forMs' in fault ? fault.forMs : undefined;
    const hit = this.#run.addMessageFault({ from, to, fromMs, nth, delayMs, isCopy: kind === 'duplicate' });
    this.#messageFaults.push({ fault, fromMs, line, hit });
  }

  #resetFailedCall({ cause, atMs }: LostRecord): void {
    if (this.#messageFaults.some(({ fault, hit }) => fault.kind === 'fail' && hit() === cause))
      this.#run.add(resetSchedule(this.#records[cause!] as SendRecord, atMs));
  }

  /** @returns the lines whose message faults have hit nothing. */
  #unusedFaults(): number[] {
    const used = new Set(this.#messageFaults.filter(({ hit }) => hit() !== undefined).map(({ line }) => line));
    return [...new Set(this.#messageFaults.flatMap(({ line }) => line ?? []))].filter((line) => !used.has(line));
  }

  runFor(lengthMs: number | undefined): UnjudgedDesignRun {
    const records = this.#records;
    if (lengthMs === undefined) this.#settle(Infinity);
    else this.#advance(roundToMicros(preludeMs + lengthMs), Infinity);
    const failure = this.#failure;
    const isTimed = lengthMs !== undefined && !failure;
    const lastSeq = isTimed ? records.length - 1 : this.#activity.lastSeq;
    const unusedFaults = this.#unusedFaults();
    const knockOnFaults = [...this.#stores.knockOnFaults];
    // Looks beyond the end, to see whether anything was left to happen.
    if (isTimed) this.#settle(lastSeq);
    const isCutShort = isTimed && (this.#activity.lastSeq > lastSeq || this.#failure !== undefined);
    records.length = lastSeq + 1;
    const endMs = isTimed ? lengthMs : Math.max(0, roundToMicros(records[lastSeq]!.atMs - preludeMs));
    return { records, endMs, unusedFaults, knockOnFaults, hasSetLength: lengthMs !== undefined, isCutShort, failure };
  }

  /** Goes on until the run is over, or has any activity after the record `lastSeq`. */
  #settle(lastSeq: number): void {
    let nowMs = this.#run.nowMs;
    for (;;) {
      const horizonMs = this.#activity.horizonMs(nowMs);
      if (horizonMs <= nowMs || !this.#advance(horizonMs, lastSeq)) return;
      nowMs = horizonMs;
    }
  }

  /** @returns whether it got there with something left to happen. */
  #advance(untilMs: number, lastSeq: number): boolean {
    while (!this.#failure && this.#activity.lastSeq <= lastSeq) {
      const why = this.#run.step(untilMs);
      if (why) return why === 'time';
    }
    return false;
  }
}
