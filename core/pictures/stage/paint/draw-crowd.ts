import { memoizeRecent } from '../../../collections/memoize-recent.ts';
import type { Box } from '../../shapes/shape.ts';
import type { Point } from '../../shapes/canvas.ts';
import { countRetrying } from './call-words.ts';
import { drawHeading, drawPlate } from './draw-card.ts';
import { drawHerd, drawHerdTally, goldenAngle, seatsOfHerd } from './zookeeper/draw-herd.ts';
import { shareLeft, tryAt } from './parts/tries.ts';
import { drawCaption } from './draw-caption.ts';
import { winding } from './dot-grids.ts';
import { polar } from './pen.ts';
import { roomsOf } from './rooms.ts';
import { boxesOfKind, frameOf, clamp, middleOf, type Scene } from './scene.ts';
import type { CrowdBox } from '../stage.ts';
import { valueAt } from '../track.ts';

/** An outcome stands out for this long. */
const freshMs = 1500;

/** Each member keeps its seat, and shows there whether it calls, sleeps or has its answer. */
export function drawCrowd(scene: Scene, crowd: CrowdBox): void {
  const { body, foot } = roomsOf(scene, crowd);
  drawPlate(scene, crowd, frameOf(scene, crowd.id), true);
  drawHeading(scene, crowd);
  const herd = boxesOfKind(scene.stage, 'zookeeper')[0]?.pool?.herd;
  const count = crowd.members.length;
  const { radius, seats } = herd ? seatsOfHerd(herd, body) : seatingOf({ room: body, count });
  for (const [index, member] of crowd.members.entries()) scene.seats.set(member, seats[index]!);
  if (herd) {
    drawHerd(scene, crowd, herd, seats, radius);
    if (foot.height > 0) drawHerdTally(scene, herd, foot);
    return;
  }
  for (const [index, seat] of seats.entries()) drawMember(scene, crowd, index, seat, radius);
  if (foot.height > 0) drawCaption(scene, foot, tallyOf(scene, crowd), 'strong ink', true);
}

/** The longest wording comes first. */
function tallyOf({ now, stage }: Scene, { tries = [], fates = [] }: CrowdBox): string[] {
  const ended = fates.map((fate) => valueAt(fate, now));
  const isPool = stage.boxes.some((box) => box.kind === 'zookeeper' && box.pool);
  const counts = [
    ...['answered', 'gave up', 'died'].map((word) => ({ word, count: ended.filter((fate) => fate === word).length })),
    { word: isPool ? 'asleep' : 'retrying', count: countRetrying(tries, now) },
  ];
  const words = counts.filter(({ count }) => count > 0).map(({ count, word }) => `${count} ${word}`);
  return [words.join(', '), words.at(-1) ?? ''];
}

/** Enough for the crowds that a page shows at once. */
const keptSeatings = 4;

const seatingOf = memoizeRecent(keptSeatings, ({ room, count }: { room: Box; count: number }) => {
  const { radius, spot } = seatsIn(room, count, clamp(room.height / (room.width + 8), 1, 2));
  return { radius, seats: Array.from({ length: count }, (_, index) => spot(index)) };
});

/** Like the seeds of a sunflower, or in rows where the room is low. @param stretch how many times as tall as wide it is. */
export function seatsIn(room: Box, count: number, stretch = 1): { radius: number; spot: (index: number) => Point } {
  if (room.width > 2 * room.height || count < 12) {
    const { pitch, spot } = winding(room, count, 40);
    return { radius: pitch * 0.38, spot: (index) => spot(count - 1 - index) };
  }
  const reach = Math.min(room.width + 8, room.height) / 2;
  const radius = (reach * 0.64) / Math.sqrt(count / Math.sqrt(stretch));
  const spot = (index: number): Point => {
    const [x, y] = polar([0, 0], (reach - radius) * Math.sqrt((index + 0.5) / count), index * goldenAngle);
    return [middleOf(room) + x, room.y + room.height / 2 + y * stretch];
  };
  return { radius, spot };
}

function drawMember({ pen, now }: Scene, crowd: CrowdBox, index: number, seat: Point, radius: number): void {
  const current = tryAt(crowd.tries?.[index] ?? [], now);
  const fate = valueAt(crowd.fates?.[index] ?? [], now);
  if (fate === 'gave up') return pen.diamond('fill harm', seat, radius * 0.85);
  if (fate === 'died') return pen.mark({ letter: '×', place: 0 }, seat, Math.max(7.5, radius * 1.15));
  const { phase, ageMs } = fate ? { phase: fate, ageMs: 0 } : current;
  const place = valueAt(crowd.places[index] ?? [], now);
  const tone = phase === 'calling' ? 'calls' : phase === 'idle' ? (place?.tone ?? 'done') : 'done';
  if (phase === 'sleeping') {
    pen.dot('ground waits', seat, radius);
    pen.arc('fill waits', seat, radius, shareLeft(current, now), true);
  } else if (tone !== 'done') pen.dot(`${tone === 'holds' ? 'fill' : 'ground'} ${tone}`, seat, radius);
  else if (phase === 'answered') {
    pen.dot(ageMs < freshMs ? 'ground holds' : 'band holds', seat, radius);
    pen.tick(`line round holds ${ageMs < freshMs ? '' : 'thinly'}`, seat, radius * 0.45);
    if (!fate) pen.ripple('holds', seat, radius, ageMs);
  } else if (phase !== 'idle' && ageMs < 2 * freshMs) pen.diamond('fill harm', seat, radius * 0.7);
  else pen.dot('trough', seat, radius * 0.8);
}
