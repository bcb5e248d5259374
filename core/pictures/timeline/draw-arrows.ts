import { area, cross, line, type Canvas, type Point, type TextAnchor } from '../shapes/canvas.ts';
import { drawNumber, lanePosition, write, mention, x, type Sheet } from './sheet.ts';
import { groupBy } from '../../collections/group-by.ts';
import { isLine } from './draw-spans.ts';
import type { Arrow } from './timeline.ts';
import { thinPart, type LanePosition } from './plan.ts';
import { type Box, smallest } from '../shapes/shape.ts';

/** The part of an arrow that is drawn by now. */
interface Line {
  arrow: Arrow;
  from: Point;
  to: Point;
  hasArrived: boolean;
  boxes: Box[];
  isLabelled?: boolean;
}

/** Messages and writes: from one lane down or up to another. @returns the lines, for `nameArrows`. */
export function drawArrows(sheet: Sheet, arrows: readonly Arrow[]): Line[] {
  const lines = arrows.flatMap((arrow) => lineOf(sheet, arrow));
  const isCrowded = sheet.room.explains && arrows.length > 12;
  for (const line of lines) {
    drawArrow(sheet, line, sheet.room.isCard || isCrowded ? 0.7 : 1);
    sheet.lines.push(...line.boxes);
  }
  return lines;
}

function lineOf(sheet: Sheet, arrow: Arrow): Line[] {
  const [sender, target] = [lanePosition(sheet, arrow.from), lanePosition(sheet, arrow.to)];
  const { sentMs, arrivedMs } = arrow;
  if (!sender || !target || sender === target || sentMs > sheet.nowMs) return [];
  const down = target.y > sender.y ? 1 : -1;
  const start = edgeOf(sheet, sender, sentMs, down);
  const end = edgeOf(sheet, target, arrivedMs ?? sentMs, -down) - down * (arrow.refused ? 7 : 1);
  const hasArrived = arrivedMs !== null && arrivedMs <= sheet.nowMs;
  // A lost message is drawn a third of the way.
  const progress = hasArrived ? 1 : arrivedMs === null ? 0.36 : (sheet.nowMs - sentMs) / (arrivedMs - sentMs);
  const from: Point = [x(sheet, sentMs), start];
  const to: Point = [x(sheet, Math.min(arrivedMs ?? sentMs, sheet.nowMs)), start + (end - start) * progress];
  return [{ arrow, from, to, hasArrived, boxes: boxesAlong(from, to) }];
}

/** An arrow meets a lane at its bar, or at the thin line of a waiter. */
function edgeOf(sheet: Sheet, { lane, y, height }: LanePosition, atMs: number, side: number): number {
  const span = lane.spans.findLast(({ fromMs }) => fromMs < atMs) ?? lane.spans.find(({ fromMs }) => fromMs === atMs);
  const isThin = lane.rows === 1 && (!span || isLine(sheet, span) || span.look === 'none' || span.toMs < atMs);
  return y + height / 2 + (side * height * (isThin ? thinPart : 1)) / 2;
}

function boxesAlong([fromX, fromY]: Point, [toX, toY]: Point): Box[] {
  const pieces = Math.ceil(Math.abs(toX - fromX) / 12) || 1;
  const [width, height] = [Math.abs(toX - fromX) / pieces + 8, Math.abs(toY - fromY) / pieces];
  return Array.from({ length: pieces }, (_, i) => {
    const [atX, atY] = [fromX + ((toX - fromX) * (i + 0.5)) / pieces, fromY + ((toY - fromY) * (i + 0.5)) / pieces];
    return { x: atX - width / 2, y: atY - height / 2, width, height };
  });
}

function drawArrow(
  sheet: Canvas,
  { arrow: { tone, refused, arrivedMs }, from, to, hasArrived }: Line,
  scale: number,
): void {
  const isHarm = tone === 'harm';
  const tip = (isHarm ? 7 : 5) * scale;
  const look = `line ${tone}${isHarm && scale === 1 ? ' thick' : ''}`;
  if (arrivedMs === null) cross(sheet, look, to, 4);
  if (!hasArrived || refused) {
    line(sheet, look, from, to);
    if (hasArrived) line(sheet, 'line ink thick', [to[0] - 2 * tip, to[1]], [to[0] + 2 * tip, to[1]]);
    return;
  }
  const [across, along] = [to[0] - from[0], to[1] - from[1]];
  const length = Math.sqrt(across * across + along * along) || 1;
  const [ahead, down] = [(across / length) * tip, (along / length) * tip];
  const back: Point = [to[0] - 1.5 * ahead, to[1] - 1.5 * down];
  line(sheet, look, from, back);
  area(sheet, `fill ${tone}`, to, [back[0] - down, back[1] + ahead], [back[0] + down, back[1] - ahead]);
}

/** Fencing numbers get their room first, then the labels of harm and of refusals, then the others. */
export function nameArrows(sheet: Sheet, lines: readonly Line[]): void {
  for (const line of lines) numberArrow(sheet, line, lines);
  const labelled = lines.filter(({ arrow }) => arrow.label !== undefined);
  const kinds = [...groupBy(labelled, ({ arrow }) => arrow.label).values()];
  for (const same of kinds.sort(([a], [b]) => Number(matters(b!.arrow)) - Number(matters(a!.arrow)))) {
    // Labelling each of many would bury the arrows.
    if (same.length > mostLabelled || sheet.room.explains)
      same.some((line) => nameArrow(sheet, line, line.arrow.label));
    else for (const line of same) nameArrow(sheet, line, line.arrow.label);
    if (same.some((line) => line.isLabelled) || same.some((line) => nameArrow(sheet, line, line.arrow.short))) continue;
    if (!sheet.room.explains && matters(same[0]!.arrow)) same.some((line) => writeAtTip(sheet, line));
  }
}

