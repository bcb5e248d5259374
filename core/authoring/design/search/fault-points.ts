/** Where a fault can begin in a design's run, and the disturbance that makes it. */

import { momentsIn, type InjectionPoint } from '../../../analysis/search/moments.ts';
import type { RaceFault, RacePoint } from '../../../analysis/search/races/variation.ts';
import { range } from '../../../collections/range.ts';
import {
  narrator,
  preludeMs,
  zookeeperId,
  type DesignPlan,
  type Disturbance,
} from '../../../machines/program/design-protocol.ts';
import { roundToMicros } from '../../../simulator/scenario/faults.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { TraceRecord } from '../../../trace/record.ts';
import { drawsRandom } from '../random-numbers.ts';
import { skewPoints } from './clock-faults.ts';
import { numberedMessages, parseMessage } from './messages.ts';
import { covers, type SearchScope } from './scope.ts';

/** Enough to meet a chance of one in twenty, nineteen times out of twenty. */
const seedsTried = 60;

export function faultPoints(plan: DesignPlan, records: readonly TraceRecord[], scope: SearchScope): RacePoint[] {
  const usual = usualPoints(plan, records);
  const points = [
    ...usual,
    ...callPoints(usual, records, scope),
    ...usual.flatMap((point): RacePoint[] =>
      point.kind === 'kill' && point.targets[0] !== zookeeperId ? [{ ...point, kind: 'halt' }] : [],
    ),
    ...(scope.start && !scope.start.who && scope.start.maxMs === undefined ? [] : beforeStarts(usual, records)),
    ...(scope.skew ? skewPoints(usual, records) : []),
    ...(records.some(drawsRandom) ? seedPoints : []),
  ];
  return points.filter((point) => covers(scope, point));
}

function usualPoints({ columns }: DesignPlan, records: readonly TraceRecord[]): RacePoint[] {
  const participants = columns.map(({ id }) => id);
  const limits = { maxMoments: Infinity, exemptActors: [narrator], participants, naming: numberedMessages };
  const instants = new Set(records.map(({ atMs }) => atMs));
  // A design can't choose a wake order. A partition does all that a fault at a heartbeat can.
  const isUseful = ({ kind, first, isIdle }: InjectionPoint): boolean =>
    first !== 'timers' && (!isIdle || kind === 'partition');
  return momentsIn(records, limits, preludeMs)
    .filter(isUseful)
    .map(({ isIdle: _, ...point }) =>
      // A crash just after a step gets a time that is easier to read.
      instants.has(point.fromMs) ? point : { ...point, fromMs: roundToMicros(point.fromMs + 0.499) },
    );
}

/** A call that somebody awaits can fail, before or after its effect. Any request can be duplicated. */
function callPoints(usual: readonly RacePoint[], records: readonly TraceRecord[], scope: SearchScope): RacePoint[] {
  const nameOf = numberedMessages();
  const messages = new Map(records.flatMap((each) => (each.kind === 'send' ? [[nameOf(each), each.message]] : [])));
  const awaited = new Set(
    [...messages.values()].flatMap((each) => (each.type === 'invoke' && !each['isEvent'] ? [each['call']] : [])),
  );
  return usual.flatMap((point): RacePoint[] => {
    if (point.kind !== 'drop') return [];
    const message = messages.get(point.message!)!;
    if (point.targets.includes(zookeeperId)) return zookeeperCallPoints(point, message.type, scope);
    const isAwaited = awaited.has(message['call']);
    const canRepeat = message.type === 'invoke' && !(isAwaited && scope.duplicate?.isForEvents);
    return [
      ...(isAwaited ? [{ ...point, kind: 'fail' as const }] : []),
      ...(canRepeat ? [{ ...point, kind: 'duplicate' as const }] : []),
    ];
  });
}

/** The connection can break before ZooKeeper gets a request, or before its reply arrives. A lost message has the same effect. */
function zookeeperCallPoints(drop: RacePoint, messageType: string, scope: SearchScope): RacePoint[] {
  const isOfCall = messageType === 'request' || messageType === 'reply';
  return isOfCall && !covers(scope, drop) ? [{ ...drop, kind: 'fail' }] : [];
}

/** A start comes before a fault of the same instant. If starts can't move freely, an earlier fault has to hold them up. */
function beforeStarts(usual: readonly RacePoint[], records: readonly TraceRecord[]): RacePoint[] {
  const cues = records.filter(
    (each) => each.kind === 'step' && each.event.type === 'cue' && each.atMs >= preludeMs + 1,
  );
  const meetsStart = ({ targets, fromMs }: RacePoint): boolean =>
    cues.some(({ actor, atMs }) => atMs === fromMs && targets.includes(participantOf(actor)));
  return usual
    .filter((point) => (point.kind === 'pause' || point.kind === 'partition') && meetsStart(point))
    .map((point) => ({ ...point, fromMs: point.fromMs - 1 }));
}

const seedPoints = range(seedsTried).map((index): RacePoint => ({
  kind: 'seed',
  targets: [],
  fromMs: preludeMs,
  seed: index + 2,
}));

export function disturbanceOf(fault: RaceFault): Disturbance {
  const { kind, targets, message = '', lastsMs: forMs } = fault;
  const [who = '', other = ''] = targets;
  const atMs = roundToMicros(fault.fromMs - preludeMs);
  switch (kind) {
    case 'seed':
      return { kind, seed: fault.seed! };
    case 'drop':
    case 'fail':
      return { kind, ...parseMessage(message) };
    case 'delay':
    case 'duplicate':
      return { kind, ...parseMessage(message), forMs };
    case 'partition':
      return { kind, who, other, atMs, forMs };
    case 'pause':
    case 'kill':
      return { kind, who, atMs, forMs };
    case 'halt':
      return { kind: 'kill', who, atMs };
    case 'skew':
      return { kind, who, atMs, byMs: fault.isBackwards ? -forMs : forMs };
  }
}
