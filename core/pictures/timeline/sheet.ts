import { xOf } from './axis.ts';
import { type Canvas, type Mention, placeText, type Point, rect, type TextAnchor, textBox } from '../shapes/canvas.ts';
import type { LanePosition, TimelineGeometry, Room } from './plan.ts';
import { type Box, isInside, touch } from '../shapes/shape.ts';

/** A timeline under construction: its shapes so far, and the areas closed to text. */
export interface Sheet extends Canvas {
  plan: TimelineGeometry;
  room: Room;
  nowMs: number;
  /** Bars: only a bar's own label may overlap it. */
  bars: Box[];
  /** Arrows, edges and the playhead: only essential text may overlap these. */
  lines: Box[];
  /** Marks and other texts: nothing may overlap these. */
  taken: Box[];
  /** What a legend may have to explain. */
  mentions: Mention[];
  /** Where the grip is drawn. */
  handle?: Box;
}

export function mention(sheet: Sheet, mentioned: Mention): void {
  if (mentioned.text !== '') sheet.mentions.push(mentioned);
}

export interface TextStyle {
  size: number;
  look: string;
  /** The box it must fit in; the whole timeline by default. */
  within?: Box;
  /** It goes on a bar, which other texts may not. */
  isOnBar?: boolean;
  /** It may cover lines, and then gets the page's background. */
  isName?: boolean;
  /** It always gets that background. */
  isBacked?: boolean;
  /** The look of that background, on a bar of another colour. */
  backing?: string;
}

/** Writes the first text that fits at one of the spots. @returns its position, or undefined if none fits. */
export function write(
  sheet: Sheet,
  texts: readonly (string | undefined)[],
  spots: readonly TextAnchor[],
  { size, look, within, isOnBar = false, isName = false, isBacked = false, backing = 'backdrop' }: TextStyle,
): Box | undefined {
  const { width, height, explains } = sheet.room;
  for (const text of texts) {
    if (!text) continue;
    for (const [x, y, anchor = 'start'] of spots) {
      const box = textBox(text, x, y, size, anchor, /strong/.test(look));
      const isFree = ![...sheet.taken, ...(isName ? [] : sheet.lines)].some((other) => touch(box, other));
      // A timeline that explains itself pins the widths of its texts.
      const pinnedTo = explains ? box : undefined;
      const fits = hasRoom(box, anchor, { x: 0, y: 0, width, height }, within ?? pinnedTo);
      if (!fits || !isFree || (!isOnBar && sheet.bars.some((bar) => touch(box, bar)))) continue;
      const left = Math.max(0, box.x - 3);
      const padded = { ...box, x: left, width: Math.min(width, box.x + box.width + 3) - left };
      // Down to the baseline only: the tip of an arrow may be just below it.
      if (isBacked || sheet.lines.some((line) => touch(box, line)))
        rect(sheet, backing, isOnBar || backing !== 'backdrop' ? padded : { ...box, height: size }, 2);
      placeText(sheet, look, text, size, [x, y, anchor]);
      sheet.taken.push(box);
      return box;
    }
  }
  return undefined;
}

/** Whether it stays clear even in DejaVu, which is a fifth wider. A text with a box to fit in gets no such margin. */
function hasRoom(box: Box, anchor: string, timeline: Box, within?: Box): boolean {
  if (within) return isInside(box, within) && isInside(box, timeline);
  const more = 0.2 * box.width;
  const toTheLeft = anchor === 'end' ? more : anchor === 'middle' ? more / 2 : 0;
  return isInside({ ...box, x: box.x - toTheLeft, width: box.width + more }, timeline);
}

/** Leaves a gap on both sides of a label, so that the next one doesn't read as part of it. */
export function keepClear(sheet: Sheet, label: Box): void {
  sheet.taken.push({ ...label, x: label.x - 8, width: label.width + 16 });
}

/** @returns places for the label of a stretch: the preferred one, then after whatever is in its way, then at its end. */
export function spotsAlong(sheet: Sheet, [preferred, base]: Point, left: number, right: number): TextAnchor[] {
  const stretch = { x: left - 8, y: base - 8, width: right - left + 8, height: 8 };
  const ends = [...sheet.taken, ...sheet.lines].filter((box) => touch(box, stretch)).map((box) => box.x + box.width);
  const after = ends.filter((end) => end + 8 < right).sort((a, b) => a - b);
  const isCrowded = ends.some((end) => end <= preferred && preferred - end < 6);
  return [
    ...(isCrowded ? [] : [[preferred, base] as const]),
    ...after.map((end): TextAnchor => [end + 8, base]),
    [right, base, 'end'],
  ];
}

export function x(sheet: Sheet, atMs: number): number {
  return xOf(sheet.plan.axis, atMs);
}

export function lanePosition(sheet: Sheet, id: string): LanePosition | undefined {
  return sheet.plan.places.find(({ lane }) => lane.id === id);
}

const chip = { width: 20, height: 19, size: 13 };

/** A fencing number, on a chip that looks the same on the lock and in flight. It goes at the first centre with room. */
export function drawNumber(sheet: Sheet, number: number, centres: readonly Point[], besides: Box[], on?: Box): void {
  for (const [at, y] of centres) {
    const box = { x: at - chip.width / 2, y: y - chip.height / 2, width: chip.width, height: chip.height };
    const isFree = ![...sheet.taken, ...sheet.lines].some((other) => !besides.includes(other) && touch(box, other));
    const isOut = !isInside(box, { x: 0, y: 0, width: sheet.room.width, height: sheet.room.height });
    const isOff = on && (box.x < on.x + 2 || box.x + box.width > on.x + on.width - 2 || box.height > on.height + 1);
    if (!isFree || isOut || isOff || (!on && sheet.bars.some((bar) => touch(box, bar)))) continue;
    rect(sheet, 'fill ink', box, 5);
    placeText(sheet, 'strong onpill', String(number), chip.size, [at, y + 4.7, 'middle']);
    sheet.taken.push(box);
    return;
  }
}
