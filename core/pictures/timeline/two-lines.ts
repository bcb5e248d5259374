import { withUnbrokenTimes } from '../../text/count.ts';
import { withUnbrokenNames } from '../../text/names.ts';
import { type Box, textWidth } from '../shapes/shape.ts';
import type { TextAnchor } from '../shapes/canvas.ts';
import { type Sheet, type TextStyle, write } from './sheet.ts';

/** Half the distance between two lines whose boxes just don't touch. */
const halfLeading = 8.2;

/** As `write`, but a timeline that explains itself breaks a text in two before it tries a shorter one. @returns the wider line's box. */
export function writeInOneOrTwoLines(
  sheet: Sheet,
  texts: readonly string[],
  spots: readonly TextAnchor[],
  style: TextStyle,
): Box | undefined {
  for (const text of texts) {
    const box =
      write(sheet, [text], spots, style) ??
      (sheet.room.explains ? writeInTwoLines(sheet, text, spots, style) : undefined);
    if (box) return box;
  }
  return undefined;
}

function writeInTwoLines(sheet: Sheet, text: string, spots: readonly TextAnchor[], style: TextStyle): Box | undefined {
  const lines = twoLinesOf(text, style.size);
  const writeAt = (target: Sheet, [left, base]: TextAnchor): Box[] =>
    lines.flatMap((line, at) => write(target, [line], [[left, base + (2 * at - 1) * halfLeading]], style) ?? []);
  const spot = spots.find((each) => writeAt({ ...sheet, shapes: [], taken: [...sheet.taken] }, each).length === 2);
  return spot && writeAt(sheet, spot).sort((a, b) => b.width - a.width)[0];
}

/** Breaks after a colon, or else where the lines are most alike. @returns nothing for a single word. */
function twoLinesOf(text: string, size: number): string[] {
  const spaces = withUnbrokenTimes(withUnbrokenNames(text)).matchAll(text.includes(': ') ? /(?<=:) /g : / /g);
  const choices = [...spaces].map(({ index }) => [text.slice(0, index), text.slice(index + 1)]);
  const widthOf = (lines: readonly string[]): number => Math.max(...lines.map((line) => textWidth(line, size)));
  return choices.sort((a, b) => widthOf(a) - widthOf(b))[0] ?? [];
}
