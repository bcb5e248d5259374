import { notesHeight } from './plan-notes.ts';
import { axisOf, type Axis } from './axis.ts';
import type { Timeline, Lane, Span } from './timeline.ts';
import { textWidth, smallest } from '../shapes/shape.ts';

/** The space available to a timeline, and what to show in it. */
export interface Room {
  width: number;
  height: number;
  /** Draws the run up to here; all of it by default. */
  nowMs?: number;
  /** Another timeline, above or below this one, whose axis must line up with this one's. */
  beside?: Timeline;
  /** Leaves out all text, as on a card. */
  isCard?: boolean;
  /** Shows a line at `nowMs` with the time on it, and each lane's current status beside its name. */
  showsNow?: boolean;
  /** Shows only that line, which needs no room. */
  showsCursor?: boolean;
  /** For a reader who has nothing but the picture: every mark gets a label, or else an entry in a legend beneath. */
  explains?: boolean;
  /** The lane whose future is drawn as a question mark. */
  asks?: string;
  grip?: Grip | undefined;
}

/** The edge of a fault, which the reader can drag. */
export interface Grip {
  lane: string;
  atMs: number;
  /** On a pill above it: `16 s`. */
  label: string;
}

/** Where a lane’s bar is. */
export interface LanePosition {
  lane: Lane;
  y: number;
  height: number;
  /** The room above it for the brackets and labels of its faults. */
  faultRoom?: number;
}

export interface TimelineGeometry {
  places: readonly LanePosition[];
  axis: Axis;
  /** The vertical extent of the lanes. */
  top: number;
  bottom: number;
  /** Names go to the left of their lanes, not above them. */
  isWide: boolean;
  /** Font sizes of names, and of the text beside them. */
  nameSize: number;
  /** The heights of a wedge under a bar and of stairs above one. */
  wedge: number;
  stairs: number;
}

const wideFrom = 560;
/** The thickness of a waiter's line, as a fraction of a bar. */
export const thinPart = 0.36;

export function labelSize({ plan, room }: { plan: TimelineGeometry; room: Room }, { height }: LanePosition): number {
  return height >= 24 && plan.isWide && !room.explains ? 14 : smallest;
}

export function planOf(timeline: Timeline, room: Room): TimelineGeometry {
  const { width, height, beside, isCard = false, showsNow = false, explains = false } = room;
  const lanes = [...timeline.lanes, ...(beside?.lanes ?? [])];
  const hasLongName = timeline.keepsNames && lanes.some(({ name }) => textWidth(name, 17, true) > width * 0.3);
  const isWide = !isCard && width >= wideFrom && !hasLongName;
  const nameSize = width >= 700 ? 17 : isWide ? 15 : 14;
  const left = isWide ? columnOf(lanes, nameSize, room) : isCard ? 0 : 1;
  const hasPill = showsNow || room.grip !== undefined;
  const bottom = height - (isCard ? 1 : 22);
  const nameRoom = isWide || isCard ? 0 : nameSize + 6;
  const grids = gridPlaces(timeline.lanes, bottom, nameRoom, isCard);
  const timed = timeline.lanes.filter(({ cells }) => !cells);
  const top = (grids.at(-1)?.bottom ?? notesHeight(timeline, room)) + (isCard ? 1 : hasPill ? 34 : 4);
  const sizes = countSizes(timed, bottom - top, isCard ? 5 : isWide ? 11 : 7);
  return {
    top,
    bottom,
    isWide,
    nameSize,
    ...sizes,
    axis: axisOf(timeline, left, width - 1, beside?.endMs),
    places: [
      ...grids,
      ...placesOf(timed, lanesWithBands(timeline), { top, bottom, nameRoom, isCard, explains, ...sizes }),
    ],
  };
}

/** Cells have no time axis, so they go above the lanes that do, and get two thirds of the height. */
function gridPlaces(lanes: readonly Lane[], height: number, nameRoom: number, isCard: boolean) {
  const grids = lanes.filter(({ cells }) => cells);
  const each = (height * (isCard ? 0.75 : 0.66)) / Math.max(1, grids.length);
  return grids.map((lane, i) => {
    const [y, bottom] = [i * each + nameRoom + (isCard ? 1 : 4), (i + 1) * each];
    return { lane, y, height: Math.max(0, bottom - y - (isCard ? 3 : 8)), bottom };
  });
}

/** @returns the width of the names and of any text that may appear under them. */
function columnOf(lanes: readonly Lane[], size: number, { width, showsNow, explains }: Room): number {
  const widths = lanes.flatMap(({ name, qualifier = '', settings = [], spans, counts, rows }) => [
    textWidth(name, size, true),
    ...[qualifier, ...(explains ? settings : [])].map((text) => textWidth(text, smallest) - 6),
    ...(showsNow && rows === 1 ? spans.map(({ says }) => textWidth(says, 14)) : []),
    ...(counts ? [textWidth(`000 ${counts}`, 14)] : []),
  ]);
  return Math.min(Math.max(...widths, 60), width * 0.3) + 20;
}

