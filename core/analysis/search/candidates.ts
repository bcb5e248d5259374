/** The faults that the search tries, and their sizes and durations. */
import type { Decision } from '../../simulator/scenario/decision.ts';
import {
  faultKinds,
  messageFaultKinds,
  roundToMicros,
  type Fault,
  type SearchLabels,
} from '../../simulator/scenario/faults.ts';

/** The kinds of the catalogue that are tried. Of two faults that last equally long, the earlier kind is more common. */
export const searchKinds = ['drop', 'delay', 'partition', 'pause', 'kill'] as const;
export type SearchKind = (typeof searchKinds)[number];

export const kindNames: Readonly<Record<SearchKind, string>> = {
  drop: 'lost messages',
  delay: 'late messages',
  partition: 'partitions',
  pause: 'freezes',
  kill: 'restarts',
};

/** A fault that heals. A killed process is restarted with what it had on its disk. */
export interface Candidate<Kind extends string = SearchKind> {
  kind: Kind;
  /** A process; the sender and receiver of a message; or a participant and those it is partitioned from. */
  targets: readonly string[];
  /** The message that is dropped or delayed: see `core/trace/message-names.ts`. */
  message?: string;
  fromMs: number;
  /** 0 for a dropped message. */
  lastsMs: number;
  /** What a paused process handles first when it wakes up; random by default. */
  first?: 'timers' | 'news';
}

export function searchLabels(kind: SearchKind): SearchLabels {
  return kind === 'drop' || kind === 'delay' ? messageFaultKinds[kind].search : faultKinds[kind].search!;
}

/** @returns the decisions that inject it. */
export function decisionsOf({ kind, targets, message = '', fromMs, lastsMs, first }: Candidate): Decision[] {
  if (kind === 'drop') return [{ type: kind, message }];
  if (kind === 'delay') return [{ type: kind, message, byMs: lastsMs }];
  const [process = '', ...others] = targets;
  const span = { fromMs, toMs: roundToMicros(fromMs + lastsMs) };
  const faults: Fault[] =
    kind === 'partition'
      ? others.map((other) => ({ type: kind, between: [process, other], ...span }))
      : [{ type: kind, process, ...span, ...(first && { first }) }];
  return faults.map((fault) => ({ type: 'fault', fault }));
}

/** Orders by the number of faults, then by their total duration, then by how common they are. */
export function bySize(a: readonly Candidate[], b: readonly Candidate[]): number {
  const lasts = (all: readonly Candidate[]) => all.reduce((sum, { lastsMs }) => sum + lastsMs, 0);
  const rank = (all: readonly Candidate[]) => Math.max(...all.map(({ kind }) => searchKinds.indexOf(kind)));
  return a.length - b.length || lasts(a) - lasts(b) || rank(a) - rank(b);
}

/** How long a fault lasts: from what happens every day to what happens once a year. */
const usualMs = [
  20, 50, 100, 200, 400, 700, 1000, 1500, 2200, 3300, 5000, 7000, 10_000, 14_000, 20_000, 28_000, 40_000,
];

/** @returns lengths to try, the shortest first. */
export function lengthsFrom(leastMs: number, mostMs: number): number[] {
  return mostMs < leastMs ? [] : [leastMs, ...usualMs.filter((ms) => ms > leastMs && ms < mostMs), mostMs];
}

/** Round durations: whole milliseconds, then hundredths, then tenths of a second. */
function stepAt(ms: number): number {
  return ms <= 100 ? 1 : ms <= 1000 ? 10 : 100;
}

/** @returns the next shorter length. */
export function shorterThan(ms: number): number {
  return Math.round(ms - stepAt(ms));
}

/** @returns a round duration in the middle; undefined if there is none. */
export function durationBetween(lowMs: number, highMs: number): number | undefined {
  const step = stepAt(highMs);
  const middle = Math.round((lowMs + highMs) / 2 / step) * step;
  if (middle > lowMs && middle < highMs) return middle;
  return highMs - step > lowMs ? highMs - step : undefined;
}
