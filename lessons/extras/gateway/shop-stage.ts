/** The game's stage at one instant: customers, the shop's line and the model's slots, with the calls between them. */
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

const always = <T>(value: T): Track<T> => [[0, 0, value]];

/** The stage follows the day's script, because the run is a millisecond behind while the player reads about an incident. */
function scripted(field: 'servers' | 'gapMs', nowMs: number): number | undefined {
  const cues = incidents.flatMap((incident) => incident.cues);
  return numberOf(cues.findLast(([at, , event]) => field in event && 1000 * at <= nowMs)?.[2], field);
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
    send(cameMs, 0, 'call');
    send(endedMs, 0, replies[fate]);
  }
  for (const { from, to, abandoned } of load.jobs) {
    send(from.atMs, 1, 'call');
    send(to?.atMs ?? Infinity, 1, abandoned ? 'late' : 'answer');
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
      tier: 'below',
      status: [],
      parts: [{ is: 'count', label: 'a second', tone: 'calls', count: always(rate) }],
    },
    {
      ...panel,
      id: 'shop',
      name: 'Your shop',
      tier: 'code',
      status: always({ text: `sends ${atOnce} at once`, short: `${atOnce} at once`, tone: 'done' }),
      parts: [{ is: 'queue', label: 'in line', length: line, places: 200 }],
    },
    {
      ...panel,
      id: 'model',
      name: 'Model',
      tier: 'above',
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
const wideColumns = { people: [0, 0.12], shop: [0.22, 0.53], model: [0.63, 1] } as const;
const narrowColumns = { people: [0, 0.18], shop: [0.25, 0.54], model: [0.61, 1] } as const;

/** The usual plan would give the customers' one number as much room as the line. */
export function planShop(stage: Stage, size: StageSize): StagePlan {
  const plan = planStage(stage, size);
  const frames = Object.entries(plan.isTight ? narrowColumns : wideColumns).map(([id, [from, to]]): [string, Box] => [
    id,
    { x: from * size.width, y: 0, width: (to - from) * size.width, height: size.height },
  ]);
  return { ...plan, frames: new Map(frames), dotRadius: plan.isTight ? 2.4 : 3.8 };
}