/** Wedges and stairs get at most half of the height, however many there are, unless stairs are all there is. */
function countSizes(lanes: readonly Lane[], height: number, wedge: number): Pick<TimelineGeometry, 'wedge' | 'stairs'> {
  const wedges = lanes.filter((lane) => lane.wedges.length > 0).length;
  const flights = lanes.filter((lane) => lane.stairs.length > 0).length;
  const part = lanes.every(isOnlyCount) ? 0.9 : 0.28;
  const stairs = Math.min(110, (height * part) / Math.max(1, flights));
  return { wedge: Math.min(wedge, (height * 0.2) / Math.max(1, wedges) / wedgeRoom), stairs };
}

/** The room a wedge needs under its lane, including the gap above it, as a multiple of its thickness. */
const wedgeRoom = 1.4;

interface Sizes extends Pick<TimelineGeometry, 'top' | 'bottom' | 'wedge' | 'stairs'> {
  nameRoom: number;
  isCard: boolean;
  explains: boolean;
}

/** The tallest bars that leave some space between lanes; what is left over goes to stacks, or between the lanes. */
function placesOf(
  lanes: readonly Lane[],
  banded: ReadonlySet<string>,
  { top, bottom, nameRoom, isCard, explains, ...sizes }: Sizes,
): LanePosition[] {
  const counts = lanes.map(({ id, wedges, stairs }) => {
    const below = Math.max(wedges.length > 0 ? sizes.wedge * wedgeRoom : 0, banded.has(id) ? ownBandHeight : 0);
    return { above: stairs.length > 0 ? sizes.stairs : 0, below };
  });
  const counted = counts.reduce((sum, { above, below }) => sum + above + below, 0);
  // If not all names fit, lanes take priority.
  const named = (bottom - top - counted) / lanes.length >= nameRoom + 8 ? nameRoom : 0;
  const isRoomy = !isCard && (bottom - top - counted) / lanes.length >= nameRoom + 36;
  const faultRooms = lanes.map(({ faults }) => (faults && isRoomy ? faultHeight : 0));
  const around = counts.map(({ above, below }, i) => ({ above: above + named + faultRooms[i]!, below }));
  const extra = around.reduce((sum, { above, below }) => sum + above + below, 0);
  const stacks = lanes.filter(({ rows }) => rows > 1).length;
  const counters = lanes.filter(isOnlyCount).length;
  const gaps = lanes.length - 1 + 0.5;
  const freeWith = (bar: number) => bottom - top - extra - (lanes.length - stacks - counters) * bar;
  const air = explains ? (nameRoom > 0 ? 0.5 : 0.85) : nameRoom > 0 ? 0.35 : isCard ? 0.6 : 1.2;
  const bars = [36, 30, 26, 22, explains ? leastLabelledBar : 18, 15, 12, 9, 6].filter(
    (size) => size <= (isCard ? 18 : 36),
  );
  // A stack has many rows: it is worth several bars.
  const fits = (size: number, gap: number) => freeWith(size) >= (gaps * gap + 4 * stacks) * size;
  // A bar that can hold its label is worth narrower gaps.
  const bar = bars.find((size) => fits(size, explains && size === leastLabelledBar ? 0 : air)) ?? 3;
  const free = Math.max(0, freeWith(bar));
  const hasBars = lanes.length > stacks + counters;
  // Name and status are stacked to the left of a bar; names above the bars already have their own room.
  const most = explains ? 28 : isCard || !hasBars || named > 0 ? 8 : Math.max(18, 44 - bar);
  const gap = stacks > 0 ? Math.min(free / (gaps + 1), most) : free / gaps;
  const stack = stacks > 0 ? (free - gap * gaps) / stacks : 0;
  // A label above the first bar needs more than a quarter of a gap, so the other gaps shrink.
  const hasWords = !isCard && lanes[0] !== undefined && hasWordsAbove(lanes[0]);
  const first = Math.max(gap / 4, hasWords ? wordsRoom - top - around[0]!.above : 0);
  const between = gap - (first - gap / 4) / Math.max(1, lanes.length - 1);
  let y = top + first;
  return lanes.map((lane, i) => {
    const height = lane.rows > 1 ? stack : isOnlyCount(lane) ? 0 : bar;
    const place = { lane, y: y + around[i]!.above, height, faultRoom: faultRooms[i] };
    y = place.y + height + around[i]!.below + between;
    return place;
  });
}

/** @returns the ids of the lanes that have a band of their own. */
export function lanesWithBands({ bands }: Timeline): Set<string> {
  return new Set(bands.flatMap(({ between: [upper, lower] }) => (upper === lower ? upper : [])));
}

export const ownBandHeight = 28;
const leastLabelledBar = 17;
/** A line of text and the space under it. */
const wordsRoom = 23;
export const faultHeight = 23;

/** Labels of stored values go on the span, not above it. */
function hasWordsAbove({ spans, notes = [], faults, rows }: Lane): boolean {
  const isAbove = ({ look, label }: Span) => label !== undefined && look !== 'ground' && look !== 'ghost';
  return notes.length > 0 || faults !== undefined || (rows === 1 && spans.some(isAbove));
}

/** Stairs without a bar under them. */
function isOnlyCount({ rows, spans, stairs }: Lane): boolean {
  return rows === 1 && spans.length === 0 && stairs.length > 0;
}

/** A grip as a slider: its name, and how far it can be dragged. */
export interface DragGrip extends Grip {
  /** `Ana is frozen for`. */
  name: string;
  minMs: number;
  maxMs: number;
  stepMs: number;
}
