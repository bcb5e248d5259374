/** The notes of a sequence diagram. */
import { line, rect } from '../shapes/canvas.ts';
import { drawWarningSign, signRoom } from './draw-outcomes.ts';
import { fonts, type SequenceFont } from './measure.ts';
import { insideOf, laneOf, leftWithin, type RowExtent, type SequenceSheet, widthOf } from './sequence-sheet.ts';
import { isAcross, neutralTones, type NoteRow } from './sequence.ts';
import { blockOf, drawBlock, type TextBlock } from './text-block.ts';

const looks: Readonly<Record<NoteRow['look'], { box: string; text: string; isBold?: boolean }>> = {
  plain: { box: 'paper thinnest', text: 'ink' },
  status: { box: 'ground thinnest done', text: 'ink' },
  wait: { box: 'ground thinnest waits', text: 'ink' },
  risk: { box: 'ground thinnest waits', text: 'ink', isBold: true },
  guard: { box: 'ground thinnest holds', text: 'ink', isBold: true },
  bad: { box: 'ground thinnest harm', text: 'ink', isBold: true },
  remark: { box: 'ground thinnest calls', text: 'ink' },
  caption: { box: 'paper thinnest', text: 'ink italic' },
  phase: { box: 'line thinly done', text: 'ink', isBold: true },
  fault: { box: 'solid ink', text: 'onpill', isBold: true },
  harm: { box: 'solid harm', text: 'onpill', isBold: true },
};

const sidePadding = 8;
/** Wider notes lose touch with their lifeline. */
const mostWidth = 280;

/** `padding` is the width that a note adds to its text. */
export function noteStyle({ look }: NoteRow): { font: SequenceFont; padding: number } {
  return {
    font: looks[look].isBold ? fonts.bold : fonts.plain,
    padding: 2 * sidePadding + (look === 'harm' ? signRoom : 0),
  };
}

export function drawNote(sheet: SequenceSheet, row: NoteRow): RowExtent {
  if (row.look === 'phase') return drawPhase(sheet, row);
  const { font, padding } = noteStyle(row);
  const inside = insideOf(sheet);
  const { block, left, width } = isAcross(row)
    ? { block: blockOf(row.text, widthOf(inside) - padding, font), left: inside.left, width: widthOf(inside) }
    : blockOnLifeline(sheet, row, font, padding);
  const box = { x: left, y: sheet.y + 6, width, height: block.height + 8 };
  const anchor = box.y + box.height / 2;
  const middle = left + (width + padding) / 2 - sidePadding;
  const isShaded = row.look === 'status' && row.shade !== undefined;
  rect(sheet, isShaded ? `ground thinnest ${neutralTones[row.shade!]}` : looks[row.look].box, box, 5);
  if (row.look === 'harm')
    drawWarningSign(sheet, [middle - block.width / 2 - signRoom, anchor], 'backdrop', 'solid harm');
  drawBlock(sheet, looks[row.look].text, block, [middle, box.y + 4]);
  sheet.y = box.y + box.height + 4;
  return { anchor, left, right: left + width };
}

/** Places a box on a lifeline. It keeps clear of the neighbouring ones, unless that takes too many lines. */
export function blockOnLifeline(
  sheet: SequenceSheet,
  { column, text }: Pick<NoteRow, 'column' | 'text'>,
  font: SequenceFont,
  padding: number,
): { block: TextBlock; left: number; width: number } {
  const x = sheet.lifelines.get(column)!;
  const inside = insideOf(sheet);
  const own = { left: laneOf(sheet, column, -1).left, right: laneOf(sheet, column, 1).right };
  const choices = [
    { room: Math.min(mostWidth, widthOf(own)), mostCost: 3.5 },
    { room: widthOf(own), mostCost: 6.4 },
    { room: widthOf(inside) * 0.5, mostCost: 4.4 },
    { room: widthOf(inside) * 0.7, mostCost: 4.4 },
  ];
  const choice = choices.find((each) => blockOf(text, each.room - padding, font).cost < each.mostCost);
  const room = choice?.room ?? widthOf(inside);
  const block = blockOf(text, room - padding, font);
  const width = block.width + padding;
  return { block, left: leftWithin(width <= widthOf(own) + 0.1 ? own : inside, x, width), width };
}

/** A title on a rule across the diagram. */
function drawPhase(sheet: SequenceSheet, { text }: NoteRow): RowExtent {
  const block = blockOf(text, sheet.right - 48, fonts.bold);
  const top = sheet.y + 10;
  const height = block.height + 6;
  const anchor = top + height / 2;
  const width = block.width + 24;
  line(sheet, looks.phase.box, [0, anchor], [sheet.right, anchor]);
  rect(sheet, 'under done', { x: (sheet.right - width) / 2, y: top, width, height }, 11);
  drawBlock(sheet, looks.phase.text, block, [sheet.right / 2, top + 3]);
  sheet.y = top + height + 3;
  return { anchor, ...insideOf(sheet) };
}
