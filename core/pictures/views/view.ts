/** What the views have in common. Each takes its own input and an `AskedTime`, and returns `ViewSteps`. */
import type { Timeline } from '../timeline/timeline.ts';
import type { DrawingSize, PageDrawing } from '../shapes/in-page.ts';

/** The views of a run. A machine without a run has no name to choose. */
export const runViews = ['timeline', 'stage', 'messages', 'statechart'] as const;
export type RunViewName = (typeof runViews)[number];

/** The time to open at. Only the view knows where it ends. @throws {UsageError} for a later time. */
export type AskedTime = (endMs: number) => number;

export interface ViewSteps {
  /** At least one. `time` is `atMs` as it is shown, and `text` a sentence. */
  stops: readonly { atMs: number; time: string; text: string }[];
  /** The index of the stop to show first. */
  initial: number;
  /** It has the same size at every stop. */
  drawing: (stop: number, size: DrawingSize) => PageDrawing;
  /** For a file, which has no page around it to say which moment it shows. */
  footnote?: ((stop: number) => string) | undefined;
}

/** A view that has its input. */
export type ReadyView = (at?: AskedTime) => ViewSteps;

/** @returns `atMs`, or the view's end for a time that only rounding puts after it; undefined for a later time. */
export function timeWithin(atMs: number, { roundedEndMs = 0 }: Timeline, endMs: number): number | undefined {
  return atMs <= Math.max(endMs, roundedEndMs) ? Math.min(atMs, endMs) : undefined;
}
