/** What groups the rows of a sequence diagram: loops, alternatives and tints. */
import { rect } from '../shapes/canvas.ts';
import { drawOutcomes } from './draw-outcomes.ts';
import { fonts } from './measure.ts';
import { mask, type RowPlace, type SequenceSheet, type RowSides, widthOf } from './sequence-sheet.ts';
import {
  columnsOf,
  isAcross,
  isDecisive,
  type Sequence,
  type SequenceAlternative,
  type SequenceLoop,
  type SequenceRow,
} from './sequence.ts';
import { blockOf, drawBlock, type TextBlock } from './text-block.ts';

/** A loop whose heading has its place, and whose frame is drawn once its rows are. Its sides are those of its rows so far. */
export interface OpenLoop extends SequenceLoop, RowSides {
  top: number;
  heading: TextBlock;
}

const loopTagWidth = 42;
const loopPadding = 8;
/** Alternatives and tints reach this far into the drawing's margin. */
const overhang = 4;
export const alternativeGap = 10;

export function openLoop(sheet: SequenceSheet, loop: SequenceLoop, { rows }: Sequence): OpenLoop {
  const ids = new Set(
    rows
      .slice(loop.first, loop.last + 1)
      .flatMap((row) => (isAcross(row) ? [...sheet.lifelines.keys()] : columnsOf(row))),
  );
  const xs = [...ids].map((id) => sheet.lifelines.get(id)!);
  const sides = { left: Math.min(...xs), right: Math.max(...xs) };
  const top = sheet.y + 6;
  const room = Math.min(sheet.right - sheet.left, Math.max(300, widthOf(sides))) - loopTagWidth - loopPadding;
  const heading = blockOf(loop.text, loop.isUnrolled ? Math.max(70, widthOf(sides) - 36) : room);
  sheet.y = loop.isUnrolled && loop.text === '' ? top : top + heading.height + 5;
  if (loop.isUnrolled && loop.text !== '') {
    const middle = (sides.left + sides.right) / 2;
    mask(sheet, { x: middle - heading.width / 2, y: top + 4, width: heading.width, height: heading.height });
    drawBlock(sheet, 'ink', heading, [middle, top + 4]);
  }
  return { ...loop, top, heading, ...sides };
}

export function closeLoop(sheet: SequenceSheet, { top, heading, isUnrolled, ...inner }: OpenLoop): RowSides {
  sheet.y += 4;
  const height = sheet.y - top;
  if (isUnrolled) {
    rect(sheet.tints, 'ailing harm', { x: inner.left, y: top, width: widthOf(inner), height }, 4);
    return inner;
  }
  // The title is only as wide as its words, so that it hides little of the bars.
  const titleWidth = loopTagWidth + heading.width + loopPadding;
  const right = Math.min(sheet.right + 1, inner.right + loopPadding);
  const left = Math.max(sheet.left - 2, Math.min(inner.left - loopPadding, right - titleWidth));
  const width = Math.max(right - left, titleWidth);
  rect(sheet, 'ground thinnest done', { x: left, y: top, width: titleWidth, height: heading.height + 5 }, 4);
  rect(sheet, 'line thinnest done', { x: left, y: top, width, height }, 4);
  drawBlock(sheet, 'ink', blockOf('loop', loopTagWidth, fonts.bold), [left + 7, top + 2, 'start']);
  drawBlock(sheet, 'ink', heading, [left + loopTagWidth, top + 2, 'start']);
  sheet.y += 4;
  return { left, right: left + width };
}

/** Draws the title of an alternative. */
export function openAlternative(sheet: SequenceSheet, alternative: SequenceAlternative, index: number): void {
  const tag = blockOf(`case ${index + 1}`, sheet.right);
  const left = tag.width + 13;
  const title = blockOf(alternative.title, sheet.right - left - 4, fonts.bold);
  const height = title.height + 10;
  rect(sheet, 'under done', { x: -overhang, y: sheet.y, width: sheet.right + 2 * overhang, height }, 4);
  drawBlock(sheet, 'ink', tag, [4, sheet.y + 5, 'start']);
  drawBlock(sheet, 'ink', title, [left, sheet.y + 5, 'start']);
  sheet.y += height;
}

/** Frames an alternative. The lifelines stop at its end, since the next one doesn't follow it in time. */
export function closeAlternative(sheet: SequenceSheet, { claims = [] }: SequenceAlternative, top: number): void {
  const end = sheet.y;
  drawOutcomes(sheet, claims);
  if (claims.length > 0) sheet.y += overhang;
  const frame = { x: -overhang, y: top, width: sheet.right + 2 * overhang, height: sheet.y - top };
  rect(sheet, 'line thinnest done', frame, 4);
  rect(sheet.masks, 'backdrop', { ...frame, y: end, height: sheet.y + alternativeGap - end });
}

const tintTones = { neutral: 'calls', good: 'holds', bad: 'harm', racing: 'waits', decisive: 'harm' };

export function tintOf(row: SequenceRow): keyof typeof tintTones | undefined {
  return isDecisive(row) ? 'decisive' : row.isRacing ? 'racing' : row.tint;
}

/** Neighbouring rows with the same tint share a background. Decisive ones are outlined too. */
export function drawTints(
  sheet: SequenceSheet,
  { rows, alternatives = [] }: Sequence,
  places: readonly RowPlace[],
): void {
  const tints = rows.map(tintOf);
  let top: number | undefined;
  for (const [index, tint] of tints.entries()) {
    if (!tint) continue;
    top ??= places[index]!.top;
    if (tints[index + 1] === tint && !alternatives.some(({ last }) => last === index)) continue;
    const box = { x: -overhang, y: top, width: sheet.right + 2 * overhang, height: places[index]!.bottom + 1 - top };
    rect(sheet.tints, `faint ${tintTones[tint]}`, box, 3);
    if (tint === 'decisive') rect(sheet.tints, 'line slender harm', box, 3);
    top = undefined;
  }
}

/** A bar in the margin, so that a row can both race and be decisive. */
function drawRaceBar(sheet: SequenceSheet, top: number, bottom: number): void {
  rect(sheet, 'fill waits', { x: -overhang - 5, y: top, width: 4, height: bottom - top }, 2);
}

export function drawRaceBars(sheet: SequenceSheet, { rows }: Sequence, places: readonly RowPlace[]): void {
  for (const [index, { top, bottom }] of places.entries())
    if (rows[index]!.isRacing) drawRaceBar(sheet, top + 1, bottom);
}

/** The notes under the heading look like the racing rows, and so are their legend. */
export function drawCauseNotes(sheet: SequenceSheet, { notes = [], rows }: Sequence): void {
  if (notes.length === 0) return;
  const hasRace = rows.some(({ isRacing }) => isRacing);
  const top = sheet.y + 4;
  sheet.y = top + 3;
  for (const [index, note] of notes.entries()) {
    const block = blockOf(hasRace && index === 0 ? `The race: ${note}` : note, sheet.right - 20);
    drawBlock(sheet, 'ink', block, [10, sheet.y + 3, 'start']);
    sheet.y += block.height + 3;
  }
  sheet.y += 6;
  rect(
    sheet.tints,
    'faint waits',
    { x: -overhang, y: top, width: sheet.right + 2 * overhang, height: sheet.y - top },
    3,
  );
  if (hasRace) drawRaceBar(sheet, top, sheet.y);
}
