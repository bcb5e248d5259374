import { breakLine, fillLines, textWidth, wrapLines } from '../figure/shape.ts';
import { type Canvas, placeText, type TextAnchor } from '../figure/sheet.ts';
import { withUnbrokenTimes } from '../../text/count.ts';
import { withUnbrokenNames } from '../../text/names.ts';

export const fontSize = 13;
const lineHeight = 16;

/** Wrapped text, and the room that it takes. */
export interface TextBlock {
  lines: string[];
  width: number;
  height: number;
  isBold: boolean;
}

function linesOf(text: string, room: number, isBold: boolean): string[] {
  const unbroken = withUnbrokenTimes(withUnbrokenNames(text));
  const filled = fillLines(unbroken, room, fontSize, isBold);
  const balanced = wrapLines(unbroken, room, fontSize);
  return (balanced.length > filled.length ? filled : balanced)
    .flatMap((line) => breakLine(line, room, fontSize, isBold))
    .map((line) => line.replaceAll('\u00a0', ' '));
}

/** A new line begins after a colon or a full stop, or else after a comma, unless that takes one more. */
export function blockOf(text: string, room: number, isBold = false): TextBlock {
  const plain = linesOf(text, room, isBold);
  const choices = [/(?<=[:.]) /, /(?<=,) /]
    .filter((stop) => stop.test(text))
    .map((stop) => text.split(stop).flatMap((clause) => linesOf(clause, room, isBold)));
  const lines = choices.find(({ length }) => length <= plain.length) ?? plain;
  const width = Math.max(...lines.map((line) => textWidth(line, fontSize, isBold)));
  return { lines, width, height: lines.length * lineHeight, isBold };
}

/** @param spot its `y` is the top of the block. */
export function drawBlock(canvas: Canvas, look: string, { lines, isBold }: TextBlock, spot: TextAnchor): void {
  const [x, top, anchor = 'middle'] = spot;
  for (const [index, line] of lines.entries())
    placeText(canvas, isBold ? `${look} strong` : look, line, fontSize, [x, top + index * lineHeight + 12.5, anchor]);
}
