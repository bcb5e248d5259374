import type { Box } from '../../../core/pictures/shapes/shape.ts';
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import { middleOf, type Scene } from '../../../core/pictures/stage/paint/scene.ts';
import { recentChanges, type Track, valueAt } from '../../../core/pictures/stage/track.ts';

const spendMs = 1200;
const columns = 3;
const rows = 4;

/** A retry budget. Calls slowly fill the next token, and a retry takes a whole one out. @returns the top of its lid. */
export function drawJar({ pen, now }: Scene, tokens: Track<number>, room: Box): Point {
  const count = valueAt(tokens, now) ?? 0;
  const pitch = Math.min(room.width / (columns + 0.6), room.height / (rows + 0.7));
  const x = middleOf(room);
  const bottom = room.y + room.height;
  const half = pitch * (columns / 2 + 0.15);
  const top = bottom - pitch * (rows + 0.25);
  const lid = pitch * 0.4;
  pen.rect('grip', { x: x - half, y: top, width: 2 * half, height: bottom - top }, pitch / 2);
  pen.rect('grip', { x: x - half * 0.7, y: top - lid, width: half * 1.4, height: lid }, 2);
  const spot = (index: number): Point => [
    x + ((index % columns) - (columns - 1) / 2) * pitch,
    bottom - (Math.floor(index / columns) + 0.65) * pitch,
  ];
  for (let index = 0; index < Math.min(count, columns * rows); index++) {
    pen.dot('ground holds', spot(index), pitch * 0.4);
    pen.arc(count - index < 1 ? 'pale holds' : 'fill holds', spot(index), pitch * 0.4, count - index, true);
  }
  for (const { ageMs } of recentChanges(tokens, now, spendMs).filter(({ by }) => by < 0))
    pen.dot('pale holds', [x, bottom - pitch - ((bottom - top) * ageMs) / spendMs], pitch * 0.4);
  return [x, top - lid];
}
