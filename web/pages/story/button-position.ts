/** Finds room in a figure for the buttons that offer a fault. */
import { xOf } from '../../../core/frame/figure/axis.ts';
import type { Arrow } from '../../../core/frame/figure/figure.ts';
import type { FigureGeometry, LanePosition } from '../../../core/frame/figure/plan.ts';
import { type Box, textWidth, touch } from '../../../core/frame/figure/shape.ts';
import type { Point, Sheet } from '../../../core/frame/figure/sheet.ts';
import type { OfferArrow } from '../../../lessons/kit/story/story.ts';

export interface OfferButton {
  words: string;
  /** The centre that it should have, if that covers nothing. */
  near: Point;
}

const height = 38;
const margin = 5;
const gridPx = 6;
const reachPx = 48;
/** The page's font is narrower than `textWidth` assumes. */
const widthOf = (words: string): number => 0.92 * textWidth(words, 15) + 27;

/** @returns the point just after a lane's content. */
export function afterLane({ axis }: FigureGeometry, { lane, y, height }: LanePosition, words: string): Point {
  const shown = lane.spans.filter(({ look }) => look !== 'none').map(({ toMs }) => toMs);
  const half = widthOf(words) / 2;
  return [Math.min(xOf(axis, Math.max(0, ...shown)) + 14 + half, axis.right - half), y + height / 2];
}

/** @returns the middle of an offer's arrow, if the figure has it. */
export function atArrow(
  { axis, places }: FigureGeometry,
  arrows: readonly Arrow[],
  { from, nth }: OfferArrow,
): Point | undefined {
  const lost = arrows.filter((arrow) => arrow.from === from).sort((a, b) => a.sentMs - b.sentMs)[nth - 1];
  if (!lost) return undefined;
  const middles = new Map(places.map(({ lane, y, height }) => [lane.id, y + height / 2]));
  const y = ((middles.get(lost.from) ?? 0) + (middles.get(lost.to) ?? 0)) / 2;
  return [xOf(axis, (lost.sentMs + (lost.arrivedMs ?? lost.sentMs)) / 2), y];
}

/**
 * Gives each button the nearest place that covers nothing of the figure and no other button. It moves up or down by at most `reachPx`, so that
 * it stays with its lane. If there is no such place, it covers as little as it can.
 */
export function placeButtons<T extends OfferButton>(sheet: Sheet, buttons: readonly T[]): (T & { box: Box })[] {
  const placed: (T & { box: Box })[] = [];
  for (const button of buttons) {
    const essential = [...sheet.taken, ...placed.map(({ box }) => box)];
    const neighbourXs = buttons.flatMap(({ near: [x, y] }) => (Math.abs(y - button.near[1]) < height ? [x] : []));
    placed.push({ ...button, box: bestBox(sheet, button, essential, neighbourXs) });
  }
  return placed;
}

/** @param neighbourXs where the buttons of its row belong. Moving past one would put it beside the wrong arrow. */
function bestBox(
  { plan, bars, lines }: Sheet,
  { words, near: [nearX, nearY] }: OfferButton,
  essential: Box[],
  neighbourXs: number[],
): Box {
  const width = widthOf(words);
  let best = { cost: Infinity, box: { x: nearX - width / 2, y: nearY - height / 2, width, height } };
  for (let dy = -reachPx; dy <= reachPx; dy += gridPx) {
    const y = nearY + dy - height / 2;
    if (y < 0 || y + height > plan.bottom) continue;
    const row = { x: 0, y: y - margin, width: Infinity, height: height + 2 * margin };
    const inRow = (boxes: readonly Box[]) => boxes.filter((box) => touch(box, row));
    const [texts, others] = [inRow(essential), inRow([...bars, ...lines])];
    for (let x = plan.axis.right - width; x >= 0; x -= gridPx) {
      const padded = { ...row, x: x - margin, width: width + 2 * margin };
      const isPastNeighbour = neighbourXs.some((other) => (other - nearX) * (x + width / 2 - other) > 0);
      const distance = Math.abs(x + width / 2 - nearX) + 3 * Math.abs(dy) + (isPastNeighbour ? width : 0);
      if (distance >= best.cost) continue;
      const cost = distance + 100 * (4 * coveredArea(padded, texts) + coveredArea(padded, others));
      if (cost < best.cost) best = { cost, box: { x, y, width, height } };
    }
  }
  return best.box;
}

function coveredArea(a: Box, boxes: readonly Box[]): number {
  const overlap = (from: number, size: number, otherFrom: number, otherSize: number) =>
    Math.max(0, Math.min(from + size, otherFrom + otherSize) - Math.max(from, otherFrom));
  return boxes.reduce((sum, b) => sum + overlap(a.x, a.width, b.x, b.width) * overlap(a.y, a.height, b.y, b.height), 0);
}
