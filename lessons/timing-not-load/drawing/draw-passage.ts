/** The ways through and around a doorway, and the messages on them. */
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import { courseThrough, drawDot } from '../../../core/pictures/stage/paint/wires/draw-flights.ts';
import { drawStrand } from '../../../core/pictures/stage/paint/wires/draw-wires.ts';
import {
  arrowhead,
  baseline,
  centreOf,
  frameOf,
  middleOf,
  type Scene,
  writeFitting,
} from '../../../core/pictures/stage/paint/scene.ts';
import { screenMsOf } from '../../../core/pictures/stage/screen-clock.ts';
import type { StageFlight } from '../../../core/pictures/stage/stage.ts';
import { hasHappened } from '../../../core/pictures/stage/track.ts';
import { doorwayId, type StageDoorway } from './data.ts';
import { wallParts } from './layout.ts';
import { countIn, phasesAt } from './words.ts';

/** The points of a way, from the crowd's edge to the service's. @param offset from its middle, between -1 and 1. */
type Way = (offset: number) => Point[];

const strandOffsets = [-1, -0.75, -0.5, -0.25, 0, 0.25, 0.5, 0.75, 1];
/** Half the width of the bypass. */
const bypassReach = 6;
/** On screen. A call that set out any earlier would seem to jump the line. */
const fromLineMs = 160;

function waysOf(scene: Scene, doorway: StageDoorway): Record<'through' | 'bypass' | 'from-line', Way> {
  const { opening, sill, bypass } = wallParts(frameOf(scene, doorwayId), doorway);
  const crowd = frameOf(scene, doorway.crowd);
  const left = crowd.x + crowd.width;
  const right = frameOf(scene, doorway.service).x;
  const level = (offset: number): number => centreOf(opening)[1] + offset * opening.height * 0.36;
  const through: Way = (offset) => [
    [left, level(2.2 * offset)],
    [opening.x, level(offset)],
    [opening.x + opening.width, level(offset)],
    [right, level(0.7 * offset)],
  ];
  return {
    through,
    'from-line': (offset) => [[sill.x + 16, sill.y], [middleOf(sill), level(offset)], ...through(offset).slice(2)],
    bypass: (offset) => [
      [left, level(3) + offset * bypassReach],
      ...bypass.map(([x, y]): Point => [x, y + offset * bypassReach]),
      [right, level(2) + offset * bypassReach],
    ],
  };
}

export function drawWays(scene: Scene, doorway: StageDoorway): void {
  const ways = waysOf(scene, doorway);
  const draw = (look: string, points: readonly Point[]): void => {
    for (const [leg, to] of points.slice(1).entries()) drawStrand(scene, [points[leg]!, to], look);
  };
  for (const offset of strandOffsets) draw('hair', ways.through(offset));
  const firstRefusal = scene.stage.flights?.find(({ from }) => doorway.detours[from.seq] === 'bypass');
  if (!hasHappened(firstRefusal?.from, scene.now)) return;
  const wall = frameOf(scene, doorwayId);
  const tone = countIn(phasesAt(doorway, scene.now), 'retrying', 'failed') > 0 ? 'waits' : '';
  const points = ways.bypass(0);
  draw(tone ? `dashed ${tone}` : 'wire dotted', points);
  arrowhead(scene, tone ? `fill ${tone}` : 'tip', points[1]!, [middleOf(wall) + 4, points[1]![1]], 8);
  const foot = baseline(Math.min(points[1]![1] + 16, wall.y + wall.height - 8), 13);
  const lettering = { look: tone, size: 13, width: wall.width - 6 };
  const hasLimiter = doorway.limit.is === 'quota' || doorway.limit.is === 'pace';
  const words = hasLimiter ? ['retries skip the limiter', 'retries skip it'] : ['sleep, then retry'];
  writeFitting(scene, [...words, 'retries'], [middleOf(wall), foot, 'middle'], lettering);
}

export function drawPassingFlights(scene: Scene, doorway: StageDoorway): void {
  const { stage, now, pen, plan, seats } = scene;
  if (now.atMs >= stage.steps.at(-1)!.atMs) return;
  const ways = waysOf(scene, doorway);
  const crowd = frameOf(scene, doorway.crowd);
  const screenMs = screenMsOf(stage.clock!, now.atMs);
  pen.layer();
  for (const flight of stage.flights ?? []) {
    const { from, caller, isReply, kind } = flight;
    const way = doorway.detours[from.seq] ?? 'through';
    const part = progressOf(scene, flight, screenMs, way === 'from-line');
    if (!(part > 0 && part < 1)) continue;
    const seat = seats.get(caller)!;
    const points = ways[way]((seat[1] - centreOf(crowd)[1]) / (crowd.height * 0.3));
    const stops = way === 'from-line' ? points : [seat, ...points];
    drawDot(scene, kind, courseThrough(isReply ? stops.reverse() : stops), part, plan.dotRadius);
  }
}

/** @returns how far a message has come. It is under way between 0 and 1. */
function progressOf({ stage, now }: Scene, flight: StageFlight, screenMs: number, isFromLine: boolean): number {
  const { from, to, onScreenMs, kind } = flight;
  if (!onScreenMs) return (now.atMs - from.atMs) / ((to?.atMs ?? Infinity) - from.atMs);
  const [leavesMs, arrivesMs] = onScreenMs;
  if (screenMs < leavesMs) return 0;
  if (isFromLine && to) return 1 + (screenMs - screenMsOf(stage.clock!, to.atMs)) / fromLineMs;
  // However fast the run plays, an answer leaves only once its slot is free.
  const startMs = kind === 'answer' ? screenMsOf(stage.clock!, from.atMs) : leavesMs;
  return (screenMs - startMs) / (arrivesMs - leavesMs);
}
