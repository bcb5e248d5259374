import type { Trace } from '../../trace/record.ts';
import type { Figure } from '../figure/figure.ts';
import type { Words } from '../reading/words.ts';
import { indexTrace, type TraceIndex } from '../trace-index.ts';
import { lastOf, whyOf, type CauseIndex } from './why.ts';

/** An instant at which something happened that is worth stopping at. */
export interface Moment {
  atMs: number;
  /** The record to ask for its causes. */
  seq: number;
  caption: string;
  who: string;
  decisive: boolean;
}

/** A run that can be moved through from moment to moment. */
export interface ToldIndex extends TraceIndex {
  why: CauseIndex;
  moments: readonly Moment[];
  momentsMs: readonly number[];
  /** Where its figure ends: sessions that are closed after that are nothing to wait for. */
  endMs: number;
}

/** @returns the run with its causes, and the moments that its figure reports. A figure alone needs neither. */
export function toldIndexOf(trace: Trace, words: Words, { told, endMs }: Figure): ToldIndex {
  const index = indexTrace(trace, words);
  const why = whyOf(trace, words, index.sessions, index.lives);
  const moments = told.map(({ atMs, text, decisive = false }) => momentOf(why, atMs, text, decisive));
  return { ...index, why, moments, momentsMs: moments.map(({ atMs }) => atMs), endMs };
}

function momentOf(why: CauseIndex, roundedMs: number, caption: string, decisive: boolean): Moment {
  // A figure counts in whole milliseconds, a run in parts of them.
  const seq = lastOf(why, null, roundedMs + 0.5) ?? 0;
  const atMs = Math.max(roundedMs, why.atMs[seq] ?? 0);
  return { atMs, seq, caption, who: why.words[why.who[seq] ?? 0] ?? '', decisive };
}
