import { type Box, px, textWidth } from '../../../shapes/shape.ts';
import type { Point } from '../../../shapes/canvas.ts';
import { polar, seconds } from '../pen.ts';
import { baseline, centreOf, frameOf, type Scene, writeFitting } from '../scene.ts';
import type { PartOf } from '../../stage.ts';
import { type Instant, valueAt } from '../../track.ts';
import type { PartKind } from './kind.ts';

/** One turn of the hand, so that it points at 5 after five seconds. */
const turnMs = 12_000;

export const clockPart: PartKind<PartOf<'clock'>> = {
  draw: drawClock,
  describe: (part, now) => clockReadings(part, now).join(', '),
  room: () => ({ weight: 4, growth: 110 }),
};

/** @returns the lines beside the face: how wrong it is, and then the counters or else the time. */
function clockReadings({ offsetMs, counters }: PartOf<'clock'>, now: Instant): string[] {
  const counts = counters.map(({ label, value }) => `${label} ${valueAt(value, now) ?? ''}`);
  if (offsetMs === undefined) return counts;
  const error =
    offsetMs === 0 ? 'on time' : `${Math.round(Math.abs(offsetMs)) / 1000} s ${offsetMs < 0 ? 'slow' : 'fast'}`;
  const ms = now.atMs + offsetMs;
  return [error, ...(counts.length > 0 ? counts : [`${ms < 0 ? '−' : ''}${seconds(Math.abs(ms))}`])];
}

function drawClock(scene: Scene, part: PartOf<'clock'>, room: Box): void {
  const { offsetMs, counters, phoned } = part;
  const radius =
    offsetMs === undefined ? 0 : Math.min(room.height / 2 - 2, room.width / (room.width < 140 ? 5.6 : 4.6));
  const [, y] = centreOf(room);
  if (offsetMs !== undefined) drawFace(scene, [room.x + radius, y], radius, offsetMs);
  const readings = clockReadings(part, scene.now);
  const width = room.width - 2 * radius - 4;
  const x = room.x + room.width - width / 2;
  const pitch = Math.min(scene.plan.isTight ? 16 : 24, room.height / readings.length);
  for (const [row, text] of readings.entries()) {
    const isError = row === 0 && offsetMs !== undefined;
    const look = isError ? `strong ${offsetMs === 0 ? 'ink' : 'waits'}` : counters.length > 0 ? 'strong calls' : '';
    const size = [isError ? 20 : 16, 16].find((own) => own < pitch && textWidth(text, own) <= width) ?? 13;
    const level = baseline(y + (row - (readings.length - 1) / 2) * pitch, size);
    writeFitting(scene, [text], [x, level, 'middle'], { look, size, width });
  }
  if (phoned && scene.now.atMs >= phoned.atMs)
    for (const card of [phoned.by, phoned.to]) drawHandset(scene, frameOf(scene, card));
}

/** An amber wedge spans from the hand to the true time. */
function drawFace({ pen, now }: Scene, centre: Point, radius: number, offsetMs: number): void {
  const at = (share: number, ms: number) => polar(centre, radius * share, ms / turnMs);
  const wedge = Array.from({ length: 25 }, (_, index) => at(0.97, now.atMs + (offsetMs * index) / 24));
  pen.layer();
  pen.dot('grip', centre, radius);
  if (offsetMs !== 0) pen.polygon('pale waits', centre, ...wedge);
  for (let ms = 0; ms < turnMs; ms += 1000) pen.line('line thinly ink', at(0.88, ms), at(1, ms));
  if (radius >= 44) for (const second of [0, 3, 6, 9]) pen.text('ink', at(0.72, second * 1000), String(second));
  pen.line('line round medium ink', centre, at(radius >= 44 ? 0.58 : 0.75, now.atMs + offsetMs));
  pen.dot('solid ink', centre, 2 + radius / 20);
}

function drawHandset({ pen, plan, stage }: Scene, card: Box): void {
  const reach = plan.isTight ? 6 : 8;
  const x = card.x + card.width - 2 * reach;
  const y = card.y + Math.min(plan.sizes.head, card.height < 160 ? 28 : Infinity) / 2 + 2;
  pen.path(
    'line heavy round doubtful',
    `M${px(x)} ${px(y - reach)}q${px(-reach * 1.3)} ${px(reach)} 0 ${px(2 * reach)}`,
  );
  for (const side of [-1, 1]) pen.dot('fill doubtful', [x + 1, y + side * reach * 0.85], reach / 2);
  // The label shares the heading with the card's name.
  const label = card.width > 195 ? 'on the phone' : 'on a call';
  if (card.width > 175 && !stage.keepsNames) pen.text('strong doubtful', [x - 13, y], label, 13, 'end');
}
