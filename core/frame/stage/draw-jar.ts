import type { Box } from '../figure/shape.ts';
import type { Point } from '../figure/sheet.ts';
import { jarWords } from './call-words.ts';
import { drawCaption, isTall } from './draw-work.ts';
import { middleOf, type Scene } from './scene.ts';
import { recentChanges, type Track, valueAt } from './track.ts';

const spendMs = 1200;

/** A retry budget. Calls slowly fill the next token, and a retry takes a whole one out. */
export function drawJar(scene: Scene, tokens: Track<number>, room: Box): void {
  const { pen, now } = scene;
  const count = valueAt(tokens, now) ?? 0;
  const rest = drawCaption(scene, room, [jarWords(count)], count < 1 ? 'strong waits' : 'strong holds');
  const [columns, rows] = isTall(room) ? [2, 3] : [5, 1];
  const pitch = Math.min(36, rest.width / (columns + 0.4), rest.height / (rows * 1.25));
  const [x, bottom, half] = [middleOf(rest), rest.y + rest.height, pitch * (columns / 2 + 0.12)];
  const height = pitch * (rows + 0.2);
  pen.rect('grip', { x: x - half, y: bottom - height, width: 2 * half, height }, pitch / 2);
  if (rows > 1) pen.rect('grip', { x: x - half * 0.7, y: bottom - height - 8, width: half * 1.4, height: 8 }, 3);
  const spot = (index: number): Point => [
    x + ((index % columns) - (columns - 1) / 2) * pitch,
    bottom - (Math.floor(index / columns) + 0.6) * pitch,
  ];
  for (let index = 0; index < Math.min(count, columns * rows); index++) {
    pen.dot('ground holds', spot(index), pitch * 0.42);
    pen.arc(count - index < 1 ? 'pale holds' : 'fill holds', spot(index), pitch * 0.42, count - index, true);
  }
  for (const { ageMs } of recentChanges(tokens, now, spendMs).filter(({ by }) => by < 0))
    pen.dot('pale holds', [x, bottom - pitch / 2 - (height * ageMs) / spendMs], pitch * 0.42);
}
