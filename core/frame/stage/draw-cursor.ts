import type { Axis } from '../figure/axis.ts';
import { textWidth } from '../figure/shape.ts';
import type { Point } from '../figure/sheet.ts';
import type { Pen } from './pen.ts';

/** Draws a strip's axis through a point, and there the cursor, whose handle shows the time. */
export function drawCursor(pen: Pen, { left, right }: Axis, [x, y]: Point, time: string, top = 0): void {
  const width = textWidth(time, 13, true) + 12;
  const middle = Math.min(x, right - width / 2);
  pen.layer();
  pen.line('wire', [left, y], [right, y]);
  pen.line('ink line', [x, top], [x, y + 2]);
  pen.rect('ink fill', { x: middle - width / 2, y: y + 1, width, height: 18 }, 5);
  pen.text('onpill strong', [middle, y + 10], time);
}
