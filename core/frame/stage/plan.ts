import type { Box } from '../figure/shape.ts';
import { columnsOf, framesAcross, partsInBox, suitsAcross } from './plan-across.ts';
import { codeGroups, codeWidth, planCode, type PlannedListing, type CodeOwner, reservedForCode } from './plan-code.ts';
import { pathFrames, pathOf } from './plan-path.ts';
import type { PanelBox, Stage, StageBox, StagePart } from './stage.ts';
import { ticketFrames } from './plan-tickets.ts';
import { shownLineCount } from './window.ts';

export interface StageSize {
  width: number;
  height: number;
}

/** Where the boxes go. It depends on the run and the size, never on the position, so no box moves while stepping. */
export interface StagePlan extends StageSize {
  frames: ReadonlyMap<string, Box>;
  /** The tiers are columns, not rows. */
  isAcross: boolean;
  /** Smaller type and less padding. */
  isTight: boolean;
  sizes: Sizes;
  /** From the middle of a wire to each of its two lanes. In rows, a wire has one lane, and this is 0. */
  lane: number;
  /** The size of a travelling call. */
  dotRadius: number;
  listings: PlannedListing[];
  /** Whether a store that stands in a row lists its code in its box. */
  showsCode: boolean;
  /** The room that is left free for the statechart. */
  chart?: Box;
  /** Where the chart doesn't fit beside the code, it takes the place of both cards and code. */
  hidesCards: boolean;
}

export interface PlanOptions {
  /** By default, a stage shows code if it has steps. */
  code?: boolean;
  /** With `auto`, only if nothing has to give way to it. */
  chart?: boolean | 'auto';
}

export interface Sizes {
  /** Font sizes. Nothing is set smaller than 13. */
  name: number;
  text: number;
  code: number;
  /** The heights of a box's heading and of a line of code. */
  head: number;
  line: number;
  padding: number;
}

const roomy: Sizes = { name: 17, text: 14, code: 14, head: 38, line: 24, padding: 14 };
const tight: Sizes = { name: 14, text: 13, code: 13, head: 24, line: 17, padding: 8 };
/** The length of a wire between two rows. A `fair` one has room for a message and its answer. */
const wireLengths = { shortest: 22, fair: 44, longest: 104 };
const chartRoom = { width: 370, height: 214, leastHeight: 176 };
/** The labels of a step's messages need this width to fit between columns. */
const acrossFrom = 620;
const [tallestAcross, tallestInStory] = [350, 470];
/** Under a story's boxes, for their captions. */
export const captionRoom = 24;

/** Puts the system on top, and the code and the chart side by side under it. */
export function planStage(
  whole: Stage,
  size: StageSize,
  { code = whole.steps.length > 0, chart = false }: PlanOptions = {},
): StagePlan {
  const stage = code ? whole : withoutPanelCode(whole);
  const { width, height } = size;
  const isPhone = width < 520;
  const isWide = width >= acrossFrom || stage.cascade !== undefined || fitsNarrowColumns(stage);
  const path = pathOf(stage);
  const hasColumns = path !== undefined || (isWide && (stage.line !== undefined || suitsAcross(stage)));
  const isAcross = stage.steps.length > 0 || code ? hasColumns : stage.wires.length > 0;
  const groups = code ? listedGroups(stage, isAcross) : [];
  const widest = Math.max(0, ...groups.map((owners) => codeWidth(owners)));
  const listingWidth = chart ? Math.min(width - chartRoom.width - 8, Math.max(320, widest + 70)) : width;
  const listings = planCode(groups, listingWidth, isPhone);
  const least = isAcross
    ? leastAcross(stage, isPhone)
    : tiersHeight(stage, tight, width, chart ? wireLengths.fair : wireLengths.shortest);
  const reserved = Math.min(
    reservedForCode(listedGroups(stage, isAcross), width),
    height - least - (isAcross ? captionRoom : 4),
  );
  const codeHeight =
    stage.isStory && code ? Math.max(reserved, listings.leastHeight ?? listings.height) : listings.height;
  const lower = Math.max(codeHeight, chart ? Math.max(chartRoom.height, height * (isAcross ? 0.46 : 0.4)) : 0);
  const gap = stage.isStory && (isAcross || !code) && !chart ? captionRoom : lower === 0 ? 0 : isPhone ? 4 : 12;
  const fits = widest <= listingWidth && least + gap + lower <= height;
  if (chart === 'auto' && !(fits && listings.showsAll)) return planStage(stage, size, { code });
  if (chart && !fits) return planFlipped(stage, size, code);

  // A story shortens the wires between its rows, rather than have its type scaled down.
  const squeezed = stage.isStory && !isAcross ? tiersHeight(stage, tight, width, wireLengths.shortest / 2) : least;
  const free = code || stage.steps.length > 0 ? Math.max(squeezed, height - lower - gap) : height;
  const isTight = isPhone || (!isAcross && tiersHeight(stage, roomy, width, wireLengths.fair) > free);
  const tallest = stage.isStory ? tallestInStory : tallestAcross;
  const most = isAcross
    ? tallest
    : tiersHeight(stage, isTight ? tight : roomy, width, wireLengths.longest) + sum(growthOf(stage));
  const system = { x: 0, y: Math.max(0, free - most) / 2, width, height: Math.min(free, most) };
  const under = { x: 0, y: system.y + system.height + gap, width: listingWidth, height: lower };
  const placed = listings.place(under);
  const hasLargeCode = placed.every(({ owners, frame }) => codeWidth(owners, roomy.code) + 60 <= frame.width);
  const sizes = isTight ? tight : { ...roomy, code: hasLargeCode ? roomy.code : tight.code };
  return {
    width,
    height: free + gap + lower,
    frames: framesOf(stage, system, sizes, isAcross, path),
    isAcross,
    isTight,
    sizes,
    lane: isAcross ? laneOf(stage, isTight) : 0,
    dotRadius: dotRadiusOf(stage) * (isTight ? 0.68 : 1),
    listings: placed,
    showsCode: code,
    ...(chart && { chart: { ...under, x: listingWidth + 8, width: width - listingWidth - 8 } }),
    hidesCards: false,
  };
}

