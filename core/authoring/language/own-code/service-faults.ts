/** What a scenario's faults mean for connections to its service. A bank's are faults of its process, and another service's are events. */
import type { Interval } from '../../../analysis/facts/steps.ts';
import type { Cue, Scenario } from '../../../simulator/scenario/scenario.ts';

/** When the service is killed. */
export function downtimesOf(scenario: Scenario): Interval[] {
  return intervalsOf(scenario, 'broke', ['kill']);
}

/** When its connections stay open, but carry nothing. */
export function silencesOf(scenario: Scenario): Interval[] {
  return intervalsOf(scenario, 'hung', ['pause', 'partition']);
}

export function intervalAt(intervals: readonly Interval[], atMs: number): Interval | undefined {
  return intervals.find(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs);
}

function intervalsOf({ script, faults }: Scenario, eventType: string, faultTypes: readonly string[]): Interval[] {
  const changes = cuesOf(script, ['broke', 'hung', 'recovered']);
  return [
    ...changes.flatMap(({ atMs, event }, at) =>
      event.type === eventType ? { fromMs: atMs, toMs: changes[at + 1]?.atMs ?? Infinity } : [],
    ),
    ...faults.flatMap(({ type, fromMs, toMs = Infinity }) => (faultTypes.includes(type) ? { fromMs, toMs } : [])),
  ];
}

const microsecondMs = 0.001;

/** A process restarts with its defaults, so these tell it again how slow it is and how often it fails. */
export function restartCues({ script, faults }: Scenario): Cue[] {
  return faults.flatMap(({ type, toMs }) => {
    if (type !== 'kill' || toMs === undefined) return [];
    const earlier = cuesOf(script, ['slow', 'fails']).filter(({ atMs }) => atMs <= toMs);
    const latest = new Map(earlier.map((cue) => [cue.event.type, cue]));
    return [...latest.values()].map((cue) => ({ ...cue, atMs: toMs + microsecondMs }));
  });
}

function cuesOf(script: readonly Cue[], eventTypes: readonly string[]): Cue[] {
  return script.filter(({ event }) => eventTypes.includes(event.type)).sort((a, b) => a.atMs - b.atMs);
}
