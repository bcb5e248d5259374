/** The arrows of a sequence diagram. */
import { area, type Canvas, cross, line, type Point, rect } from '../shapes/canvas.ts';
import { arrowhead, clamp } from '../stage/paint/scene.ts';
import { fonts, type SequenceFont } from './measure.ts';
import {
  clearance,
  type Direction,
  insideOf,
  laneOf,
  leftWithin,
  mask,
  type RowExtent,
  type RowPlace,
  type SequenceSheet,
  type RowSides,
  widthOf,
} from './sequence-sheet.ts';
import { columnsOf, isDecisive, isFailure, type MessageRow, type Sequence } from './sequence.ts';
import { blockOf, drawBlock, type TextBlock } from './text-block.ts';

const tones: Readonly<Record<MessageRow['look'], string>> = {
  request: 'calls',
  success: 'holds',
  neutral: 'quiet',
  error: 'harm',
  risk: 'waits',
  harm: 'harm',
};

function toneOf(row: MessageRow): string {
  return isDecisive(row) ? 'harm' : tones[row.look];
}

/** How far before its receiver a message is lost or held up. */
export const stopDistance = 32;

/** A label that would be harder to read between two lifelines covers one instead. */
export const mostLabelCost = 5.2;

export function labelStyle(row: MessageRow): { font: SequenceFont; markRoom: number } {
  const isGrave = row.look === 'risk' || row.look === 'harm' || isDecisive(row);
  return { font: isGrave ? fonts.bold : fonts.plain, markRoom: isFailure(row) ? 13 : 0 };
}

/** @returns the direction of an arrow, and its opposite. */
export function directionsOf({ lifelines }: SequenceSheet, { from, to }: MessageRow): [Direction, Direction] {
  return lifelines.get(to)! > lifelines.get(from)! ? [1, -1] : [-1, 1];
}

/** @returns where a lost message ends, and where a delayed one waits. */
function stopOf(sheet: SequenceSheet, row: MessageRow): number {
  const [, back] = directionsOf(sheet, row);
  const xs = [...sheet.lifelines.values()];
  const x = sheet.lifelines.get(row.to)!;
  return x + back * Math.min(stopDistance, Math.abs((xs[xs.indexOf(x) + back] ?? x) - x) / 2);
}

export function drawMessage(sheet: SequenceSheet, row: MessageRow): RowExtent {
  const { from, to, course, isReply } = row;
  const tone = toneOf(row);
  const { isBold } = labelStyle(row).font;
  const sender = sheet.lifelines.get(from)!;
  const receiver = sheet.lifelines.get(to)!;
  const [ahead, back] = directionsOf(sheet, row);
  const start = course === 'arrives' ? stopOf(sheet, row) : sender + ahead * sheet.reach(from, ahead);
  const end =
    course === 'lost' || course === 'departs' ? stopOf(sheet, row) : receiver + back * (sheet.reach(to, back) + 1);
  const crossed = [...sheet.lifelines].filter(([, x]) => (x - sender) * (x - receiver) < 0);
  const label = drawLabel(sheet, row, crossed.length > 0);
  const y = sheet.y + (course === 'lost' || isBold ? 7 : 5);
  // A late message from afar has its label by its sender too, and a faint line from there.
  if (course === 'arrives' && crossed.length > 0)
    line(sheet, `line dotted thinnest ${tone}`, [ahead > 0 ? label.left : label.right, y], [start, y]);
  // An arrow begins with a dot, and bridges the lifelines that it only passes. A gap in a bar would look like its end.
  for (const [id, x] of crossed) if (sheet.reach(id, 1) === 0) mask(sheet, { x, y: y - 6, width: 0, height: 12 });
  line(
    sheet,
    `${isReply ? 'dashed' : 'line'} ${isBold ? 'medium' : 'slender'} ${tone}`,
    [start, y],
    [end + back * 5, y],
  );
  dot(sheet, `${course === 'arrives' ? 'hollow' : 'fill'} ${tone}`, [start, y]);
  if (course === 'lost') cross(sheet, 'line thick harm', [end, y], 5.5);
  else if (course === 'departs') dot(sheet, `hollow ${tone}`, [end, y]);
  else arrowhead(sheet, `fill ${tone}`, [end + back, y], [end, y], isBold ? 11 : 8);
  sheet.y = y + (course === 'lost' || isBold ? 9 : 6);
  return {
    anchor: y,
    left: Math.min(sender - 12, receiver - 12, label.left),
    right: Math.max(sender + 12, receiver + 12, label.right),
  };
}

function dot(canvas: Canvas, look: string, [x, y]: Point): void {
  rect(canvas, look, { x: x - 3, y: y - 3, width: 6, height: 6 }, 3);
}