function framesOf(
  stage: Stage,
  room: Box,
  sizes: Sizes,
  isAcross: boolean,
  path: ReturnType<typeof pathOf>,
): Map<string, Box> {
  if (stage.line) return ticketFrames(stage, room, sizes.head, isAcross);
  if (isAcross && path) return pathFrames(path, room);
  return isAcross ? framesAcross(stage, room, sizes.head) : framesInTiers(stage, room, grownRows(stage, room, sizes));
}

/** A remedy that gives a store a check must not resize it, unless that check is drawn. */
function withoutPanelCode(stage: Stage): Stage {
  return { ...stage, boxes: stage.boxes.map((box) => (box.kind === 'panel' ? { ...box, listing: undefined } : box)) };
}

/** Dots need less room between columns than labels do. Three cards, or two with znodes, still need a row. */
function fitsNarrowColumns(stage: Stage): boolean {
  if (stage.ledger) return true;
  const hasZnodes = stage.boxes.some((box) => box.kind === 'zookeeper' && !box.hidesRecipe);
  const cards = stage.boxes.filter(({ kind }) => kind === 'card');
  return stage.clock !== undefined && columnsOf(stage).length <= 3 && cards.length <= (hasZnodes ? 1 : 2);
}

/** In rows, a store has its code in its own box. */
function listedGroups({ boxes, wires }: Stage, isAcross: boolean): CodeOwner[][] {
  const [cards, stores] = [boxes.filter(({ tier }) => tier === 'code'), boxes.filter(({ tier }) => tier !== 'code')];
  return [...codeGroups(cards, wires), ...(isAcross ? codeGroups(stores) : [])];
}

/** The chart gets the row of the cards, with all the height that the other rows can spare. */
function planFlipped(stage: Stage, { width, height }: StageSize, code: boolean): StagePlan {
  const [above = 0, , below = 0] = rowHeights(stage, tight, width);
  const [over = 0, under = 0] = [above, below].map((row) => row && row + wireLengths.shortest + 2);
  const chart = { x: 0, y: over, width, height: Math.max(chartRoom.leastHeight, height - over - under) };
  const size = { width, height: over + chart.height + under };
  const frames = framesInTiers(stage, { x: 0, y: 0, ...size }, [above, chart.height, below]);
  return {
    ...planStage(stage, size, { code }),
    ...size,
    frames,
    isAcross: false,
    isTight: true,
    sizes: tight,
    lane: 0,
    listings: [],
    chart,
    hidesCards: true,
  };
}

function leastAcross(stage: Stage, isPhone: boolean): number {
  if (isPhone) return 160;
  return Math.max(220, ...columnsOf(stage).map(({ length }) => roomy.head + length * 52));
}

function laneOf(stage: Stage, isTight: boolean): number {
  const isStacked = columnsOf(stage).some(({ length }) => length > 1);
  return isStacked ? (isTight ? 10 : 13) : isTight ? 15 : 21;
}

/** The more calls there can be at once, the smaller each is. */
function dotRadiusOf({ boxes, steps, clock }: Stage): number {
  if (clock || boxes.some(({ kind }) => kind === 'crowd')) return 5.5;
  const hasThreads = boxes.some((box) => box.kind === 'card' && box.parts.some(({ is }) => is === 'threads'));
  return hasThreads || steps.length > 0 ? 7 : 12;
}

function rowsOf({ boxes }: Stage): StageBox[][] {
  return ['above', 'code', 'below'].map((tier) => boxes.filter((box) => box.tier === tier));
}

function rowHeights(stage: Stage, sizes: Sizes, width: number): number[] {
  return rowsOf(stage).map((row) => rowHeight(stage, row, sizes, width));
}

