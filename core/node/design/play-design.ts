/** Runs one case of a design on the wall clock. Its sessions are real, and its code stays in the sandbox's thread. */
import { designActors } from '../../authoring/design/actors.ts';
import { scenarioOf } from '../../authoring/design/design-scenario.ts';
import { withOneServer } from '../../authoring/design/real/design-trace.ts';
import { FaultScheduler } from '../../authoring/design/real/fault-scheduler.ts';
import type { RealPlan } from '../../authoring/design/real/real-plan.ts';
import { RunMonitor } from '../../authoring/design/real/run-monitor.ts';
import { preludeMs, zookeeperId } from '../../machines/program/design-protocol.ts';
import { cutOff } from '../../simulator/scenario/faults.ts';
import type { Trace } from '../../trace/record.ts';
import { runLive, type LiveRun } from '../live/run-live.ts';
import { turnsInThread } from './run-in-thread.ts';

const pollMs = 100;

/** @throws {ProgramError} if the code exceeds a limit of the sandbox, or asks for a fault that can't be made. */
export function playDesign(real: RealPlan, caseIndex: number, run: Omit<LiveRun, 'scenario'>): Promise<Trace> {
  const { plan } = real;
  const monitor = new RunMonitor(plan);
  const scheduler = new FaultScheduler(real, monitor);
  const scenario = scenarioOf(plan, designActors(plan, caseIndex, turnsInThread()), plan.disturbances);
  return runLive({
    ...run,
    scenario: { ...scenario, runsToEnd: true, endMs: preludeMs + (monitor.lengthMs ?? Infinity) },
    modelledServers: 1,
    possibleFaults: plan.columns.flatMap(({ id }) => (id === zookeeperId ? [] : cutOff(id, 1, 0, 0))),
    delayMsOf: (sent) => monitor.delayMsOf(sent),
    copyDelaysMsOf: (sent) => monitor.copyDelaysMsOf(sent),
    onRecord(record) {
      run.onRecord?.(record);
      monitor.note(withOneServer(record));
      scheduler.note(record);
    },
    steer: ({ now, add, finish, stepAt }) => {
      // The time of a poll, unlike the clock, never passes a timer that is overdue.
      const pollAt = (atMs: number): void =>
        stepAt(atMs, () => {
          if (monitor.lengthMs === undefined && monitor.isSettled(atMs)) finish('time');
          else pollAt(now() + pollMs);
        });
      pollAt(preludeMs);
      return () => (monitor.failure ? finish('time') : scheduler.takeReady(now()).forEach(add));
    },
  });
}
