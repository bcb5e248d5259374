/** Labelled numbers: a plain count, a gauge with a limit, and a meter for each member of a crowd. */
import { formatCount } from '../../../../text/count.ts';
import type { Box } from '../../../shapes/shape.ts';
import { divide } from '../divide.ts';
import { baseline, clamp, drawMeter, middleOf, type Scene, writeFitting } from '../scene.ts';
import type { PartOf } from '../../stage.ts';
import { valueAt } from '../../track.ts';
import type { PartKind } from './kind.ts';

const labelHeight = 17;

export const countPart: PartKind<PartOf<'count'>> = {
  draw: drawCount,
  describe: (part, now) => `${formatCount(valueAt(part.count, now) ?? 0)} ${part.label}`,
  room: () => ({ weight: 1.5 }),
};

export const gaugePart: PartKind<PartOf<'gauge'>> = {
  draw: drawGauge,
  describe: (part, now) => `${formatCount(valueAt(part.used, now) ?? 0)} of ${formatCount(part.limit)} ${part.label}`,
  room: () => ({ weight: 4 }),
};

export const metersPart: PartKind<PartOf<'meters'>> = {
  draw: drawMeters,
  describe: (part) => part.label,
  room: () => ({ weight: 5 }),
};

function drawCount(scene: Scene, { label, tone, count }: PartOf<'count'>, room: Box): void {
  const value = valueAt(count, scene.now) ?? 0;
  const look = `strong ${value > 0 && tone !== 'done' ? tone : 'ink'}`;
  const [x, y, width] = [middleOf(room), room.y + room.height / 2, room.width];
  if (room.height < 30) {
    const texts = [`${formatCount(value)} ${label}`, formatCount(value)];
    writeFitting(scene, texts, [x, baseline(y, 13), 'middle'], { look, size: scene.plan.sizes.text, width });
    return;
  }
  const size = room.height < 44 ? 15 : 26;
  writeFitting(scene, [formatCount(value)], [x, y + (size - 15) / 4, 'middle'], { look, size, width });
  writeFitting(scene, [label], [x, y + size / 2 + 7, 'middle'], { look: '', size: 13, width });
}

function drawGauge(scene: Scene, { label, limit, used }: PartOf<'gauge'>, room: Box): void {
  const count = valueAt(used, scene.now) ?? 0;
  const numbers = [formatCount(count), formatCount(limit)];
  const share = numbers.join(' of ');
  const rest = drawLabel(scene, [`${share} ${label}`, `${numbers.join('/')} ${label}`, share], room);
  drawMeter(
    scene,
    count >= limit ? 'waits' : 'done',
    { ...rest, y: rest.y + 2, height: Math.min(8, rest.height - 2) },
    count / limit,
  );
}

function drawMeters(scene: Scene, { label, limit, used }: PartOf<'meters'>, room: Box): void {
  drawLabel(scene, [label], { ...room, height: labelHeight });
  const columns = divide(room, Array<number>(10).fill(1), 4);
  const height = (room.height - labelHeight) / Math.max(5, Math.ceil(used.length / 10));
  for (const [index, track] of used.entries()) {
    const meter = {
      ...columns[index % 10]!,
      y: room.y + labelHeight + Math.floor(index / 10) * height + 2,
      height: height * 0.6,
    };
    drawMeter(scene, 'holds', meter, (valueAt(track, scene.now) ?? 0) / limit);
  }
}

/** @returns the room under the label, which is written at the top. */
function drawLabel(scene: Scene, texts: readonly string[], room: Box): Box {
  const top = room.y + Math.max(0, (room.height - 48) / 2);
  writeFitting(scene, texts, [room.x, top + 12], { look: 'ink', size: scene.plan.sizes.text, width: room.width });
  return { ...room, y: top + labelHeight, height: clamp(room.y + room.height - top - labelHeight, 6, 30) };
}
