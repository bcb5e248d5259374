import type { Excerpt } from './excerpt.ts';

/** A common false belief about networks, and a run that disproves it. */
export interface Fallacy extends Excerpt {
  believed: string;
  /** Another variant, drawn below with the same faults. The link then opens both runs, with `opens` as its text. */
  beside?: { variant: string; opens: string };
  /** Numbers are taken from the run: see `kit/story/numbers.ts`. */
  rebuttal: string;
}

/**
 * In the order given by L. Peter Deutsch and others at Sun Microsystems (1994); the last one is James Gosling's. Don't
 * reorder them: a reader's ticks are stored by index.
 */
export const fallacies: readonly Fallacy[] = [
  {
    believed: 'The network is reliable.',
    lesson: 'did-it-happen',
    rebuttal: 'The shop tells Ana that her payment failed. Her bank has made {paid-again}.',
  },
  {
    believed: 'Latency is zero.',
    lesson: 'latency-aware-cache',
    rebuttal: 'Redis hangs for {hangMs}. One customer waits {slowest}.',
  },
  {
    believed: 'Bandwidth is infinite.',
    lesson: 'thundering-herd',
    rebuttal: 'Idle workers keep asking for tasks that are taken, until there is no room for anybody else.',
  },
  {
    believed: 'The network is secure.',
    lesson: 'two-holders',
    variant: 'intruder',
    rebuttal:
      'Unless you forbid it, any client may delete Ana’s place in line. Bo gets the lock, and Ana keeps working.',
  },
  {
    believed: 'Topology doesn’t change.',
    lesson: 'leader-election',
    rebuttal: 'You know who leads. That was a minute ago.',
  },
  {
    believed: 'There is one administrator.',
    lesson: 'session',
    variant: 'quarter-hour',
    rebuttal: 'Ana asked for a session of 15 minutes. The servers’ administrator allows 40 s.',
  },
  {
    believed: 'Transport cost is zero.',
    lesson: 'retry-storm',
    rebuttal: 'Ana asks one question. Retries turn it into {multiply}, and somebody pays to send each of them.',
  },
  {
    believed: 'The network is homogeneous.',
    lesson: 'playground/sessions',
    variant: 'three-servers',
    beside: { variant: 'zookeeper-3.9.3', opens: 'Compare the two clients.' },
    knobs: { clients: 1 },
    decisions: [1, 2, 3].map((server) => `partition:ana,server-${server}@4000-20000`),
    rebuttal:
      'One outage, two ZooKeeper clients. Version 3.8 waits to be told that its session is gone. Version 3.9.3 gives up by itself.',
  },
];
