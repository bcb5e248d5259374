/** A stage's layout for one size, which `planStage` computes and every painter reads. */
import type { Box } from '../figure/shape.ts';
import type { PlannedListing } from './plan-code.ts';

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

export const roomy: Sizes = { name: 17, text: 14, code: 14, head: 38, line: 24, padding: 14 };
export const tight: Sizes = { name: 14, text: 13, code: 13, head: 24, line: 17, padding: 8 };

/** The heights of the rows in ZooKeeper's box, under its heading. */
export function zookeeperRows(sizes: Sizes): { servers: number; znodes: number; sessions: number } {
  return sizes === tight ? { servers: 38, znodes: 30, sessions: 24 } : { servers: 50, znodes: 72, sessions: 36 };
}
