/** What a real run takes from the simulation that comes before it. */

import { zookeeperId, type DesignPlan } from '../../../machines/program/design-protocol.ts';
import { ProgramError } from '../../sandbox/program-error.ts';
import type { RequestedFault } from '../design-scenario.ts';
import type { DesignRun } from '../design.ts';
import { anchorsOf, type FaultAnchor } from './fault-anchors.ts';
import { RunMonitor } from './run-monitor.ts';

/** Plain data. */
export interface RealPlan {
  plan: DesignPlan;
  expectedMs: number;
  anchors: FaultAnchor[];
}

/** @throws {ProgramError} for a fault that a real run can't make. */
export function realPlanOf(simulated: DesignRun): RealPlan {
  const monitor = new RunMonitor(simulated.plan, simulated.records);
  monitor.faults.forEach(assertPossible);
  return { plan: simulated.plan, expectedMs: monitor.wallTimeMs(), anchors: anchorsOf(simulated) };
}

/** @throws {ProgramError} */
export function assertPossible({ fault, line }: RequestedFault): void {
  if ('other' in fault || fault.who !== zookeeperId) return;
  throw new ProgramError(
    `A real run can’t ${fault.kind} your ZooKeeper. Cut its clients off with fault.partition, or leave out --on.`,
    'code',
    line,
  );
}