/** @returns by row, how much spare height its things can use in a story. */
function growthOf(stage: Stage): number[] {
  const ofPart = (part: StagePart) =>
    part.is === 'clock' || 'shelf' in part
      ? 110
      : ['votes', 'parcels', 'price', 'bills'].includes(part.is) || 'on' in part
        ? 40
        : 0;
  const ofBox = (box: StageBox) => ('parts' in box ? box.parts.map(ofPart) : box.kind === 'zookeeper' ? 50 : 0);
  return rowsOf(stage).map((row) => (stage.isStory ? Math.max(0, ...row.flatMap(ofBox)) : 0));
}

function grownRows(stage: Stage, { width, height }: Box, sizes: Sizes): number[] {
  const growth = growthOf(stage);
  const spare = Math.max(0, height - tiersHeight(stage, sizes, width, wireLengths.fair));
  // The wires get a quarter of what is spare.
  const share = Math.min(1, (0.75 * spare) / Math.max(1, sum(growth)));
  return rowHeights(stage, sizes, width).map((least, row) => least + share * growth[row]!);
}

function tiersHeight(stage: Stage, sizes: Sizes, width: number, wire: number): number {
  const heights = rowHeights(stage, sizes, width).filter((height) => height > 0);
  return sum(heights) + (heights.length - 1) * wire;
}

function framesInTiers(stage: Stage, room: Box, heights: readonly number[]): Map<string, Box> {
  const wire = (room.height - sum(heights)) / Math.max(1, heights.filter((height) => height > 0).length - 1);
  const frames = rowsOf(stage).flatMap((row, index) => {
    const y = room.y + sum(heights.slice(0, index).map((height) => height && height + wire));
    return sideBySide(row, { ...room, y, height: heights[index]! }, room.width < 520 ? 6 : 12);
  });
  return new Map(frames);
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

/** Divides a row among things by their weights. */
export function divide(row: Box, weights: readonly number[], gap: number): Box[] {
  const unit = (row.width - gap * (weights.length - 1)) / sum(weights);
  return weights.map((weight, i) => ({
    ...row,
    x: row.x + unit * sum(weights.slice(0, i)) + gap * i,
    width: unit * weight,
  }));
}

function sideBySide(boxes: readonly StageBox[], row: Box, gap: number): [string, Box][] {
  return divide(row, boxes.map(weightOf), gap).map((frame, i) => [boxes[i]!.id, frame]);
}

const partWeights: Record<StagePart['is'], number> = {
  value: 3,
  clock: 4,
  rivals: 8,
  votes: 4,
  countdown: 4,
  entries: 5,
  slots: 5,
  threads: 5,
  tries: 4,
  retries: 4,
  stopwatch: 4,
  cache: 4,
  breaker: 4,
  meters: 5,
  queue: 3.6,
  gauge: 4,
  patience: 4,
  lookups: 4,
  parcels: 4,
  price: 4,
  stock: 5,
  report: 5,
  draft: 4,
  heartbeats: 4,
  page: 3,
  rounds: 5,
  count: 1.5,
  bills: 5,
  schedule: 4,
  outcomes: 2,
  instance: 3,
};

export function partWeight(part: StagePart): number {
  return part.is === 'slots' && part.queue ? partWeights.slots + partWeights.queue : partWeights[part.is];
}

/** It needs room for a value and the comparison that decided it. */
const isDisk = (part: StagePart): boolean => part.is === 'value' && part.on === 'disk';

function weightOf(box: StageBox): number {
  if (box.kind === 'zookeeper') return box.sessions.length > 0 || box.pool ? 8 : 5;
  if (box.kind === 'panel') return Math.max(box.listing ? 11 : 4, sum(box.parts.map(partWeight)));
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

/** The heights of the rows in ZooKeeper's box, under its heading. */
export function zookeeperRows(sizes: Sizes): { servers: number; znodes: number; sessions: number } {
  return sizes === tight ? { servers: 38, znodes: 30, sessions: 24 } : { servers: 50, znodes: 72, sessions: 36 };
}

/** A thing that is drawn in rows, too. */
export function isStanding(part: StagePart): boolean {
  return part.is === 'value' && (part.on === 'disk' || part.on === 'parcel');
}

/** Whether a panel has its name and its parts in one row. */
export function isInline({ tier, parts }: PanelBox, count: number, width: number): boolean {
  return tier === 'below' && width / count >= 300 && !parts.some((part) => 'shelf' in part || isStanding(part));
}

function panelHeight({ parts, listing }: PanelBox, sizes: Sizes, hasOneRow: boolean): number {
  const isTall = parts.some(({ is }) => is === 'slots' || is === 'entries') || (!listing && parts.some(isDisk));
  const body = sizes === tight ? (isTall ? 44 : 34) : isTall ? 84 : 52;
  const lines = shownLineCount(listing) * sizes.line;
  const label = parts.some(({ is }) => is === 'slots') ? 12 : 0;
  return sizes.head + (hasOneRow ? sizes.padding - 4 : body + label) + (lines > 0 ? lines + 4 : 0);
}
