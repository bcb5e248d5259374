/** A tick or a diamond for each of the latest calls. */
import type { Box } from '../../../shapes/shape.ts';
import { divide } from '../divide.ts';
import { centreOf, type Scene } from '../scene.ts';
import type { PartOf } from '../../stage.ts';
import { valueAt } from '../../track.ts';
import type { PartKind } from './kind.ts';

export const outcomesPart: PartKind<PartOf<'outcomes'>> = {
  draw: drawOutcomes,
  describe: () => undefined,
  room: () => ({ weight: 2 }),
};

function drawOutcomes({ pen, now }: Scene, { latest }: PartOf<'outcomes'>, room: Box): void {
  const count = Math.max(1, Math.min(12, Math.floor(room.width / 19)));
  const signs = (valueAt(latest, now) ?? '').slice(-count);
  for (const [nth, cell] of divide(room, Array<number>(count).fill(1), 0).slice(0, signs.length).entries())
    if (signs[nth] === '+') pen.tick('line round holds', centreOf(cell), 5.5);
    else pen.diamond('fill harm', centreOf(cell), 6);
}
