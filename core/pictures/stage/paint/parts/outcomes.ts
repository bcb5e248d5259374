/** A tick or a diamond for each of the latest calls. In a story, each call is a page that has loaded or failed. */
import { cross } from '../../../shapes/canvas.ts';
import type { Box } from '../../../shapes/shape.ts';
import { divide } from '../divide.ts';
import { centreOf, clamp, type Scene } from '../scene.ts';
import type { PartOf } from '../../stage.ts';
import { valueAt } from '../../track.ts';
import type { PartKind } from './kind.ts';

export const outcomesPart: PartKind<PartOf<'outcomes'>> = {
  draw: (scene, part, room) => (scene.stage.isStory ? drawPages : drawOutcomes)(scene, part, room),
  describe: () => undefined,
  room: () => ({ weight: 3 }),
};

function drawOutcomes({ pen, now }: Scene, { latest }: PartOf<'outcomes'>, room: Box): void {
  const count = Math.max(1, Math.min(12, Math.floor(room.width / 19)));
  const signs = (valueAt(latest, now) ?? '').slice(-count);
  for (const [nth, cell] of divide(room, Array<number>(count).fill(1), 0).slice(0, signs.length).entries())
    if (signs[nth] === '+') pen.tick('line round holds', centreOf(cell), 5.5);
    else pen.diamond('fill harm', centreOf(cell), 6);
}

function drawPages(scene: Scene, { latest }: PartOf<'outcomes'>, room: Box): void {
  const { pen, now } = scene;
  const height = clamp(room.height, 14, 56);
  const width = height * 0.72;
  const signs = (valueAt(latest, now) ?? '').slice(-Math.max(1, Math.floor(room.width / (width + 3))));
  for (let nth = 0; nth < signs.length; nth++) {
    const page = { x: room.x + nth * (width + 3), y: centreOf(room)[1] - height / 2, width, height };
    pen.rect(signs[nth] === '+' ? 'ground holds' : 'fill harm', page, 3);
    if (signs[nth] === '+') pen.tick('line round holds', centreOf(page), width * 0.24);
    else cross(scene, 'line round scored', centreOf(page), width * 0.22);
  }
}
