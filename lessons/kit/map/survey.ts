import type { Side, Sides, MapPoint } from './danger-map.ts';

/** What is known of one remedy's map, as plain data. */
export interface Survey {
  /** The distance between known spots of `size`, in both directions. */
  step: number;
  /**
   * A digit for each, row by row from the shortest fault. 0: no harm; 1: harm under one seed and not under another, such as when it
   * matters who comes first when a process wakes up; 2: harm.
   */
  spots: string;
  /** How many spots were tried. Those with the same run count separately. */
  runs: number;
  /** The shortest fault that does harm; or the longest, if only short ones do. Absent without harm. */
  border?: Border;
}

export interface Border {
  is: 'least' | 'most';
  ms: number;
}

export const size = { columns: 49, rows: 65 };

/** Before the first run. */
export const unsurveyed: Survey = { step: 16, spots: '0'.repeat(4 * 5), runs: 0 };

/** @returns the spot at a place of `size`. */
export function spotAt({ begins, lasts }: Sides, column: number, row: number): MapPoint {
  const between = ([, leastMs, mostMs]: Side, share: number) => leastMs + share * (mostMs - leastMs);
  return { beginsMs: between(begins, column / (size.columns - 1)), lastsMs: between(lasts, row / (size.rows - 1)) };
}

/** @returns the number of known columns and rows. */
export function sizeOf({ step }: Pick<Survey, 'step'>): [columns: number, rows: number] {
  return [(size.columns - 1) / step + 1, (size.rows - 1) / step + 1];
}

/** @returns the harm digit of each run, row by row from the shortest fault. */
export function harmsIn({ spots }: Survey): number[] {
  return Array.from(spots, Number);
}

/** @returns the harm digit of the run nearest to a spot. */
export function harmAt(survey: Survey, { begins, lasts }: Sides, { beginsMs, lastsMs }: MapPoint): number {
  const [columns, rows] = sizeOf(survey);
  const near = ([, leastMs, mostMs]: Side, ms: number, count: number) =>
    Math.round(((ms - leastMs) / (mostMs - leastMs)) * (count - 1));
  return harmsIn(survey)[near(lasts, lastsMs, rows) * columns + near(begins, beginsMs, columns)]!;
}