const mostLabelled = 3;

/** Says once what the plain arrows of each kind are, and leaves those without a label to the legend. */
export function explainArrows(sheet: Sheet, lines: readonly Line[]): void {
  const shown = lines.filter(({ arrow, hasArrived }) => hasArrived || arrow.arrivedMs === null);
  for (const same of groupBy(shown, ({ arrow }) => `${lookOf(arrow)} ${wordsOf(arrow)}`).values()) {
    const { arrow, hasArrived } = same[0]!;
    const text = wordsOf(arrow);
    const style = { size: smallest, look: `halo ${arrow.tone}` };
    const isSaid = (line: Line) =>
      write(sheet, [text], [...spotsBeside(line, 1, 6), ...spotsBeside(line, -1, 6)], style);
    const isLabelled = same.some((line) => line.isLabelled) || same.some(isSaid);
    const draw = (canvas: Canvas, { x: left, y, width, height }: Box) => {
      const at = left + width - 7;
      drawArrow(canvas, { arrow, hasArrived, boxes: [], from: [at, y - 2], to: [at, y + height] }, 0.75);
    };
    mention(sheet, { look: lookOf(arrow), text, atMs: arrow.arrivedMs ?? arrow.sentMs, isLabelled, draw });
  }
}

function lookOf({ tone, refused = false, arrivedMs }: Arrow): string {
  return `arrow ${tone} ${refused} ${arrivedMs === null}`;
}

function wordsOf({ label, says = 'message', arrivedMs }: Arrow): string {
  return label || (arrivedMs === null ? `${says} is lost` : says);
}

function matters({ tone, refused = false }: Arrow): boolean {
  return refused || tone === 'harm';
}

function along({ from, to }: Line, part: number): Point {
  return [from[0] + (to[0] - from[0]) * part, from[1] + (to[1] - from[1]) * part];
}

function numberArrow(sheet: Sheet, own: Line, lines: readonly Line[]): void {
  const { arrow, from, boxes } = own;
  if (arrow.number === undefined) return;
  // Messages sent to several recipients at once share one line.
  const group = lines.filter((line) => line.arrow.from === arrow.from && Math.abs(line.from[0] - from[0]) < 4);
  const besides = [...boxes, ...group.flatMap((line) => line.boxes)];
  const spots = [0.4, 0.55, 0.7, 0.25, 0.85, 0.6].map((part) => along(own, part));
  drawNumber(sheet, arrow.number, spots, besides);
}

function nameArrow(sheet: Sheet, line: Line, text: string | undefined): boolean {
  const { arrow, to, hasArrived } = line;
  // A lost message goes no further.
  if (!hasArrived && arrow.arrivedMs !== null) return false;
  const { explains } = sheet.room;
  const { left, right } = sheet.plan.axis;
  // Further left, it would stand among the names.
  const within = explains ? { x: left, y: 0, width: right - left, height: sheet.room.height } : undefined;
  const wording = { size: explains ? smallest : sheet.plan.isWide ? 16 : 14, look: labelLookOf(arrow), within };
  const writeOn = (side: 1 | -1) =>
    write(sheet, [text], spotsBeside(line, side, explains ? 7 : 12), wording) !== undefined;
  line.isLabelled = writeOn(1) || (arrow.refused === true && writeOnTarget(sheet, arrow, to[0])) || writeOn(-1);
  return line.isLabelled;
}

function labelLookOf({ refused, tone }: Arrow): string {
  return `strong halo ${refused ? 'ink' : tone}`;
}

function spotsBeside(line: Line, side: 1 | -1, gap: number): TextAnchor[] {
  const { from, to } = line;
  // The flatter the arrow, the further away its label must be.
  const slant = Math.abs((to[0] - from[0]) / (to[1] - from[1] || 1));
  const away = gap + Math.min(3, slant) * 15;
  return [0.75, 0.88, 0.3, 0.5, 0.65, 0.95].map((part) => {
    const [at, y] = along(line, part);
    return [at + side * away, y + 5, side === 1 ? 'start' : 'end'];
  });
}

/** Without a legend, overlapping its neighbours is better than leaving the label out. */
function writeAtTip(sheet: Sheet, { arrow, to, hasArrived }: Line): boolean {
  const spots: TextAnchor[] = [
    [to[0] + 13, to[1] + 3],
    [to[0], to[1] + 15, 'middle'],
  ];
  const style = { size: smallest, look: labelLookOf(arrow), isName: true, isOnBar: true };
  return hasArrived && write(sheet, [arrow.short ?? arrow.label], spots, style) !== undefined;
}

/** A refusal's label may also go on the lane that refused, unless that is hatched. */
function writeOnTarget(sheet: Sheet, arrow: Arrow, at: number): boolean {
  const place = lanePosition(sheet, arrow.to);
  const on = place && sheet.bars.find((bar) => bar.y === place.y && bar.x < at && bar.x + bar.width >= at);
  const isHatched = place?.lane.spans.some(
    ({ look, fromMs, toMs }) => look === 'ghost' && fromMs <= arrow.sentMs && toMs > arrow.sentMs,
  );
  if (!on || isHatched) return false;
  const spot: TextAnchor = [on.x + on.width - 8, on.y + on.height / 2 + 5, 'end'];
  const style = { size: sheet.plan.isWide ? 14 : smallest, look: 'strong ink', within: on, isOnBar: true };
  return write(sheet, [arrow.label, arrow.short], [spot], style) !== undefined;
}
