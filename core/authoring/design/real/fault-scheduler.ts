import type { Schedule } from '../../../simulator/scenario/scenario.ts';
import type { TraceRecord } from '../../../trace/record.ts';
import { faultSchedule, type RequestedFault, resetSchedule } from '../design-scenario.ts';
import { anchorsFor } from './fault-anchors.ts';
import { assertPossible, type RealPlan } from './real-plan.ts';
import type { RunMonitor } from './run-monitor.ts';
import { storyEventsIn } from './story.ts';

/** How long a fault waits for the step that it is aimed at. */
const anchorWaitMs = 2000;

/** Decides when the pauses, crashes, partitions and clock jumps of a real run begin, and when its failed calls throw. */
export class FaultScheduler {
  readonly #real: RealPlan;
  readonly #monitor: RunMonitor;
  readonly #taken = new Set<RequestedFault>();
  readonly #resets: Schedule[] = [];
  /** By participant, how many story events it has had. */
  readonly #progress = new Map<string, number>();

  constructor(real: RealPlan, monitor: RunMonitor) {
    this.#real = real;
    this.#monitor = monitor;
  }

  note(record: TraceRecord): void {
    for (const { who } of storyEventsIn(this.#real.plan, record))
      this.#progress.set(who, (this.#progress.get(who) ?? 0) + 1);
    if (record.kind !== 'lost') return;
    const failed = this.#monitor.faults.find(({ fault, hit }) => fault.kind === 'fail' && hit?.seq === record.cause);
    if (failed) this.#resets.push(resetSchedule(failed.hit!, record.atMs));
  }

  /** @throws {ProgramError} for a fault that can't be made, and that the simulation didn't reach. */
  takeReady(nowMs: number): Schedule[] {
    const ready = this.#monitor.faults.filter((each) => !this.#taken.has(each) && !this.#isEarly(each, nowMs));
    const schedules = ready.flatMap((each) => {
      assertPossible(each);
      this.#taken.add(each);
      const { fault } = each;
      if ('nth' in fault) return [];
      const fromMs = Math.max(nowMs, each.fromMs);
      this.#monitor.activity.expectFault(fault, fromMs);
      return faultSchedule(this.#real.plan, fault, fromMs);
    });
    return [...this.#resets.splice(0), ...schedules];
  }

  #isEarly(requested: RequestedFault, nowMs: number): boolean {
    if (nowMs >= requested.fromMs + anchorWaitMs) return false;
    return anchorsFor(this.#real.anchors, requested).some(({ who, events }) => (this.#progress.get(who) ?? 0) < events);
  }
}
