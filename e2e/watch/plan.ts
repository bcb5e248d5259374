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
  style: (typeof lockStyles)[number] | 'wrappers' | 'leader';
}

export interface Strike {
  /**
   * A `freeze` outlasts the session, and a `stutter` doesn't. A `fatalFreeze` ends with a kill, and an `endlessFreeze` outlasts the
   * recording. During an `outage`, the service fails every call.
   */
  kind: (typeof kinds)[number] | 'fatalFreeze' | 'endlessFreeze';
  /** The process whose call the service has just received, or another one. */
  target: 'caller' | 'other';
  forMs: number;
  /** It waits for a caller that is resting in the middle of a try, and so still has its permit, and has logged all that it did. */
  isAimed?: true;
  /** The time until the next fault, which may begin while this one lasts. */
  thenMs: number;
}

export interface Plan {
  seed: number;
  /** The gate that every replica with a lock uses. */
  path: string;
  permits: number;
  sessionTimeoutMs: number;
  /** Whether the server is observed, as with `watch --on`. */
  isObserved: boolean;
  /** Whether a process posts a receipt after each try, without checking that it still has its permit. */
  isCareless: boolean;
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

function choicesOf(seed: number) {
  const [draw, answer] = [streams(seed)('plan'), streams(seed)('service')];
  const oneOf = <Item>(items: readonly Item[]): Item => items[Math.floor(draw() * items.length)]!;
  const between = (leastMs: number, mostMs: number): number => Math.round(leastMs + draw() * (mostMs - leastMs));
  return { draw, answer, oneOf, between };
}

/** A run of plain locks, retries and breakers under every kind of fault. */
export function planOf(seed: number): Plan {
  const { draw, answer, oneOf, between } = choicesOf(seed);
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
  const pace = { sessionTimeoutMs, pauseMs: isHurried ? 1 : 80, leastCalls: isHurried ? 200 : 0, nextAnswer };
  return { seed, path: '/jobs/a', permits: 1, isObserved: true, isCareless: false, replicas, strikes, ...pace };
}

/** The faults of a run at a gate. Their number shares no factor with 3 or 4, so each row meets every size, with and without an observer. */
const gateFaults: readonly (readonly Strike['kind'][])[] = [
  ['partition', 'freeze'],
  ['freeze'],
  ['freeze', 'freeze'],
  ['fatalFreeze'],
  ['kill', 'freeze'],
  ['cut', 'endlessFreeze'],
  ['partition', 'kill'],
  ['freeze', 'partition'],
  ['freeze', 'fatalFreeze'],
  ['freeze', 'kill'],
  ['endlessFreeze', 'freeze'],
];

/** A run at a gate with 1 to 3 permits, which stays full when the processes that are struck have left. */
export function gatePlanOf(seed: number): Plan {
  const { answer, oneOf, between } = choicesOf(seed);
  const permits = 1 + (seed % 3);
  const faults = gateFaults[seed % gateFaults.length]!;
  const isElection = permits === 1 && seed % 5 === 0;
  const replicas = ['ana', 'bo', 'cy', 'dee', 'eli']
    .slice(0, permits + faults.filter((kind) => kind !== 'cut').length)
    .map((name): Replica => ({ name, style: isElection ? 'leader' : oneOf(['withLock', 'lockOn', 'client']) }));
  const strikes = faults.map((kind): Strike => {
    const forMs = kind === 'partition' ? between(900, 2000) : between(1900, 3400);
    return { kind, target: 'caller', isAimed: true, forMs, thenMs: between(0, 600) };
  });
  const nextAnswer = () => ({ status: answer() < 0.15 ? 503 : 200, afterMs: 120 + answer() * 120 });
  const gate = { path: `/gates/${seed}`, permits, isObserved: seed % 4 !== 0, isCareless: true };
  return { seed, ...gate, replicas, strikes, sessionTimeoutMs: 1200, pauseMs: 80, leastCalls: 0, nextAnswer };
}
