/** The banners of a sequence diagram: its heading, and how it ends. */
import { area, type Canvas, line, type Point, rect } from '../shapes/canvas.ts';
import { fonts } from './measure.ts';
import type { SequenceSheet } from './sequence-sheet.ts';
import type { SequenceOutcome } from './sequence.ts';
import { blockOf, drawBlock } from './text-block.ts';

export const signRoom = 21;
const padding = 10;
const boxes: Readonly<Record<SequenceOutcome['look'], string>> = {
  plain: 'box',
  safe: 'tint holds',
  harm: 'tint harm',
};

/** Neighbours of the same look share a banner. */
export function drawOutcomes(sheet: SequenceSheet, outcomes: readonly SequenceOutcome[]): void {
  const words: Canvas = { shapes: [] };
  let top = 0;
  for (const [index, { text, look, detail }] of outcomes.entries()) {
    if (outcomes[index - 1]?.look !== look) {
      top = sheet.y + (index === 0 ? 0 : 4);
      sheet.y = top + 3;
    }
    sheet.y += 5;
    const middle = sheet.y + 8;
    if (look === 'harm') drawWarningSign(words, [padding, middle], 'solid harm', 'backdrop');
    if (look === 'safe')
      line(words, 'line round holds', [padding + 2, middle], [padding + 6, middle + 4], [padding + 13, middle - 5]);
    const left = padding + (look === 'plain' ? 0 : signRoom);
    const room = sheet.right - left - padding;
    for (const block of [blockOf(text, room, fonts.bold), ...(detail ? [blockOf(detail, room)] : [])]) {
      drawBlock(words, 'ink', block, [left, sheet.y, 'start']);
      sheet.y += block.height;
    }
    if (outcomes[index + 1]?.look === look) continue;
    sheet.y += 8;
    rect(sheet, boxes[look], { x: 0, y: top, width: sheet.right, height: sheet.y - top }, 5);
  }
  sheet.shapes.push(...words.shapes);
}

/** @param point its left edge and its middle. */
export function drawWarningSign(canvas: Canvas, [left, y]: Point, look: string, markLook: string): void {
  const x = left + 7;
  area(canvas, look, [x, y - 7.5], [x + 8, y + 6.5], [x - 8, y + 6.5]);
  rect(canvas, markLook, { x: x - 1, y: y - 3, width: 2, height: 5 });
  rect(canvas, markLook, { x: x - 1, y: y + 3, width: 2, height: 2 });
}
