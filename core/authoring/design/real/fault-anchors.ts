/**
 * A timed fault that closely follows a step is aimed at that step: `at('20ms', …)` means “once it has the lock”. Real requests take
 * longer, so in a real run such a fault waits for its step, and tests nothing if the step doesn't come.
 */

import { narrator, type ImmediateFault } from '../../../machines/program/design-protocol.ts';
import { isSameJson } from '../../../trace/ndjson.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { TraceRecord } from '../../../trace/record.ts';
import { faultsRequestedIn, type RequestedFault } from '../design-scenario.ts';
import type { DesignRun } from '../design.ts';
import { storyEventsIn, withoutNumbers, type StoryEvent } from './story.ts';

/** The step of the simulation that a fault is aimed at. */
export interface FaultAnchor {
  line: number | undefined;
  /** When the simulation asks for the fault. */
  atMs: number;
  who: string;
  /** The text of the step's story event. */
  step: string;
  /** How many story events the participant has had by then. */
  events: number;
  /** How many of those are of the same kind as the step. */
  alike: number;
}

/** How closely a fault has to follow a step to be aimed at it. */
const anchorReachMs = 250;

/** @returns whose steps a fault may wait for. A fault on a message waits for that message instead. */
function targetsOf(fault: ImmediateFault): string[] {
  if ('nth' in fault) return [];
  return 'other' in fault ? [fault.who, fault.other] : [fault.who];
}

/** The data in a step may differ in a real run, such as the order of a znode's children. */
const kindOf = (text: string): string => text.replace(/“.*”/s, '“”');

const countAlike = (story: readonly StoryEvent[], step: string): number =>
  story.filter(({ text }) => kindOf(text) === kindOf(step)).length;

export function anchorsOf({ plan, records }: DesignRun): FaultAnchor[] {
  const story: StoryEvent[] = [];
  return records.flatMap((record) => {
    story.push(...storyEventsIn(plan, record));
    if (participantOf(record.actor) !== narrator) return [];
    return faultsRequestedIn(record).flatMap(({ fault, line, fromMs }) =>
      targetsOf(fault).flatMap((who) => {
        const own = story.filter((event) => event.who === who);
        const latest = own.at(-1);
        if (!latest || fromMs - latest.atMs >= anchorReachMs) return [];
        return { line, atMs: fromMs, who, step: latest.text, events: own.length, alike: countAlike(own, latest.text) };
      }),
    );
  });
}

/** On a busy machine a real run asks for a fault late, by any amount, so each earlier anchor of the fault's line counts too. */
export function anchorsFor(anchors: readonly FaultAnchor[], { line, fromMs }: RequestedFault): FaultAnchor[] {
  return anchors.filter((anchor) => anchor.line === line && anchor.atMs < fromMs + anchorReachMs);
}

/** @param real the run that asked for these faults. @returns the steps that had not come when their faults began. */
export function missedAnchors(
  simulated: DesignRun,
  real: readonly TraceRecord[],
  faults: readonly RequestedFault[],
): FaultAnchor[] {
  const anchors = anchorsOf(simulated);
  const story = real.flatMap((record) =>
    storyEventsIn(simulated.plan, record).map((event) => ({ ...event, seq: record.seq })),
  );
  // Several faults of one kind may wait at once, and each has a beginning of its own.
  const taken = new Set<TraceRecord>();
  return faults.flatMap((requested) => {
    const { fault, fromMs } = requested;
    const beginning = real.find((record) => record.atMs >= fromMs && begins(record, fault) && !taken.has(record));
    if (beginning) taken.add(beginning);
    return targetsOf(fault).flatMap((who) => {
      const anchor = anchorsFor(anchors, requested).findLast((each) => each.who === who);
      const before = story.filter((event) => event.who === who && event.seq < (beginning?.seq ?? Infinity));
      return anchor && !isReached(anchor, before, fromMs) ? anchor : [];
    });
  });
}

/** @param story of the anchor's participant, until the fault begins. @param requestedMs when the fault began to wait. */
function isReached({ step, events, alike }: FaultAnchor, story: readonly StoryEvent[], requestedMs: number): boolean {
  if (story.length >= events && countAlike(story, step) >= alike) return true;
  // A loop makes fewer rounds in a real run, so it is enough that the participant was at the same step while the fault waited.
  const current = story.findLastIndex(({ atMs }) => atMs < requestedMs);
  return story.slice(Math.max(0, current)).some(({ text }) => withoutNumbers(text) === withoutNumbers(step));
}

function begins(record: TraceRecord, fault: ImmediateFault): boolean {
  const isOnTarget = participantOf(record.actor) === fault.who;
  if (fault.kind === 'skew') return isOnTarget && record.kind === 'step' && record.event.type === 'skewed';
  if (record.kind !== 'fault' || record.change !== 'begins' || record.fault.type !== fault.kind) return false;
  return 'other' in fault ? isSameJson(record.fault['between'], [fault.who, fault.other]) : isOnTarget;
}
