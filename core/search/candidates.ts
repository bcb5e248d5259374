import type { Decision, FaultDecision } from '../scenario/decision.ts';

/** A fault that heals: what is out of order, from when, and for how long. */
export interface Trouble {
  /**
   *   lost       a message never arrives; one to or from ZooKeeper takes its connection with it, as with TCP
   *   late       a message arrives later by so much
   *   cut        the first can't reach the others, nor they it
   *   frozen     the process stands still
   *   restarted  the process is killed, and started again with what it had on its disk
   */
  kind: TroubleKind;
  targets: readonly string[];
  /** Of a message that is lost or late: see `core/trace/message-names.ts`. */
  message?: string;
  fromMs: number;
  /** 0 for a lost message. */
  lastsMs: number;
  /** What somebody frozen looks at first when it is over; by chance unless said. */
  first?: 'timers' | 'news';
}

/** Of two faults that last equally long, the one that people meet more often comes first. */
export const kinds = ['lost', 'late', 'cut', 'frozen', 'restarted'] as const;
export type TroubleKind = (typeof kinds)[number];

/** @returns what makes it happen to a run. */
export function decisionsOf({ kind, targets, message = '', fromMs, lastsMs, first: looksAt }: Trouble): Decision[] {
  const [first = '', ...others] = targets;
  const span = { fromMs, toMs: exact(fromMs + lastsMs) };
  const strike = (fault: FaultDecision['fault']): FaultDecision => ({ type: 'fault', fault });
  switch (kind) {
    case 'lost':
      return [{ type: 'drop', message }];
    case 'late':
      return [{ type: 'delay', message, byMs: lastsMs }];
    case 'cut':
      return others.map((other) => strike({ type: 'partition', between: [first, other], ...span }));
    case 'frozen':
      return [strike({ type: 'pause', process: first, ...span, ...(looksAt && { first: looksAt }) })];
    case 'restarted':
      return [strike({ type: 'kill', process: first, ...span })];
  }
}

/** Fewer faults are smaller; of equally many, those that last for less in all; of those, the more ordinary. */
export function bySize(a: readonly Trouble[], b: readonly Trouble[]): number {
  const lasts = (all: readonly Trouble[]) => all.reduce((sum, { lastsMs }) => sum + lastsMs, 0);
  const rank = (all: readonly Trouble[]) => Math.max(...all.map(({ kind }) => kinds.indexOf(kind)));
  return a.length - b.length || lasts(a) - lasts(b) || rank(a) - rank(b);
}

/** Runs count in microseconds. */
export function exact(ms: number): number {
  return Math.round(ms * 1000) / 1000;
}

/** How long a fault lasts: from what happens every day to what happens once a year. */
const usualMs = [
  20, 50, 100, 200, 400, 700, 1000, 1500, 2200, 3300, 5000, 7000, 10_000, 14_000, 20_000, 28_000, 40_000,
];

/** @returns lengths to try, the shortest first. */
export function lengthsFrom(leastMs: number, mostMs: number): number[] {
  return mostMs < leastMs ? [] : [leastMs, ...usualMs.filter((ms) => ms > leastMs && ms < mostMs), mostMs];
}

/** Lengths that somebody would say: whole milliseconds, then hundredths, then tenths of a second. */
function stepAt(ms: number): number {
  return ms <= 100 ? 1 : ms <= 1000 ? 10 : 100;
}

/** @returns the next shorter length. */
export function shorterThan(ms: number): number {
  return Math.round(ms - stepAt(ms));
}

/** @returns a length in the middle; undefined if there is none between them. */
export function between(lowMs: number, highMs: number): number | undefined {
  const step = stepAt(highMs);
  const middle = Math.round((lowMs + highMs) / 2 / step) * step;
  if (middle > lowMs && middle < highMs) return middle;
  return highMs - step > lowMs ? highMs - step : undefined;
}
