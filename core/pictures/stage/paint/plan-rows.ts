/** The plan that runs from top to bottom, with a row for each tier. */
import { sum } from '../../../collections/sum.ts';
import type { Box } from '../../shapes/shape.ts';
import { divide } from './divide.ts';
import { partRoom, partWeight } from './parts/table.ts';
import { isDisk, isStanding } from './parts/value.ts';
import { phoneWidth } from './phone.ts';
import { partsInBox } from './plan-across.ts';
import { type Sizes, tight, zookeeperRows } from './sizes.ts';
import type { PanelBox, Stage, StageBox, StagePart } from '../stage.ts';

/** The length of a wire between two rows. A `fair` one has room for a message and its answer. */
export const wireLengths = { shortest: 22, fair: 44, longest: 104 };

function rowsOf({ boxes }: Stage): StageBox[][] {
  return ['service', 'client', 'resource'].map((tier) => boxes.filter((box) => box.tier === tier));
}

export function rowHeights(stage: Stage, sizes: Sizes, width: number): number[] {
  return rowsOf(stage).map((row) => rowHeight(stage, row, sizes, width));
}

/** @returns by row, how much spare height its things can use in a story. */
export function growthOf(stage: Stage): number[] {
  const ofPart = (part: StagePart) => partRoom(part).growth ?? 0;
  const ofBox = (box: StageBox) => ('parts' in box ? box.parts.map(ofPart) : box.kind === 'zookeeper' ? 50 : 0);
  return rowsOf(stage).map((row) => (stage.isStory ? Math.max(0, ...row.flatMap(ofBox)) : 0));
}

export function grownRows(stage: Stage, { width, height }: Box, sizes: Sizes): number[] {
  const growth = growthOf(stage);
  const spare = Math.max(0, height - tiersHeight(stage, sizes, width, wireLengths.fair));
  // The wires get a quarter of what is spare.
  const share = Math.min(1, (0.75 * spare) / Math.max(1, sum(growth)));
  return rowHeights(stage, sizes, width).map((least, row) => least + share * growth[row]!);
}

export function tiersHeight(stage: Stage, sizes: Sizes, width: number, wire: number): number {
  const heights = rowHeights(stage, sizes, width).filter((height) => height > 0);
  return sum(heights) + (heights.length - 1) * wire;
}

export function framesInTiers(stage: Stage, room: Box, heights: readonly number[]): Map<string, Box> {
  const wire = (room.height - sum(heights)) / Math.max(1, heights.filter((height) => height > 0).length - 1);
  const frames = rowsOf(stage).flatMap((row, index) => {
    const y = room.y + sum(heights.slice(0, index).map((height) => height && height + wire));
    return sideBySide(row, { ...room, y, height: heights[index]! }, room.width < phoneWidth ? 6 : 12);
  });
  return new Map(frames);
}

function sideBySide(boxes: readonly StageBox[], row: Box, gap: number): [string, Box][] {
  return divide(row, boxes.map(weightOf), gap).map((frame, i) => [boxes[i]!.id, frame]);
}

function weightOf(box: StageBox): number {
  if (box.kind === 'zookeeper') return box.sessions.length > 0 || box.pool ? 8 : 5;
  if (box.kind === 'panel') return Math.max(4, sum(box.parts.map(partWeight)));
  return box.kind === 'crowd' || box.parts[0]?.is === 'parcels' ? 2 : 1;
}

function rowHeight(stage: Stage, row: readonly StageBox[], sizes: Sizes, width: number): number {
  const heights = row.map((box) => {
    if (box.kind === 'panel') return panelHeight(box, sizes, isInline(box, row.length, width));
    if (box.kind === 'crowd') return sizes.head + 3 * sizes.line;
    if (box.kind === 'card' && row.length === 1 && box.parts[0]?.is !== 'votes') return sizes === tight ? 48 : 66;
    if (box.kind === 'card')
      return (sizes === tight ? 40 : 62) + (partsInBox(stage, box, false).length > 0 ? 2 * sizes.line : 0);
    const { znodes, sessions, servers } = zookeeperRows(sizes);
    const has = (list: readonly unknown[]) => Number(list.length > 0);
    const content = box.pool ? 4 * sizes.line : znodes * has(box.znodes);
    return sizes.head + content + sessions * has(box.sessions) + servers * has(box.servers) + 4;
  });
  return Math.max(0, ...heights);
}

/** Whether a panel has its name and its parts in one row. */
export function isInline({ tier, parts }: PanelBox, count: number, width: number): boolean {
  return tier === 'resource' && width / count >= 300 && !parts.some((part) => 'shelf' in part || isStanding(part));
}

function panelHeight({ parts }: PanelBox, sizes: Sizes, hasOneRow: boolean): number {
  const isTall = parts.some((part) => partRoom(part).isTall) || parts.some(isDisk);
  const body = sizes === tight ? (isTall ? 44 : 34) : isTall ? 84 : 52;
  const label = parts.some(({ is }) => is === 'slots') ? 12 : 0;
  return sizes.head + (hasOneRow ? sizes.padding - 4 : body + label);
}
