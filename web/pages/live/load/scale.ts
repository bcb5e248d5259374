import type { Interval } from '../../../../core/analysis/facts/steps.ts';
import { type Axis, xOf } from '../../../../core/pictures/timeline/axis.ts';

/** The time axis that all tracks of the load share. Its unit is the pixel. */
export interface Scale {
  axis: Axis;
  /** Where the recording ends, which may be before the end of the axis. */
  endMs: number;
  ticks: number[];
  /** Undefined while the picture shows the present. */
  cursorMs: number | undefined;
}

/** @returns those of the periods that are in view, with their places. */
export function placed<Period extends Interval>(periods: readonly Period[], { axis, endMs }: Scale) {
  return periods
    .filter(({ fromMs, toMs }) => toMs > axis.fromMs && fromMs <= endMs)
    .map((period) => {
      const left = xOf(axis, period.fromMs);
      return { ...period, left, width: xOf(axis, Math.min(period.toMs, endMs)) - left };
    });
}

export function widestOf<Placed extends { width: number }>(all: readonly Placed[]): Placed | undefined {
  return all.toSorted((a, b) => a.width - b.width).at(-1);
}

/** A generous width of a letter of a label, at 13 px. */
const letterWidth = 6.6;

/** @returns the first of the labels that has room. */
export function fitting(labels: readonly string[], width: number): string {
  return labels.find(({ length }) => length * letterWidth + 6 <= width) ?? '';
}
