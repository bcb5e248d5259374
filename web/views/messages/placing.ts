import { scaleLinear, type ScaleLinear } from 'd3-scale';
import { zoomIdentity, type ZoomTransform } from 'd3-zoom';
import { ticksOf } from '../../../core/frame/figure/axis.ts';

export interface TimeWindow {
  fromMs: number;
  toMs: number;
}

export type Placing = ReturnType<typeof placingOf>;

/** Below this width, names go above their lanes instead of beside them. */
const wideFrom = 520;
/** Coordinates are clamped to this many pixels outside the plot, which is clipped anyway. */
const beyond = 40;

/** Maps instants and lanes to screen coordinates. */
export function placingOf(width: number, lanes: number, { fromMs, toMs }: TimeWindow) {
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
    inside: (atMs: number) => inside(atMs),
  };
}

/** Centres the window on the cursor, except near the ends of the run. */
export function stretchAround(atMs: number, lengthMs: number, endMs: number): TimeWindow {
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
export function stretchUnder(transform: ZoomTransform, whole: ScaleLinear<number, number>): TimeWindow {
  const [fromMs = 0, toMs = 0] = transform.rescaleX(whole).domain().map(exactly);
  return { fromMs, toMs };
}

/** Binary fractions add up exactly, so a window that reaches an end of the run keeps its tick there. */
function exactly(atMs: number): number {
  return Math.round(atMs * 1024) / 1024;
}
