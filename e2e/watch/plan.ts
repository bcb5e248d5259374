/** What a seed stands for: the processes of a run, and the faults that strike them. */
import { streams } from '../../core/simulator/sim/server/streams.ts';

const lockStyles = ['withLock', 'lockOn', 'client', 'twoLocks'] as const;
const kinds = [
  'freeze',
  'freeze',
  'stutter',
  'kill',
  'restart',
  'partition',
  'expire',
  'lostReply',
  'cut',
  'outage',
] as const;

export const sessionTimeoutMs = 700;
export const tryTimeoutMs = 300;

export interface Replica {
  name: string;
  /** A key of `styles` in replica.js. */
  style: (typeof lockStyles)[number] | 'wrappers';
}

export interface Strike {
  /** A `freeze` outlasts the session, and a `stutter` doesn't. During an `outage`, the service fails every call. */
  kind: (typeof kinds)[number];
  /** The process whose call the service has just received, or another one. */
  target: 'caller' | 'other';
  forMs: number;
  /** The time until the next fault, which may begin while this one lasts. */
  thenMs: number;
}

export interface Plan {
  seed: number;
  replicas: Replica[];
  strikes: Strike[];
  /** Between two rounds of a process. */
  pauseMs: number;
  /** The run goes on until the service has had this many calls. */
  leastCalls: number;
  /** How the service answers its next call. */
  nextAnswer: () => { status: number; afterMs: number };
}

/** The paths of the locks that a process takes, as in its log. */
export function jobsOf({ style }: Replica): string[] {
  if (style === 'wrappers') return ['none'];
  return style === 'twoLocks' ? ['/jobs/a', '/jobs/b'] : ['/jobs/a'];
}

export function planOf(seed: number): Plan {
  const [draw, answer] = [streams(seed)('plan'), streams(seed)('service')];
  const oneOf = <Item>(items: readonly Item[]): Item => items[Math.floor(draw() * items.length)]!;
  const between = (leastMs: number, mostMs: number): number => Math.round(leastMs + draw() * (mostMs - leastMs));
  // Any few seeds in a row have every style, and begin with different faults.
  const replicas: Replica[] = [
    { name: 'ana', style: lockStyles[seed % lockStyles.length]! },
    { name: 'bo', style: oneOf(lockStyles) },
  ];
  if (seed % 3 === 0) replicas.push({ name: 'cy', style: seed % 2 === 0 ? 'wrappers' : oneOf(lockStyles) });
  const strikes = [kinds[seed % kinds.length]!, oneOf(kinds), oneOf(kinds)].map((kind, at): Strike => {
    const forMs = kind === 'freeze' ? between(1700, 2200) : kind === 'stutter' ? between(50, 500) : between(200, 1400);
    return { kind, target: at === 0 || draw() < 0.6 ? 'caller' : 'other', forMs, thenMs: between(100, forMs + 300) };
  });
  // A hurried run has turns of a few milliseconds, and so many of them that its history is trimmed.
  const isHurried = seed % 10 === 7;
  const nextAnswer = () => {
    const status = answer() < (isHurried ? 0.1 : 0.35) ? 503 : 200;
    return { status, afterMs: isHurried ? 0 : answer() < 0.1 ? 1.5 * tryTimeoutMs : 30 + answer() * 90 };
  };
  return { seed, replicas, strikes, pauseMs: isHurried ? 1 : 80, leastCalls: isHurried ? 200 : 0, nextAnswer };
}
