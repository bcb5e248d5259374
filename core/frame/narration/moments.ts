import { sessionsOf } from '../../facts/sessions.ts';
import type { Trace } from '../../trace/record.ts';
import type { Figure } from '../figure/figure.ts';
import type { Words } from '../reading/words.ts';
import type { StageStep } from '../stage/stage.ts';
import { indexTrace, type TraceIndex } from '../trace-index.ts';
import { lastOf, whyOf, type CauseIndex } from './why.ts';

/** An event that the figure reports. */
export interface Moment {
  atMs: number;
  caption: string;
  decisive: boolean;
}

/** A trace index with the run's moments and causes. */
export interface NarratedIndex extends TraceIndex {
  why: CauseIndex;
  moments: readonly Moment[];
  /** The end of the figure. Sessions may close later. */
  endMs: number;
}

/** Adds causes, and the moments that the figure reports. Drawing a figure needs neither. */
export function indexWithMoments(trace: Trace, words: Words, { told, endMs }: Figure): NarratedIndex {
  const index = indexTrace(trace);
  const why = whyOf(trace, words, sessionsOf(trace), index.timers);
  const moments = told.map(({ atMs, text, decisive = false }) => momentOf(why, atMs, text, decisive));
  return { ...index, why, moments, endMs };
}

function momentOf(why: CauseIndex, roundedMs: number, caption: string, decisive: boolean): Moment {
  // Figures round to whole milliseconds, and traces don't.
  const seq = lastOf(why, null, roundedMs + 0.5) ?? 0;
  const atMs = Math.max(roundedMs, why.atMs[seq] ?? 0);
  return { atMs, caption, decisive };
}

/** @returns the indexes of the steps that do harm, or in which something decisive happens; ascending. */
export function keySteps(steps: readonly StageStep[], moments: readonly Moment[]): number[] {
  // A moment may have been rounded up.
  const stepOf = (moment: Moment): number => steps.findIndex(({ atMs }) => atMs >= moment.atMs - 0.5);
  const decisive = new Set(moments.filter((moment) => moment.decisive).map(stepOf));
  return steps.flatMap(({ isHarm }, step) => (isHarm || decisive.has(step) ? [step] : []));
}
