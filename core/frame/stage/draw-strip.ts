import { elided } from '../figure/shape.ts';
import { nowText, xOf } from '../figure/axis.ts';
import type { Figure } from '../figure/figure.ts';
import { shapesOf } from '../figure/layout.ts';
import { planOf } from '../figure/plan.ts';
import type { Shape } from '../figure/shape.ts';
import type { Canvas } from '../figure/sheet.ts';
import { drawCursor } from './draw-cursor.ts';
import { Pen } from './pen.ts';
import type { StageSize } from './plan.ts';
import { baseline, clamp, writeFitting } from './scene.ts';
import type { StageStep } from './stage.ts';

/** The room for the lanes' names, and for the steps and the time under the lanes. */
export const stripMargins = { left: 96, bottom: 29 };

export function stripHeight({ lanes }: Figure): number {
  const rows = lanes.reduce(
    (sum, { rows, stairs, cells }) => sum + (rows > 1 || stairs.length > 0 || cells ? 2 : 1),
    0,
  );
  return Math.max(Math.min(5, rows), Math.min(8, lanes.length)) * 16 + stripMargins.bottom;
}

/**
 * The timeline as a thin strip, drawn up to now, with a tick for each step.
 *
 * @returns shapes whose x begins at the axis: the names lie to the left of 0.
 */
export function stripShapes(figure: Figure, steps: readonly StageStep[], nowMs: number, size: StageSize): Shape[] {
  const room = {
    width: size.width - stripMargins.left,
    height: size.height - stripMargins.bottom,
    nowMs,
    isCard: true,
  };
  const { axis, places, stairs } = planOf(figure, room);
  const canvas: Canvas = { shapes: shapesOf(figure, room) };
  let free = 7;
  const allFit = places.length * 13 <= room.height;
  for (const [i, { lane, y, height }] of places.entries()) {
    const own = clamp(height > 0 ? y + height / 2 : y - stairs / 2, 7, room.height);
    // The names of thin lanes move apart, so that none is dropped.
    const middle = allFit ? clamp(own, free, room.height - 13 * (places.length - 1 - i)) : own;
    if (middle < free) continue;
    const short = figure.keepsNames ? elided(lane.name, stripMargins.left, 13) : lane.name.replace(/ \(.*\)$/, '');
    writeFitting(canvas, [lane.name, short], [-stripMargins.left, baseline(middle, 13)], {
      look: '',
      size: 13,
      width: stripMargins.left - 6,
    });
    free = middle + 13;
  }
  const [pen, y] = [new Pen(canvas.shapes), room.height + 7];
  for (const { atMs } of steps) {
    const x = clamp(xOf(axis, atMs), 1, room.width - 1);
    pen.line('wire', [x, y - 3], [x, y + 3]);
  }
  drawCursor(pen, axis, [xOf(axis, nowMs), y], nowText(nowMs, axis));
  return canvas.shapes;
}
