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