/** A label stands in the lane beside its sender. If its arrow passes a lifeline, it stands right against the sender. */
function drawLabel(sheet: SequenceSheet, row: MessageRow, isCrossing: boolean): RowSides {
  const { markRoom } = labelStyle(row);
  const { lane, side } = labelLane(sheet, row, isCrossing);
  const block = labelBlock(sheet, row, lane, side);
  const width = block.width + markRoom;
  const slack = widthOf(lane) - width;
  const isCentred = slack >= 0 && !isCrossing && row.course !== 'arrives';
  const leftAt = (inset: number): number =>
    leftWithin(insideOf(sheet), side > 0 ? lane.left + inset + width / 2 : lane.right - inset - width / 2, width);
  const usual = leftAt(isCentred ? slack / 2 : clamp(slack, 0, 4));
  // One that is too wide moves back over its sender's lifeline, if that spares a bar.
  const left = coversBar(sheet, usual, width) && !coversBar(sheet, leftAt(slack), width) ? leftAt(slack) : usual;
  const top = sheet.y + 6;
  mask(sheet, { x: left, y: top, width, height: block.height });
  if (markRoom) diamond(sheet, [left + 4.5, top + 8]);
  const edge = side > 0 || markRoom ? 'start' : 'end';
  const anchor = isCentred && !markRoom ? 'middle' : edge;
  const x = left + markRoom + block.width * { start: 0, middle: 0.5, end: 1 }[anchor];
  drawBlock(sheet, row.course === 'lost' ? 'harm' : toneOf(row), block, [x, top, anchor]);
  sheet.y = top + block.height;
  return { left, right: left + width };
}

function coversBar({ lifelines, reach }: SequenceSheet, left: number, width: number): boolean {
  return [...lifelines].some(
    ([id, x]) => reach(id, 1) > 0 && left < x + reach(id, 1) && x - reach(id, -1) < left + width,
  );
}

/** @returns the room for a label, and the side towards which it grows. */
function labelLane(sheet: SequenceSheet, row: MessageRow, isCrossing: boolean): { lane: RowSides; side: Direction } {
  const [ahead, back] = directionsOf(sheet, row);
  if (row.course !== 'arrives' || isCrossing) return { lane: laneOf(sheet, row.from, ahead), side: ahead };
  // The line of the delay comes down to where the arrow starts.
  const edge = stopOf(sheet, row) + back * clearance;
  return { lane: { ...laneOf(sheet, row.to, back), [back > 0 ? 'left' : 'right']: edge }, side: back };
}

/** Tries the lane, then the room up to each further lifeline and to the edge, and last the whole row. */
function labelBlock(sheet: SequenceSheet, row: MessageRow, lane: RowSides, side: Direction): TextBlock {
  const { font, markRoom } = labelStyle(row);
  const within = (room: number): TextBlock => blockOf(row.text, room - markRoom, font);
  const inLane = within(widthOf(lane));
  if (inLane.cost <= mostLabelCost) return inLane;
  const whole = within(widthOf(insideOf(sheet)));
  const rooms = [...sheet.lifelines.keys()]
    .map((id) => (side > 0 ? laneOf(sheet, id, 1).right - lane.left : lane.right - laneOf(sheet, id, -1).left))
    .filter((room) => room >= widthOf(lane))
    .sort((a, b) => a - b);
  const blocks = [...rooms, widthOf(insideOf(sheet)) / 2].map(within);
  return blocks.find(({ cost }) => cost <= whole.cost + 2.2) ?? whole;
}

function diamond(canvas: Canvas, [x, y]: Point): void {
  area(canvas, 'fill harm', [x - 4.5, y], [x, y - 4.5], [x + 4.5, y], [x, y + 4.5]);
}

/**
 * Joins the two rows of each delayed message. One that left before its alternative or excerpt began comes down from the top of that.
 * One whose departure is folded into a loop continues the line of the message before it.
 */
export function drawDelays(
  canvas: Canvas,
  sheet: SequenceSheet,
  { rows, alternatives = [] }: Sequence,
  places: readonly RowPlace[],
): void {
  const departures = new Map<string, number[]>();
  const arrivals = new Map<string, number>();
  const waits: { x: number; tone: string; from: number; to: number }[] = [];
  let top = places[0]?.top ?? 0;
  for (const [index, row] of rows.entries()) {
    const { anchor, barsFrom } = places[index]!;
    if (alternatives.findIndex(({ first }) => first === index) > 0) {
      departures.clear();
      arrivals.clear();
      top = barsFrom;
    }
    if (row.is === 'note') continue;
    const route = JSON.stringify(columnsOf(row));
    const waiting = departures.get(route) ?? [];
    departures.set(route, waiting);
    if (row.course === 'departs') waiting.push(anchor);
    if (row.course !== 'arrives') continue;
    const from = waiting.shift() ?? arrivals.get(route) ?? top;
    const wait = { x: stopOf(sheet, row), tone: tones[row.look], from, to: anchor };
    // Dotted lines on top of each other would look solid.
    for (const other of waits.filter(({ x, to }) => x === wait.x && to > from)) {
      wait.from = Math.min(wait.from, other.from);
      waits.splice(waits.indexOf(other), 1);
    }
    waits.push(wait);
    arrivals.set(route, anchor);
  }
  for (const { x, tone, from, to } of waits) line(canvas, `line dotted ${tone}`, [x, from], [x, to]);
}
