/** What a real run takes from the simulation that comes before it. */

import {
  narrator,
  zookeeperId,
  type DesignPlan,
  type ImmediateFault,
} from '../../../machines/program/design-protocol.ts';
import { ProgramError } from '../../sandbox/program-error.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import { faultsRequestedIn, type RequestedFault } from '../design-scenario.ts';
import type { DesignRun } from '../design.ts';
import { RunMonitor } from './run-monitor.ts';
import { storyEventsIn } from './story.ts';

/** Plain data. */
export interface RealPlan {
  plan: DesignPlan;
  expectedMs: number;
  anchors: FaultAnchor[];
}

/**
 * A timed fault that closely follows a step is aimed at that step: `at('20ms', …)` means “once it has the lock”. Real requests take
 * longer, so such a fault waits until its participant has had this many story events.
 */
interface FaultAnchor {
  line: number | undefined;
  atMs: number;
  who: string;
  events: number;
}

export const anchorReachMs = 250;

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

const partiesOf = (fault: ImmediateFault): string[] => ('other' in fault ? [fault.who, fault.other] : [fault.who]);

function anchorsOf({ plan, records }: DesignRun): FaultAnchor[] {
  const progress = new Map<string, { events: number; atMs: number }>();
  return records.flatMap((record) => {
    for (const { who, atMs } of storyEventsIn(plan, record))
      progress.set(who, { events: (progress.get(who)?.events ?? 0) + 1, atMs });
    if (participantOf(record.actor) !== narrator) return [];
    return faultsRequestedIn(record).flatMap(({ fault, line, fromMs }) =>
      partiesOf(fault).flatMap((who) => {
        const latest = progress.get(who);
        return latest && fromMs - latest.atMs < anchorReachMs ? { line, atMs: fromMs, who, events: latest.events } : [];
      }),
    );
  });
}
