import type { Trace } from '../../trace/record.ts';
import type { Timeline } from '../timeline/timeline.ts';
import { countUntil } from './count-until.ts';
import type { StageStep } from '../stage/stage.ts';
import { indexTrace, type TraceIndex } from './trace-index.ts';

/** An event that the figure reports. */
export interface Moment {
  atMs: number;
  caption: string;
  decisive: boolean;
}

/** A trace index with the run's moments. */
export interface NarratedIndex extends TraceIndex {
  moments: readonly Moment[];
  /** The end of the figure. Sessions may close later. */
  endMs: number;
}

export function indexWithMoments(trace: Trace, { told, endMs }: Timeline): NarratedIndex {
  const timesMs = trace.records.map(({ atMs }) => atMs);
  const moments = told.map(({ atMs, text, decisive = false }): Moment => {
    // Figures round to whole milliseconds, and traces don't.
    const exactMs = timesMs[countUntil(timesMs, atMs + 0.5) - 1] ?? 0;
    return { atMs: Math.max(atMs, exactMs), caption: text, decisive };
  });
  return { ...indexTrace(trace), moments, endMs };
}

/** @returns the indexes of the steps that do harm, or in which something decisive happens; ascending. */
export function keySteps(steps: readonly StageStep[], moments: readonly Moment[]): number[] {
  // A moment may have been rounded up.
  const stepOf = (moment: Moment): number => steps.findIndex(({ atMs }) => atMs >= moment.atMs - 0.5);
  const decisive = new Set(moments.filter((moment) => moment.decisive).map(stepOf));
  return steps.flatMap(({ isHarm }, step) => (isHarm || decisive.has(step) ? [step] : []));
}
