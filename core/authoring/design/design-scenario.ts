/** What a design asks of its driver, whether that is the simulator or a real run. */

import type { Actors } from '../../kernel/actor.ts';
import {
  codeAddress,
  latencyMs,
  narrator,
  preludeMs,
  type DesignPlan,
  type Disturbance,
  type ImmediateFault,
} from '../../machines/program/design-protocol.ts';
import { roundToMicros, type Fault } from '../../simulator/scenario/faults.ts';
import { startCue, usualTickMs, type Scenario, type Schedule } from '../../simulator/scenario/scenario.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { SendRecord, TraceRecord } from '../../trace/record.ts';
import { codeEffects, isCode } from './code-effects.ts';
import type { DesignRun } from './design.ts';
import { mistakeOf } from './mistake-of.ts';

export interface RequestedFault {
  fault: ImmediateFault;
  fromMs: number;
  /** Undefined for one that the search has added. */
  line: number | undefined;
}

export function scenarioOf(
  { starts, sessionMs }: DesignPlan,
  actors: Actors,
  disturbances: readonly Disturbance[],
): Scenario {
  const moved = new Map(disturbances.flatMap((each) => (each.kind === 'start' ? [[each.start, each.atMs]] : [])));
  const cues = starts.map(({ who, atMs }, start) => ({
    atMs: preludeMs + (moved.get(start) ?? atMs),
    to: codeAddress(who),
    event: { type: 'cue', start },
  }));
  // A fault or a heading comes before the participants that start at the same instant.
  const rank = ({ to }: { to: string }): number => Number(to !== codeAddress(narrator));
  return {
    actors,
    ensemble:
      sessionMs === undefined
        ? { servers: 0 }
        : { tickTimeMs: Math.min(usualTickMs, Math.floor(sessionMs / 2)), timeoutsMs: [sessionMs, sessionMs] },
    script: [
      ...Object.keys(actors).map((to) => startCue(0, to)),
      { atMs: preludeMs, to: codeAddress(narrator), event: { type: 'open' } },
      ...cues.sort((a, b) => a.atMs - b.atMs || rank(a) - rank(b)),
    ],
    faults: [],
    network: { latencyMs: [latencyMs, latencyMs], loss: 0 },
    endMs: Infinity,
    isWorkTimer: true,
  };
}

/** @returns the length that `runUntil` sets, if any. */
export function lengthOf(disturbances: readonly Disturbance[]): number | undefined {
  const lengthsMs = disturbances.flatMap((each) => (each.kind === 'runUntil' ? each.atMs : []));
  return lengthsMs.length > 0 ? Math.max(...lengthsMs) : undefined;
}

export function declaredFaults(disturbances: readonly (Disturbance & { line?: number })[]): RequestedFault[] {
  return disturbances.flatMap((fault) => {
    if (fault.kind === 'runUntil' || fault.kind === 'start' || fault.kind === 'seed') return [];
    return { fault, fromMs: preludeMs + ('atMs' in fault ? fault.atMs : 0), line: fault.line };
  });
}

export function faultsRequestedIn(record: TraceRecord): RequestedFault[] {
  const effects = codeEffects(record);
  const requested: RequestedFault[] = [];
  for (const [index, effect] of effects.entries()) {
    if (effect.type !== 'marked' || effect.mark.is !== 'fault') continue;
    const fault = { ...effect.mark.fault };
    // What this step sent before it reached the fault isn't "the next message".
    if ('nth' in fault && codeAddress(fault.who) === record.actor)
      fault.nth += effects
        .slice(0, index)
        .filter((each) => each.type === 'post' && each.to === codeAddress(fault.other)).length;
    requested.push({ fault, fromMs: record.atMs, line: effect.line });
  }
  return requested;
}

export function faultSchedule(
  { sessionMs }: DesignPlan,
  fault: Exclude<ImmediateFault, { nth: number }>,
  fromMs: number,
): Schedule {
  if (fault.kind === 'skew') {
    const event = { type: 'skewed', byMs: fault.byMs };
    return {
      script: [{ atMs: roundToMicros(fromMs), to: codeAddress(fault.who), event, isForHost: true }],
      faults: [],
    };
  }
  const { who, forMs, label } = fault;
  const common = { fromMs: roundToMicros(fromMs), forMs, label };
  // The real client runs on Node, which fires its overdue timers before it reads its sockets.
  const first = sessionMs === undefined ? 'news' : 'timers';
  const injected: Fault =
    fault.kind === 'partition'
      ? { type: 'partition', between: [who, fault.other], ...common }
      : { type: fault.kind, process: who, ...common, ...(fault.kind === 'pause' && { first }) };
  return {
    script: [],
    faults: [injected],
    heals: forMs === undefined ? [] : [{ atMs: fromMs + forMs, fault: injected }],
  };
}

/** Tells the caller that a message of its call was lost at `lostMs`. A ZooKeeper client finds that out by itself. */
export function resetSchedule({ actor, to, message }: SendRecord, lostMs: number): Schedule {
  const event = { type: 'refused', call: message['call'], isReset: true };
  const cue = { atMs: roundToMicros(lostMs + latencyMs), to: message.type === 'invoke' ? actor : to, event };
  return { script: isCode(to) ? [cue] : [], faults: [] };
}

/** @param excess what the run's budget says of this record. @returns why the run has to stop here, if it does. */
export function failureIn(
  record: TraceRecord,
  excess: DesignRun['error'],
): Pick<DesignRun, 'ending' | 'error'> | undefined {
  if (excess) return { ending: 'endless', error: excess };
  const threw = codeEffects(record).find((effect) => effect.type === 'threw');
  return threw && { ending: 'mistake', error: { ...mistakeOf(threw), who: participantOf(record.actor) } };
}
