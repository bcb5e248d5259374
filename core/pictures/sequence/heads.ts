/** The names above the lifelines. */
import { sum } from '../../collections/sum.ts';
import { rect } from '../shapes/canvas.ts';
import { fonts } from './measure.ts';
import { leftWithin, type SequenceSheet } from './sequence-sheet.ts';
import type { Sequence } from './sequence.ts';
import { blockOf, breakCosts, drawBlock, type TextBlock } from './text-block.ts';

interface ColumnHead {
  name: TextBlock;
  settings: TextBlock | undefined;
  width: number;
}

export interface ColumnHeads {
  heads: ColumnHead[];
  /** Names that don't fit side by side take turns on several levels. */
  levels: number;
  /** The room that they need before each lifeline, and after the last. */
  leastGaps: number[];
}

const spacing = 4;
/** Leaves room for a band on an outer lifeline. */
const leastMargin = 17;

/** @param left the width of the times, which the first name may overhang. */
export function planHeads({ columns }: Sequence, left: number, width: number): ColumnHeads {
  const share = width / Math.max(1, columns.length);
  const padding = share < 110 ? 5 : 9;
  const leastWidth = Math.min(0.55 * share, 88);
  const plan = (levels: number, room: number, mostRoom: number): ColumnHeads => {
    const heads = columns
      .map((column) => headOf(column, room, mostRoom))
      .map((head) => ({ ...head, width: Math.max(leastWidth, head.width + 2 * padding) }));
    return { heads, levels, leastGaps: leastGapsOf(heads, levels, left) };
  };
  const mostLevels = Math.max(1, Math.min(4, Math.ceil(columns.length / 2)));
  for (let levels = 1; levels <= mostLevels; levels++)
    for (const part of [1, 0.8, 0.5]) {
      const planned = plan(levels, part * levels * share - 2 * padding, width / 2);
      if (sum(planned.leastGaps) <= width) return planned;
    }
  // Only now do words break.
  for (let room = width / 2; ; room *= 0.9) {
    const planned = plan(mostLevels, room, room);
    if (sum(planned.leastGaps) <= width || room < 20) return planned;
  }
}

/** @param mostRoom up to this, it grows to keep its words whole. @returns it without padding. */
function headOf(column: Sequence['columns'][number], room: number, mostRoom: number): ColumnHead {
  const wrap = (text: string, within: number, font: TextBlock['font']): TextBlock => {
    const block = blockOf(text, within, font);
    const isTidy = block.lines.length <= 3 && block.cost < block.lines.length + breakCosts.key;
    return isTidy || within >= mostRoom ? block : wrap(text, within + 6, font);
  };
  const name = wrap(column.name, room, fonts.bold);
  const settings = column.settings ? wrap(column.settings, Math.max(room, name.width), fonts.small) : undefined;
  return { name, settings, width: Math.max(name.width, settings?.width ?? 0) };
}

function leastGapsOf(heads: readonly ColumnHead[], levels: number, left: number): number[] {
  const gaps = [left + leastMargin, ...heads.map((_, index) => (index < heads.length - 1 ? 20 : leastMargin))];
  const widen = (first: number, end: number, room: number): void => {
    const lack = Math.max(0, room - sum(gaps.slice(first, end)));
    for (let at = first; at < end; at++) gaps[at]! += lack / (end - first);
  };
  for (const [index, { width }] of heads.entries()) {
    const next = heads[index + levels];
    widen(0, index + 1, width / 2);
    if (next) widen(index + 1, index + levels + 1, (width + next.width) / 2 + spacing);
  }
  for (const [index, { width }] of [...heads.entries()].reverse()) widen(index + 1, gaps.length, width / 2);
  return gaps;
}

/** @returns the middle of each. */
export function drawHeads(sheet: SequenceSheet, { heads, levels }: ColumnHeads, withSettings = false): number[] {
  const xs = [...sheet.lifelines.values()];
  const heights = heads.map(({ name, settings }) => name.height + (withSettings && settings ? settings.height : 0));
  const levelHeights = Array.from(
    { length: levels },
    (_, level) => Math.max(0, ...heights.filter((__, index) => index % levels === level)) + 12 + spacing,
  );
  const top = sheet.y;
  sheet.y += sum(levelHeights);
  return heads.map(({ name, settings, width }, index) => {
    const x = leftWithin({ left: 0, right: sheet.right }, xs[index]!, width);
    const y = top + sum(levelHeights.slice(0, index % levels));
    const height = levelHeights[index % levels]! - spacing;
    const textTop = y + (height - heights[index]!) / 2;
    rect(sheet, 'lit thinnest', { x, y, width, height }, 6);
    drawBlock(sheet, 'ink', name, [x + width / 2, textTop]);
    if (withSettings && settings) drawBlock(sheet, 'done', settings, [x + width / 2, textTop + name.height]);
    return y + height / 2;
  });
}
