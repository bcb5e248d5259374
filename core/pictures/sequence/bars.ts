/** The bars and bands on the lifelines of a sequence diagram, and their labels. */
import { type Canvas, hatch, rect } from '../shapes/canvas.ts';
import { blockOnLifeline } from './draw-note.ts';
import { fonts } from './measure.ts';
import { type Direction, laneOf, type RowPlace, type SequenceSheet, type RowSides, widthOf } from './sequence-sheet.ts';
import { byRow, isBand, neutralTones, type Sequence, type SequencePeriod } from './sequence.ts';
import { blockOf, drawBlock } from './text-block.ts';

const barWidth = 10;
const bandWidth = 28;
const mostDepth = 2;

/** Higher layers cover lower ones. */
const looks: Readonly<Record<SequencePeriod['look'], { box: string; tone: string; layer: number }>> = {
  outage: { box: 'under', tone: 'done', layer: 0 },
  partition: { box: 'under', tone: 'doubtful', layer: 0 },
  works: { box: 'ground thinnest', tone: 'calls', layer: 1 },
  awaits: { box: 'ground thinnest', tone: 'calls', layer: 1 },
  keeps: { box: 'ground light thinnest', tone: 'done', layer: 2 },
  status: { box: 'ground light thinnest', tone: 'done', layer: 2 },
  holds: { box: 'fill edged', tone: 'holds', layer: 2 },
  waits: { box: 'ground thinnest', tone: 'waits', layer: 2 },
  doubts: { box: 'ground thinnest', tone: 'doubtful', layer: 2 },
  mistaken: { box: 'fill edged', tone: 'waits', layer: 2 },
  harms: { box: 'fill edged', tone: 'harm', layer: 2 },
};

/** A bar that begins during another of its look stands this far to its right. */
const indents: Partial<Record<SequencePeriod['look'], number>> = { works: 5, keeps: barWidth + 2 };

/** Its sides are relative to its lifeline. */
type PlacedBar = SequencePeriod & RowSides & { tone: string };

type BarLabel = PlacedBar & { text: string };

export interface BarLayout {
  placed: PlacedBar[];
  /** How far the bars of a row extend from a lifeline. */
  reachAt: (row: number, column: string, side: Direction) => number;
  /** Of the bars that begin at a row, or between two. */
  labelsAt: (place: number) => BarLabel[];
}

export function layOutBars({ periods, rows }: Sequence): BarLayout {
  const ends = new Map<string, number[]>();
  const covered: [number, PlacedBar][] = [];
  const placed = periods
    .toSorted((a, b) => a.from - b.from)
    .map((period) => {
      const { column, look, from, to } = period;
      const endByDepth = ends.get(`${look} ${column}`) ?? [];
      let depth = 0;
      while (depth < mostDepth && (endByDepth[depth] ?? from) > from) depth++;
      const half = (isBand(period) ? bandWidth : barWidth) / 2;
      const shift = depth * (indents[look] ?? 0);
      const note = rows[from];
      const shade = look === 'keeps' ? depth : look === 'status' && note?.is === 'note' ? note.shade : undefined;
      const tone = shade === undefined ? looks[look].tone : neutralTones[shade]!;
      const bar = { ...period, tone, left: shift - half, right: shift + half };
      // Rows that an identical bar covers already are skipped, so that many overlapping bars cost no more.
      const start = Math.max(from, endByDepth[depth] ?? from);
      for (let row = Math.ceil(start); row <= to; row++) covered.push([row, bar]);
      endByDepth[depth] = Math.max(start, to);
      ends.set(`${look} ${column}`, endByDepth);
      return bar;
    });
  const barsAt = byRow(covered);
  const reachAt: BarLayout['reachAt'] = (row, column, side) =>
    barsAt(row).reduce(
      (most, bar) => (bar.column === column ? Math.max(most, side > 0 ? bar.right : -bar.left) : most),
      0,
    );
  return { placed, reachAt, labelsAt: labelsOf(placed) };
}

function labelsOf(bars: readonly PlacedBar[]): BarLayout['labelsAt'] {
  const explained = new Set<string>();
  return byRow(
    bars.flatMap((bar) => {
      const { column, from, label, legend } = bar;
      const key = `${column} ${legend}`;
      const text = label ?? (explained.has(key) ? undefined : legend);
      explained.add(key);
      return text ? [[from, { ...bar, text }] as const] : [];
    }),
  );
}

export function drawBars(
  canvas: Canvas,
  { placed }: BarLayout,
  { lifelines }: SequenceSheet,
  places: readonly RowPlace[],
): void {
  for (const bar of placed.toSorted((a, b) => looks[a.look].layer - looks[b.look].layer)) {
    const { look, tone } = bar;
    const top = places[bar.from]?.anchor ?? places[Math.ceil(bar.from)]?.barsFrom;
    const bottom = places[bar.to]?.anchor ?? places[Math.floor(bar.to)]?.barsTo;
    if (top === undefined || bottom === undefined) continue;
    const area = { x: lifelines.get(bar.column)! + bar.left, y: top, width: widthOf(bar), height: bottom - top };
    rect(canvas, `${looks[look].box} ${tone}`, area, 2);
    if (isBand(bar)) hatch(canvas, `hatch thinly ${tone}`, area);
  }
}

const flagPadding = 5;

/** Draws a label as a flag at the top of its bar, where it takes no row. @returns undefined if it has no room there. */
export function drawFlag(
  sheet: SequenceSheet,
  { column, text, tone, ...bar }: BarLabel,
  side: Direction,
  top: number,
): RowSides | undefined {
  const x = sheet.lifelines.get(column)!;
  const lane = laneOf(sheet, column, side);
  const room = side > 0 ? lane.right - x - bar.right : x + bar.left - lane.left;
  const block = blockOf(text, room - 2 * flagPadding, fonts.small);
  const width = block.width + 2 * flagPadding;
  if (block.cost > 3 || width > room) return undefined;
  const left = side > 0 ? x + bar.right : x + bar.left - width;
  rect(sheet, `ground thinnest ${tone}`, { x: left, y: top, width, height: block.height + 2 }, 2);
  drawBlock(sheet, 'ink', block, [left + width / 2, top + 1]);
  sheet.y = Math.max(sheet.y, top + block.height + 2);
  return { left, right: left + width };
}

/** Draws a label below what is there: beside its bar if it can, or else on it. */
export function drawBarLabel(sheet: SequenceSheet, label: BarLabel): RowSides {
  const top = sheet.y + 3;
  const flag = drawFlag(sheet, label, 1, top) ?? drawFlag(sheet, label, -1, top);
  if (flag) return flag;
  const { block, left, width } = blockOnLifeline(sheet, label, fonts.small, 2 * flagPadding);
  rect(sheet, `ground thinnest ${label.tone}`, { x: left, y: top, width, height: block.height + 2 }, 2);
  drawBlock(sheet, 'ink', block, [left + width / 2, top + 1]);
  sheet.y = top + block.height + 2;
  return { left, right: left + width };
}
