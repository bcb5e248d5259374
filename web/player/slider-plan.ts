/** Where a strip's handle and rails stand. */
import { type ScaleLinear, scaleLinear } from 'd3-scale';
import { textWidth } from '../../core/pictures/shapes/shape.ts';
import { type ControlRoom, narrowWidth, type StripPlan, twoLineWidth } from '../../core/pictures/strip/plan-strip.ts';
import type { StripControl, StripHandle } from './strip-frame.ts';

export const handleHeight = 30;
/** Between a setting's frame and its words. */
export const settingPadding = 10;
const nameGap = 6;

/** @returns the room for the rails' names, and the height of each rail. Long names take two lines. */
export function railLayout(control: StripControl, width: number): { nameWidth: number; pitch: number } {
  const names = (control.rails ?? []).map(({ name }) => name);
  const oneLine = Math.max(0, ...names.map((name) => textWidth(name, 13, true))) + nameGap;
  const widestShare = control.isSetting ? 0.42 : 0.24;
  if (oneLine <= width * widestShare) return { nameWidth: oneLine, pitch: width < narrowWidth ? 21 : 25 };
  return { nameWidth: Math.max(0, ...names.map(twoLineWidth)) + nameGap, pitch: 28 };
}

export function controlRoom(control: StripControl, width: number): ControlRoom {
  const { label, rails = [] } = control;
  const { nameWidth, pitch } = railLayout(control, width);
  const height = handleHeight + rails.length * pitch + (width < narrowWidth ? 0 : 4);
  return control.isSetting ? { height: height + 6, label: '' } : { height, label, nameWidth };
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
  const left = Math.max(nameWidth + roomFor(ends[0]), settingPadding + railLayout(control, axis.right).nameWidth);
  return scaleLinear([min, max], [left, axis.right - roomFor(ends[1])]);
}
