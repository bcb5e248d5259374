import { scaleLinear, type ScaleLinear } from 'd3-scale';
import { zoomIdentity, type ZoomTransform } from 'd3-zoom';
import { px } from '../../../core/frame/figure/shape.ts';
import { ticksOf } from '../../../core/frame/figure/axis.ts';
import type { Flight } from '../../../core/frame/views/messages.ts';

export interface TimeWindow {
  fromMs: number;
  toMs: number;
}

export type PlotGeometry = ReturnType<typeof plotGeometry>;

/** Below this width, names go above their lanes instead of beside them. */
const wideFrom = 520;
/** Coordinates are clamped to this many pixels outside the plot, which is clipped anyway. */
const beyond = 40;

/** Maps instants and lanes to screen coordinates. */
export function plotGeometry(width: number, lanes: number, { fromMs, toMs }: TimeWindow) {
  const isWide = width >= wideFrom;
  const [left, right, step] = [isWide ? 96 : 6, width - 14, isWide ? 40 : 58];
  const time = scaleLinear([fromMs, Math.max(toMs, fromMs + 1)], [left, right]);
  const inside = time.copy().clamp(true);
  const top = isWide ? 26 : 40;
  const height = top + lanes * step + 24;
  const marks = ticksOf({ fromMs, toMs: Math.max(toMs, fromMs + 1), left, right }, 110);
  /** All ticks get the same number of decimals. */
  const digits = Math.max(0, ...marks.map((atMs) => String(atMs / 1000).split('.')[1]?.length ?? 0));
  const across = (lane: number) => top + (lane + 0.5) * step;
  const x = (atMs: number) => Math.min(right + beyond, Math.max(left - beyond, time(atMs)));

  function bar(fromMs: number, toMs: number, y: number, height: number) {
    const width = Math.max(1.5, x(toMs) - x(fromMs));
    return { x: x(fromMs), y: y - height / 2, width, height, rx: Math.min(height, width) / 2 };
  }

  return {
    isWide,
    width,
    height,
    left,
    right,
    across,
    x,
    bar,
    ticks: marks.map((atMs) => ({ x: time(atMs), text: `${(atMs / 1000).toFixed(digits)} s` })),
    atMs: (x: number) => time.invert(x),
    inside,
  };
}

/** Centres the window on the cursor, except near the ends of the run. */
export function windowAround(atMs: number, lengthMs: number, endMs: number): TimeWindow {
  const fromMs = Math.max(0, Math.min(atMs - lengthMs / 2, endMs - lengthMs));
  return { fromMs, toMs: fromMs + lengthMs };
}

/** @returns the zoom transform that shows this window. */
export function transformTo({ fromMs, toMs }: TimeWindow, whole: ScaleLinear<number, number>): ZoomTransform {
  const [left = 0, right = 0] = whole.range();
  const scale = (right - left) / (whole(toMs) - whole(fromMs));
  return zoomIdentity.translate(left - scale * whole(fromMs), 0).scale(scale);
}

/** @returns the window that a zoom transform shows. */
export function windowUnder(transform: ZoomTransform, whole: ScaleLinear<number, number>): TimeWindow {
  const [fromMs = 0, toMs = 0] = transform.rescaleX(whole).domain().map(exactly);
  return { fromMs, toMs };
}

/** Binary fractions add up exactly, so a window that reaches an end of the run keeps its tick there. */
function exactly(atMs: number): number {
  return Math.round(atMs * 1024) / 1024;
}

interface Point {
  x: number;
  y: number;
}

/** A message as a line from lane to lane. */
export interface MessageLine {
  flight: Flight;
  tone: 'call' | 'talk' | 'no';
  start: Point;
  end: Point;
  /** There is no room for an end marker. */
  short: boolean;
}

/** Messages that look the same, batched into one set of paths. */
export interface LineBatch {
  key: string;
  tone: MessageLine['tone'];
  short: boolean;
  lost: boolean;
  /** Three paths: the lines, the ends of requests, the ends of replies. */
  lines: string;
  filled: string;
  hollow: string;
}

/** Batches messages by appearance, so that the number of SVG elements doesn't grow with the number of messages. */
export function batchLines(lines: readonly MessageLine[]): LineBatch[] {
  const found = new Map<string, LineBatch>();
  for (const { flight, tone, start, end, short } of lines) {
    const key = `${tone} ${short ? 'short' : 'long'} ${flight.lost ? 'lost' : ''}`;
    const batch = found.get(key) ?? { key, tone, short, lost: flight.lost, lines: '', filled: '', hollow: '' };
    found.set(key, batch);
    batch.lines += `M${px(start.x)} ${px(start.y)}L${px(end.x)} ${px(end.y)}`;
    if (flight.endMs === null || flight.lost || short) continue;
    batch[flight.kind === 'request' ? 'filled' : 'hollow'] += `M${px(end.x - 3)} ${px(end.y)}${circle}`;
  }
  return [...found.values()];
}

const circle = 'a3 3 0 1 0 6 0a3 3 0 1 0 -6 0';

/** The hit radius of a message's line, in pixels. */
const reach = 6;

/** @returns the nearest message within reach of a point. Short ones are skipped, since they can't be told apart. */
export function lineAt(lines: readonly MessageLine[], { x, y }: Point): MessageLine | undefined {
  let [nearest, least]: [MessageLine | undefined, number] = [undefined, reach];
  for (const line of lines) {
    if (line.short) continue;
    const { start, end } = line;
    const [dx, dy] = [end.x - start.x, end.y - start.y];
    const along = Math.min(1, Math.max(0, ((x - start.x) * dx + (y - start.y) * dy) / (dx * dx + dy * dy || 1)));
    const far = Math.hypot(start.x + along * dx - x, start.y + along * dy - y);
    if (far <= least) [nearest, least] = [line, far];
  }
  return nearest;
}
