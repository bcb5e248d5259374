/** Where a strip's handle and rails stand. */
import { type ScaleLinear, scaleLinear } from 'd3-scale';
import { textWidth } from '../../core/frame/figure/shape.ts';
import { type ControlRoom, narrowWidth, type StripPlan, twoLineWidth } from '../../core/frame/strip/plan-strip.ts';
import type { StripControl, StripHandle } from './strip-frame.ts';

export const handleHeight = 30;
/** Above the rails of a handle on the time axis, for their own scale. */
export const railScaleHeight = 17;
/** Between a setting's frame and its words. */
export const settingPadding = 10;

/** A setting has a frame and its own ends. Any other handle stands on the time axis. */
export function isSetting({ handle }: StripControl): boolean {
  return handle !== undefined && handle.originMs === undefined;
}

/** @returns where the bands start, and the height of each rail. Long names take two lines. */
export function railLayout({ rails = [] }: StripControl, width: number): { left: number; pitch: number } {
  const oneLine = Math.max(0, ...rails.map(({ name }) => textWidth(name, 13, true)));
  const margins = settingPadding + 6;
  if (oneLine <= width * 0.4) return { left: oneLine + margins, pitch: width < narrowWidth ? 21 : 25 };
  return { left: Math.max(...rails.map(({ name }) => twoLineWidth(name))) + margins, pitch: 28 };
}

export function controlRoom(control: StripControl, width: number): ControlRoom {
  const { label, rails = [] } = control;
  const height = handleHeight + rails.length * railLayout(control, width).pitch + (width < narrowWidth ? 0 : 4);
  if (isSetting(control)) return { height: height + 6, label: '' };
  return { height: height + (rails.length > 0 ? railScaleHeight + 2 : 0), label };
}

/** A setting's rails stand over its track. Others take the full width, however little of the time axis the handle covers. */
export function railScale(control: StripControl, handle: StripHandle, plan: StripPlan): ScaleLinear<number, number> {
  if (isSetting(control)) return sliderScale(control, handle, plan);
  const { right } = plan.axis;
  return scaleLinear([handle.min, handle.max], [railLayout(control, right).left, right - settingPadding]);
}

/** @returns the position of each value. Its range is the whole time axis, or a setting's track. */
export function sliderScale(
  control: StripControl,
  handle: StripHandle,
  { axis, isNarrow }: StripPlan,
): ScaleLinear<number, number> {
  const { label, text } = control;
  const { min, max, originMs, ends = ['', ''], widest = text } = handle;
  if (originMs !== undefined)
    return scaleLinear([axis.fromMs - originMs, axis.toMs - originMs], [axis.left, axis.right]);
  // A phone has the name and the value above the track.
  const nameWidth = isNarrow ? 0 : textWidth(`${label}  ${widest}`, 15, true) + 6;
  const roomFor = (end: string): number => settingPadding + textWidth(end, 13) + 16;
  const left = Math.max(nameWidth + roomFor(ends[0]), railLayout(control, axis.right).left);
  return scaleLinear([min, max], [left, axis.right - roomFor(ends[1])]);
}
