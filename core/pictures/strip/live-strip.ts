import type { Arrow, Tone } from '../timeline/timeline.ts';
import { clamp } from '../stage/paint/scene.ts';
import type { StageFlight, StageSession } from '../stage/stage.ts';
import type { Track } from '../stage/track.ts';
import { shortName, type Strip, type StripBar, type StripCalls, type StripMark, type StripRow } from './strip.ts';

/** The timeline of a run that is still going: rows of states, above at most one graph. It grows with the run. */
export interface LiveStrip {
  /** The most important first. A row that has never had a band isn't drawn. */
  rows: LiveRow[];
  /** How much time it shows, until it has to stretch. */
  spanMs: number;
  /** The row of a shared report, and the messages among which its copies travel. */
  report?: { id: string; flights: readonly StageFlight[] };
  calls?: StripCalls;
  /** Those of the only client, for a graph of the time that is left. */
  sessions?: { timeoutMs: number; all: readonly StageSession[] };
  /** When each caller that is backing off will try again, by participant. */
  retriesMs: Map<string, number>;
  harms: readonly { atMs: number }[];
}

export interface LiveRow {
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

interface StripView {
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
function periodOf({ spanMs }: LiveStrip, view: StripView): Strip['period'] {
  const { nowMs, headMs, pressesMs } = view;
  const neededMs = (headMs - Math.max(0, (pressesMs[0] ?? headMs) - 2000)) / pastShare;
  const shownMs = clamp(neededMs, spanMs, spanMs * mostStretch);
  const fromMs = clamp(headMs - shownMs * pastShare, 0, nowMs);
  return { fromMs, toMs: fromMs + shownMs };
}

/** @returns the strip of an open run, as it is now. */
export function liveStrip(live: LiveStrip, view: StripView): Strip {
  const { nowMs, headMs, pressesMs } = view;
  return {
    period: periodOf(live, view),
    seenMs: headMs,
    rows: live.rows.filter(({ bands }) => bands.length > 0).map((row) => rowOf(row, live, headMs)),
    graph: graphOf(live, view),
    arrows: copiesOf(live),
    pressesMs,
    rewoundToMs: nowMs < headMs ? nowMs : undefined,
  };
}

/** A lost update shows as two reads that come before either save. */
function copiesOf({ report, harms }: LiveStrip): Arrow[] {
  return (report?.flights ?? []).flatMap(({ isPage, isReply, caller, from, to }): Arrow[] => {
    if (!isPage || !to) return [];
    const ends = isReply ? { from: report!.id, to: caller } : { from: caller, to: report!.id };
    const tone = !isReply && harms.some(({ atMs }) => atMs === to.atMs) ? 'harm' : 'calls';
    return [{ ...ends, sentMs: from.atMs, arrivedMs: to.atMs, tone }];
  });
}

function rowOf({ id, name, bands, tries = [] }: LiveRow, { retriesMs }: LiveStrip, headMs: number): StripRow {
  const bars = bands.flatMap(([fromMs, , band], i) => (band ? barOf(band, fromMs, bands[i + 1]?.[0] ?? headMs) : []));
  const dueMs = retriesMs.get(id);
  if (dueMs !== undefined) bars.push({ fromMs: headMs, toMs: dueMs, tone: 'waits', labels: [], isDue: true });
  const marks = tries.map(([atMs, , isAnswered]): StripMark =>
    isAnswered ? { atMs, look: 'dot', tone: 'holds' } : { atMs, look: 'diamond', tone: 'harm' },
  );
  return { kind: 'bars', id, name, short: shortName(name), bars, marks };
}

function barOf({ text, tone, pattern }: StripBand, fromMs: number, toMs: number): StripBar {
  return {
    fromMs,
    toMs,
    tone,
    labels: [text],
    isHatched: pattern === 'hatched',
    isDashed: pattern === 'dashed',
    isWait: tone === 'waits' && !pattern,
  };
}

function graphOf({ calls, sessions, retriesMs }: LiveStrip, { ghost }: StripView): StripRow | undefined {
  if (!calls)
    return sessions && { kind: 'sessions', id: 'sessions', name: 'Session left', short: 'Session', ...sessions };
  return {
    kind: 'calls',
    id: 'calls',
    name: 'Calls a second',
    short: 'Calls',
    calls,
    retriesMs: [...retriesMs.values()],
    ghost: ghost && { label: ghost.label, calls: ghost.strip.calls },
  };
}
