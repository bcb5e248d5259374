import type { Axis } from '../figure/axis.ts';
import type { Tone } from '../figure/figure.ts';
import { clamp } from './scene.ts';
import type { StageSession } from './stage.ts';
import type { Track } from './track.ts';

/** The timeline of a run that is still going: rows of states, above at most one graph. It grows with the run. */
export interface LiveStrip {
  /** The most important first. A row that has never had a band isn't drawn. */
  rows: StripRow[];
  calls?: StripCalls;
  /** Those of the only client, for a graph of the time that is left. */
  sessions?: { timeoutMs: number; all: readonly StageSession[] };
  /** When each caller that is backing off will try again, by participant. */
  retriesMs: Map<string, number>;
  harms: readonly { atMs: number; victim: string; culprit?: string | undefined }[];
}

export interface StripRow {
  /** That of its box, if it has one. */
  id: string;
  name: string;
  bands: Track<StripBand | null>;
  /** Whether each try of a single caller was answered. */
  tries?: Track<boolean>;
}

export interface StripBand {
  text: string;
  tone: Tone;
  /** `hatched` is a fault, and `dashed` a doubt or a false belief. */
  pattern?: 'hatched' | 'dashed' | undefined;
}

export interface StripCalls {
  /** Those that go out over the wire, by the second in which they were sent. */
  seconds: (Record<'answered' | 'failed' | 'pending', number> | undefined)[];
  /** Those that a breaker refuses, by the second. */
  refused: (number | undefined)[];
  /** How many calls a second the service can answer when it is healthy. */
  capacity?: number;
}

export interface StripView {
  nowMs: number;
  /** How far the run has come. It is after `nowMs` when the reader has gone back. */
  headMs: number;
  pressesMs: readonly number[];
  /** Another run with the same presses. */
  ghost?: { label: string; strip: LiveStrip } | undefined;
}

/** The rest of the window is for what is due. */
const pastShare = 0.82;
/** It keeps the past that is shown within the minute that a play remembers. */
const mostStretch = 2.5;

/** The window first stretches, to keep the reader's first press in view, and then moves. Going back within it leaves it in place. */
export function windowOf({ calls, sessions }: LiveStrip, view: StripView, width: number): Axis {
  const { nowMs, headMs, pressesMs } = view;
  const spanMs = calls || sessions ? 28_000 : 18_000;
  const neededMs = (headMs - (pressesMs[0] ?? headMs) + 2000) / pastShare;
  const shownMs = clamp(neededMs, spanMs, spanMs * mostStretch);
  const fromMs = clamp(headMs - shownMs * pastShare, 0, nowMs);
  return { fromMs, toMs: fromMs + shownMs, left: width < 480 ? 52 : 94, right: width };
}
