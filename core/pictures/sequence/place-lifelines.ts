/** Shares a diagram's width among the gaps between its lifelines, so that the texts in them wrap least. */
import { sum } from '../../collections/sum.ts';
import type { BarLayout } from './bars.ts';
import { labelStyle, mostLabelCost, stopDistance } from './draw-message.ts';
import { noteStyle } from './draw-note.ts';
import { fonts, type SequenceFont } from './measure.ts';
import { clearance } from './sequence-sheet.ts';
import { isAcross, type Sequence } from './sequence.ts';
import { blockOf } from './text-block.ts';

/** The cost of one text, for a gap of any width. */
type Demand = (gap: number) => number;

/** The spare width is shared out in this many portions. */
const portions = 80;
/** A label looks better with this much more room than it needs. */
const comfort = 14;
/** The cost of a text that has to cover a lifeline. */
const overflowCost = 8;

/** @param leastGaps before each lifeline, and after the last. @param left the width of the times, which is part of the first gap. */
export function placeLifelines(
  sequence: Sequence,
  bars: BarLayout,
  leastGaps: readonly number[],
  left: number,
  width: number,
): Map<string, number> {
  const { columns } = sequence;
  const portion = (width - sum(leastGaps)) / portions;
  const share = (width - left) / Math.max(1, columns.length);
  const costs = demandsOf(sequence, bars).map((demands, index) =>
    Array.from({ length: portions + 1 }, (_, count) => {
      const gap = leastGaps[index]! + count * portion - (index === 0 ? left : 0);
      const isMargin = index === 0 || index === columns.length;
      const unevenness = gap / share - (isMargin ? Math.min(0.35, 50 / share) : 1);
      const cramped = isMargin ? 0 : Math.max(0, 50 - gap) / 2;
      return 2 * unevenness * unevenness + cramped + sum(demands.map((demand) => demand(gap)));
    }),
  );
  const counts = cheapestSplit(costs);
  let x = 0;
  return new Map(columns.map(({ id }, index) => [id, Math.round((x += leastGaps[index]! + counts[index]! * portion))]));
}

/** @returns for each gap, the texts that want room in it. */
function demandsOf({ columns, rows }: Sequence, { reachAt, labelsAt }: BarLayout): Demand[][] {
  const ids = columns.map(({ id }) => id);
  const demands: Demand[][] = [[], ...ids.map(() => [])];
  for (const [index, row] of rows.entries()) {
    const taken = (gap: number): number =>
      reachAt(index, ids[gap - 1] ?? '', 1) + reachAt(index, ids[gap] ?? '', -1) + 2 * clearance + 1;
    if (row.is === 'message') {
      const sender = ids.indexOf(row.from);
      const lane = ids.indexOf(row.to) > sender ? sender + 1 : sender;
      const { font, markRoom } = labelStyle(row);
      const cost = costByRoom(row.text, font);
      const padding = taken(lane) + markRoom + (row.course === 'arrives' ? stopDistance : 0);
      demands[lane]!.push((gap) => 0.85 * cost(gap - padding) + 0.15 * cost(gap - padding - comfort));
    } else if (!isAcross(row)) {
      const { font, padding } = noteStyle(row);
      const cost = costByRoom(row.text, font);
      for (const side of [0, 1])
        demands[ids.indexOf(row.column) + side]?.push((gap) => 0.2 * cost(2 * (gap - clearance) - padding));
    }
    for (const { column, text } of labelsAt(index)) {
      const cost = costByRoom(text, fonts.small);
      const right = ids.indexOf(column) + 1;
      const padding = taken(right);
      demands[right]?.push((gap) => 0.08 * cost(gap - padding));
    }
  }
  return demands;
}

function costByRoom(text: string, font: SequenceFont): Demand {
  const blocks = [blockOf(text, 500, font)];
  for (;;) {
    const { width } = blocks.at(-1)!;
    const narrower = blockOf(text, width - 1, font);
    if (narrower.cost > mostLabelCost || narrower.width >= width) break;
    blocks.push(narrower);
  }
  return (room) => blocks.find(({ width }) => width <= room)?.cost ?? Math.max(overflowCost, blocks[0]!.cost);
}

/** @param costs of each gap, by its number of portions. @returns the numbers that use all portions at the least cost. */
function cheapestSplit([first, ...others]: readonly number[][]): number[] {
  let best = first!.map((cost, count) => ({ cost, counts: [count] }));
  for (const costs of others)
    best = best.map((_, total, before) => {
      const costWith = (count: number): number => before[total - count]!.cost + costs[count]!;
      let chosen = 0;
      for (let count = 1; count <= total; count++) if (costWith(count) < costWith(chosen)) chosen = count;
      return { cost: costWith(chosen), counts: [...before[total - chosen]!.counts, chosen] };
    });
  return best.at(-1)!.counts;
}
