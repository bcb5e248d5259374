import type { Trace } from '../../trace/record.ts';
import type { Figure } from '../figure/figure.ts';
import type { Words } from '../reading/words.ts';
import { indexTrace, type TraceIndex } from '../trace-index.ts';
import { lastOf, whyOf, type CauseIndex } from './why.ts';

/** An event worth stopping at during playback. */
export interface Moment {
  atMs: number;
  /** The record whose causes explain it. */
  seq: number;
  caption: string;
  who: string;
  decisive: boolean;
}

/** A trace index with the run's moments and causes. */
export interface NarratedIndex extends TraceIndex {
  why: CauseIndex;
  moments: readonly Moment[];
  momentsMs: readonly number[];
  /** The end of the figure. Playback doesn't wait for sessions that close later. */
  endMs: number;
}

/** Adds causes, and the moments that the figure reports. Drawing a figure needs neither. */
export function indexWithMoments(trace: Trace, words: Words, { told, endMs }: Figure): NarratedIndex {
  const index = indexTrace(trace, words);
  const why = whyOf(trace, words, index.sessions, index.timers);
  const moments = told.map(({ atMs, text, decisive = false }) => momentOf(why, atMs, text, decisive));
  return { ...index, why, moments, momentsMs: moments.map(({ atMs }) => atMs), endMs };
}

function momentOf(why: CauseIndex, roundedMs: number, caption: string, decisive: boolean): Moment {
  // Figures round to whole milliseconds, and traces don't.
  const seq = lastOf(why, null, roundedMs + 0.5) ?? 0;
  const atMs = Math.max(roundedMs, why.atMs[seq] ?? 0);
  return { atMs, seq, caption, who: why.words[why.who[seq] ?? 0] ?? '', decisive };
}

const maxKeyMoments = 5;

/** @returns at most five moments that summarize a run: harmful ones first, then its beginning and its end. */
export function keyMoments(moments: readonly Moment[], isHarm: (moment: Moment) => boolean): readonly Moment[] {
  if (moments.length <= maxKeyMoments) return moments;
  const marked = moments.filter((moment) => moment.decisive || isHarm(moment));
  const all = marked.length > 0 ? marked : moments;
  // If two moments are within 50 ms, the later one describes the result of both.
  const apart = all.filter((moment, i) => (all[i + 1]?.atMs ?? Infinity) - moment.atMs > 50);
  const ends = [moments.at(-1)!, moments[0]!];
  const byRank = new Set([...all.filter(isHarm), ...apart.slice(0, 3), ...apart.toReversed(), ...all, ...ends]);
  return [...byRank].slice(0, maxKeyMoments).sort((a, b) => a.atMs - b.atMs);
}
