/**
 * The stage of the gateway game, in which the player runs a shop that passes its customers' orders on to a language model. It shows one
 * instant: the rate of orders, the shop's line, the model's slots, and the calls between them.
 */
import type { Box } from '../../../core/pictures/shapes/shape.ts';
import { planStage, type StagePlan, type StageSize } from '../../../core/pictures/stage/paint/plan.ts';
import type { FlightKind, PanelBox, Stage, StageFlight, Status } from '../../../core/pictures/stage/stage.ts';
import type { Track } from '../../../core/pictures/stage/track.ts';
import { numberOf } from '../../../core/trace/fields.ts';
import { modelSlots } from './load.ts';
import { type GameSettings, incidents, openingGapMs } from './rules.ts';
import type { Order, Tally } from './tally.ts';

/** Calls take no time in the game, so a dot sets out when its call happens, and travels for this much of the day. */
const flightMs = 1500;
const replies: Record<Order['fate'], FlightKind> = { served: 'answer', 'turned away': 'refusal', lost: 'error' };

/** The places of the two wires in the stage's `wires`. */
const [customerWire, modelWire] = [0, 1];

/** @returns a track that has this value from the start of the day. */
const always = <T>(value: T): Track<T> => [[0, 0, value]];

/**
 * @returns the latest value that the day's incidents have given to a setting. It is read from their script, because the run pauses a
 * millisecond before an incident while the player reads about it, and the stage should already show the incident.
 */
function scripted(field: 'servers' | 'gapMs', nowMs: number): number | undefined {
  const cues = incidents.flatMap((incident) => incident.cues);
  const [, , latest] = cues.findLast(([atSecond, , event]) => field in event && 1000 * atSecond <= nowMs) ?? [];
  return numberOf(latest, field);
}

function healthAt(nowMs: number): Status {
  const { model } = incidents.find(({ from, to }) => 1000 * from <= nowMs && nowMs < 1000 * to) ?? {};
  if (!model) return { text: 'healthy', tone: 'holds' };
  return { text: model.says, short: model.label, tone: model.tone, isAiling: model.tone !== 'holds' };
}

function flightsAt({ orders, load }: Tally, nowMs: number): StageFlight[] {
  const flights: StageFlight[] = [];
  function send(atMs: number, wire: number, kind: FlightKind): void {
    if (atMs > nowMs || atMs <= nowMs - flightMs) return;
    flights.push({
      from: { atMs, seq: 0 },
      forMs: flightMs,
      wire,
      isReply: kind !== 'call',
      kind,
      label: '',
      caller: '',
    });
  }
  for (const { cameMs, endedMs, fate } of orders) {
    send(cameMs, customerWire, 'call');
    send(endedMs, customerWire, replies[fate]);
  }
  for (const { from, to, abandoned } of load.jobs) {
    send(from.atMs, modelWire, 'call');
    send(to?.atMs ?? Infinity, modelWire, abandoned ? 'late' : 'answer');
  }
  return flights;
}

export function shopStage(tally: Tally, { atOnce }: GameSettings, nowMs: number): Stage {
  const { line, backlog, jobs } = tally.load;
  const rate = Math.round(1000 / (scripted('gapMs', nowMs) ?? openingGapMs));
  const slots = scripted('servers', nowMs) ?? modelSlots;
  const panel = { kind: 'panel', members: [], condition: [] } satisfies Partial<PanelBox>;
  const boxes: PanelBox[] = [
    {
      ...panel,
      id: 'people',
      name: 'Orders',
      tier: 'resource',
      status: [],
      parts: [{ is: 'count', label: 'a second', tone: 'calls', count: always(rate) }],
    },
    {
      ...panel,
      id: 'shop',
      name: 'Your shop',
      tier: 'client',
      status: always({ text: `sends ${atOnce} at once`, short: `${atOnce} at once`, tone: 'done' }),
      parts: [{ is: 'queue', label: 'in line', length: line, places: 200 }],
    },
    {
      ...panel,
      id: 'model',
      name: 'Model',
      tier: 'service',
      status: always(healthAt(nowMs)),
      parts: [{ is: 'slots', count: slots, jobs, queue: { length: backlog, places: 40 } }],
    },
  ];
  const wires: Stage['wires'] = [
    { between: ['people', 'shop'], state: [] },
    { between: ['shop', 'model'], state: [] },
  ];
  return { boxes, wires, flights: flightsAt(tally, nowMs), steps: [] };
}

/** Where each box begins and ends, as shares of the stage's width. */
const wideColumns = { people: { from: 0, to: 0.12 }, shop: { from: 0.22, to: 0.53 }, model: { from: 0.63, to: 1 } };
const narrowColumns = { people: { from: 0, to: 0.18 }, shop: { from: 0.25, to: 0.54 }, model: { from: 0.61, to: 1 } };

/** The usual layout would make the customers' box, which shows only one number, as wide as the shop's. */
export function planShop(stage: Stage, size: StageSize): StagePlan {
  const plan = planStage(stage, size);
  const frames = Object.entries(plan.isTight ? narrowColumns : wideColumns).map(([id, { from, to }]): [string, Box] => [
    id,
    { x: from * size.width, y: 0, width: (to - from) * size.width, height: size.height },
  ]);
  return { ...plan, frames: new Map(frames), dotRadius: plan.isTight ? 2.4 : 3.8 };
}
