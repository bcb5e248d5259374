/** The crowd in front of a doorway: a seat for each member, above a tally of them all. */
import type { Box } from '../../../core/pictures/shapes/shape.ts';
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import { divide, stack } from '../../../core/pictures/stage/paint/divide.ts';
import { gridOf } from '../../../core/pictures/stage/paint/dot-grids.ts';
import { drawCaption } from '../../../core/pictures/stage/paint/draw-caption.ts';
import { drawHeading, drawPlate } from '../../../core/pictures/stage/paint/draw-card.ts';
import { seatsIn } from '../../../core/pictures/stage/paint/draw-crowd.ts';
import { shareLeft, tryAt } from '../../../core/pictures/stage/paint/parts/tries.ts';
import { roomsOf } from '../../../core/pictures/stage/paint/rooms.ts';
import { centreOf, frameOf, inset, type Scene } from '../../../core/pictures/stage/paint/scene.ts';
import type { CrowdBox } from '../../../core/pictures/stage/stage.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import type { StageDoorway, VisitPhase } from './data.ts';
import { phasesAt, type TallyEntry, tallyOf } from './words.ts';

export const tallyHeight = { columns: 62, rows: 44 };

export function drawVisitors(scene: Scene, doorway: StageDoorway, crowd: CrowdBox): void {
  const { body, foot } = roomsOf(scene, crowd);
  const phases = phasesAt(doorway, scene.now);
  const height = scene.plan.isTight ? tallyHeight.rows : tallyHeight.columns;
  const seating = inset({ ...body, height: body.height + foot.height - height - 6 }, 4, 0);
  drawPlate(scene, crowd, frameOf(scene, crowd.id), true);
  drawHeading(scene, crowd);
  for (const { members, room } of drawGroups(scene, doorway, seating)) {
    const { radius, spot } = seatingOf(room, members.length);
    for (const [place, member] of members.entries()) {
      const seat = spot(place);
      const phase = phases[member]!;
      scene.seats.set(crowd.members[member]!, seat);
      drawSeat(scene, phase, seat, radius);
      const sleep = phase === 'retrying' ? tryAt(crowd.tries?.[member] ?? [], scene.now) : undefined;
      if (sleep?.phase === 'sleeping') scene.pen.arc('fill waits', seat, radius, shareLeft(sleep, scene.now), true);
    }
  }
  // On a phone, the seats have to say who is still waiting.
  const tally = tallyOf(doorway, scene.now).filter(
    ({ count, tone }) => !scene.plan.isTight || tone === 'holds' || (count > 0 && (tone === 'harm' || tone === 'ink')),
  );
  drawTally(scene, tally, { ...body, y: seating.y + seating.height + 2, height });
}

/** A round huddle would leave most of a tall room empty. */
function seatingOf(room: Box, count: number): { radius: number; spot: (place: number) => Point } {
  return room.height > 1.3 * room.width ? gridOf(room, count, 13) : seatsIn(room, count);
}

/** Members whose timers have the same period sit together. @returns the room that each group's label leaves it. */
function drawGroups(scene: Scene, { visitors }: StageDoorway, seating: Box): { members: number[]; room: Box }[] {
  const periodsMs = [...new Set(visitors.map(({ periodMs }) => periodMs))];
  const columns = periodsMs.length > 1 ? [1, 1] : [1];
  const rows = Array<number>(Math.ceil(periodsMs.length / columns.length)).fill(1);
  const rooms = stack(seating, rows, 2).flatMap((row) => divide(row, columns, 10));
  return periodsMs.map((periodMs, group) => {
    const members = [...visitors.keys()].filter((member) => visitors[member]!.periodMs === periodMs);
    if (periodMs === undefined) return { members, room: rooms[group]! };
    const period = formatDuration(periodMs);
    return { members, room: drawCaption(scene, rooms[group]!, [`every ${period}`, period]) };
  });
}

const seatLooks = {
  idle: 'hollow',
  'in-line': 'ground waits',
  retrying: 'ground waits',
  calling: 'ground calls',
  served: 'fill holds',
  answered: 'ground holds',
};

function drawSeat({ pen }: Scene, phase: VisitPhase, seat: Point, radius: number): void {
  if (phase === 'failed') pen.diamond('fill harm', seat, radius * 0.85);
  else if (phase === 'dead') pen.mark({ letter: '×', place: 0 }, seat, Math.max(7.5, radius * 1.15));
  else pen.dot(seatLooks[phase], seat, radius);
  if (phase === 'answered') pen.tick(radius < 7 ? 'line round thinly holds' : 'line round holds', seat, radius * 0.45);
}

export function drawTally({ pen, plan }: Scene, tally: readonly TallyEntry[], room: Box): void {
  const weights = tally.map(() => 1);
  const cells = (plan.isTight ? stack : divide)(room, weights, 0);
  for (const [index, { count, label, tone }] of tally.entries()) {
    const [x, y] = centreOf(cells[index]!);
    const look = count > 0 ? `strong ${tone}` : 'strong';
    if (plan.isTight) {
      pen.text(look, [x - 16, y], String(count), Math.min(20, Math.floor(room.height / tally.length)), 'end');
      pen.text(count > 0 ? tone : '', [x - 11, y + 1], label, 13, 'start');
    } else {
      pen.text(look, [x, y - 10], String(count), 26);
      pen.text('', [x, y + 14], label);
    }
  }
}
