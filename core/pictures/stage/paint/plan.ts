import { sum } from '../../../collections/sum.ts';
import type { Box } from '../../shapes/shape.ts';
import { drawingOf, type DrawnStage } from './drawings.ts';
import { phoneWidth } from './phone.ts';
import { columnsOf, framesAcross, suitsAcross } from './plan-across.ts';
import { codeGroupsApart, codeWidth, narrowListing, planCode, storyCodeHeight } from './listings/plan-code.ts';
import { framesInTiers, grownRows, growthOf, rowHeights, tiersHeight, wireLengths } from './plan-rows.ts';
import type { DrawingPainter, StagePlan, StoryDrawing } from './scene.ts';
import { roomy, type Sizes, type StageSize, tight } from './sizes.ts';
import type { Stage } from '../stage.ts';

export type { StagePlan, StageSize };

export interface PlanOptions {
  /** By default, a stage shows code if it has steps. */
  code?: boolean;
  /** With `auto`, only if nothing has to give way to it. */
  chart?: boolean | 'auto';
  /** Required if the stage has a drawing, and otherwise ignored. */
  painter?: DrawingPainter | undefined;
}

const chartRoom = { width: 370, height: 214, leastHeight: 176 };
/** The labels of a step's messages need this width to fit between columns. */
const acrossFrom = 620;
const [tallestAcross, tallestInStory] = [350, 470];
/** Under a story's boxes, for their captions. */
export const captionRoom = 24;

/** Puts the system on top, and the code and the chart side by side under it. */
export function planStage(
  stage: DrawnStage,
  size: StageSize,
  { code = stage.steps.length > 0, chart = false, painter }: PlanOptions = {},
): StagePlan {
  const drawing = drawingOf(stage, painter);
  const { width, height } = size;
  const isPhone = width < phoneWidth;
  const isAcross = stage.steps.length > 0 || code ? hasColumns(stage, drawing, width) : stage.wires.length > 0;
  const groups = code ? codeGroupsApart(stage) : [];
  const widest = Math.max(0, ...groups.map((owners) => codeWidth(owners)));
  const wanted = stage.isRecorded ? 0 : Math.max(320, widest + 70);
  const listingWidth = chart ? Math.min(width - chartRoom.width - 8, wanted) : width;
  const listings = planCode(groups, listingWidth, isPhone);
  const least = isAcross
    ? leastAcross(stage, isPhone)
    : tiersHeight(stage, tight, width, chart ? wireLengths.fair : wireLengths.shortest);
  // A tall listing shows fewer lines, rather than squash the system. With no height to fit, it is as tall as it likes.
  const spare = height > 0 ? height - least - captionRoom : Infinity;
  const wantedHeight = stage.isStory && groups.length > 0 ? storyCodeHeight : listings.height;
  const codeHeight = Math.max(listings.leastHeight, Math.min(wantedHeight, spare));
  const lower = Math.max(codeHeight, chart ? Math.max(chartRoom.height, height * (isAcross ? 0.46 : 0.4)) : 0);
  const gap = stage.isStory && (isAcross || !code) && !chart ? captionRoom : lower === 0 ? 0 : isPhone ? 4 : 12;
  const fits = Math.min(widest, narrowListing) <= listingWidth && least + gap + lower <= height;
  if (chart === 'auto' && !(fits && listings.showsAll)) return planStage(stage, size, { code, painter });
  if (chart && !fits) return planFlipped(stage, size, { code, painter });

  // A story shortens the wires between its rows, rather than have its type scaled down.
  const squeezed = stage.isStory && !isAcross ? tiersHeight(stage, tight, width, wireLengths.shortest / 2) : least;
  const free = code || stage.steps.length > 0 ? Math.max(squeezed, height - lower - gap) : height;
  const isTight = isPhone || (!isAcross && tiersHeight(stage, roomy, width, wireLengths.fair) > free);
  const tallest = stage.isStory || stage.ownDrawing ? tallestInStory : tallestAcross;
  const most =
    isAcross || (stage.isStory && drawing?.framesInRows)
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
    frames: framesOf(stage, drawing, system, sizes, isAcross),
    isAcross,
    isTight,
    sizes,
    lane: isAcross ? laneOf(stage, isTight) : 0,
    dotRadius: dotRadiusOf(stage) * (isTight ? 0.68 : 1),
    listings: placed,
    showsCode: code,
    ...(chart && { chart: { ...under, x: listingWidth + 8, width: width - listingWidth - 8 } }),
    hidesCards: false,
    drawing: isAcross || drawing?.framesInRows ? drawing : undefined,
  };
}

function hasColumns(stage: Stage, drawing: StoryDrawing | undefined, width: number): boolean {
  const columns = drawing?.columns;
  if (columns === 'always') return true;
  return (width >= acrossFrom || fitsNarrowColumns(stage)) && (columns === 'ifWide' || suitsAcross(stage));
}

function framesOf(
  stage: Stage,
  drawing: StoryDrawing | undefined,
  room: Box,
  sizes: Sizes,
  isAcross: boolean,
): Map<string, Box> {
  if (isAcross) return drawing?.frames(room, sizes.head) ?? framesAcross(stage, room, sizes.head);
  return drawing?.framesInRows?.(room, sizes.head) ?? framesInTiers(stage, room, grownRows(stage, room, sizes));
}

/** Dots need less room between columns than labels do. Three cards, or two with znodes, still need a row. */
function fitsNarrowColumns(stage: Stage): boolean {
  const hasZnodes = stage.boxes.some((box) => box.kind === 'zookeeper' && !box.hidesRecipe);
  const cards = stage.boxes.filter(({ kind }) => kind === 'card');
  return stage.clock !== undefined && columnsOf(stage).length <= 3 && cards.length <= (hasZnodes ? 1 : 2);
}

/** The chart gets the row of the cards, with all the height that the other rows can spare. */
function planFlipped(stage: Stage, { width, height }: StageSize, options: PlanOptions): StagePlan {
  const [above = 0, , below = 0] = rowHeights(stage, tight, width);
  const [over = 0, under = 0] = [above, below].map((row) => row && row + wireLengths.shortest + 2);
  const chart = { x: 0, y: over, width, height: Math.max(chartRoom.leastHeight, height - over - under) };
  const size = { width, height: over + chart.height + under };
  const frames = framesInTiers(stage, { x: 0, y: 0, ...size }, [above, chart.height, below]);
  const plan = planStage(stage, size, options);
  return {
    ...plan,
    ...size,
    frames,
    isAcross: false,
    isTight: true,
    sizes: tight,
    lane: 0,
    listings: [],
    chart,
    hidesCards: true,
    drawing: plan.drawing?.framesInRows && plan.drawing,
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
