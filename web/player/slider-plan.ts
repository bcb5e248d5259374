/** Where a strip's handle and rails stand. */
import { type ScaleLinear, scaleLinear } from 'd3-scale';
import { textWidth } from '../../core/frame/figure/shape.ts';
import { type ControlRoom, narrowWidth, type StripPlan } from '../../core/frame/strip/plan-strip.ts';
import type { StripControl, StripHandle } from './strip-frame.ts';

export const handleHeight = 30;
export const railHeight = (isNarrow: boolean): number => (isNarrow ? 21 : 26);
/** Between a setting's frame and its words. */
export const settingPadding = 10;

/** A setting has a frame and its own ends. Any other handle stands on the time axis. */
export function isSetting({ handle }: StripControl): boolean {
  return handle !== undefined && handle.originMs === undefined;
}

export function controlRoom(control: StripControl, width: number): ControlRoom {
  const { label, rails = [] } = control;
  const isNarrow = width < narrowWidth;
  const height = handleHeight + rails.length * railHeight(isNarrow) + (isNarrow ? 0 : 6);
  return isSetting(control)
    ? { height: height + 6, label: '' }
    : { height, label, names: isNarrow ? [] : rails.map(({ name }) => name) };
}

/** @returns the position of each value. Its range is the whole time axis, or a setting's track. */
export function sliderScale(
  { label, text }: StripControl,
  handle: StripHandle,
  { axis, isNarrow }: StripPlan,
): ScaleLinear<number, number> {
  const { min, max, originMs, ends = ['', ''], widest = text } = handle;
  if (originMs !== undefined)
    return scaleLinear([axis.fromMs - originMs, axis.toMs - originMs], [axis.left, axis.right]);
  // A phone has the value under the name.
  const nameWidth = isNarrow
    ? Math.max(textWidth(label, 13), textWidth(widest, 13, true))
    : textWidth(`${label}  ${widest}`, 15, true);
  const roomFor = (end: string): number => settingPadding + textWidth(end, 13) + 16;
  return scaleLinear([min, max], [nameWidth + roomFor(ends[0]) + 6, axis.right - roomFor(ends[1])]);
}
