import type { Actors } from '../kernel/actor.ts';
import { participantOf } from '../trace/participant-of.ts';
import type { Typed } from '../trace/record.ts';
import type { MessageFault } from './decision.ts';
import type { Fault } from './faults.ts';

/** The ensemble that takes part: `server-1` and so on. Limits and defaults are those of zoo.cfg. */
export interface EnsembleSettings {
  /** 1 by default. */
  servers?: 1 | 3 | 5;
  /** Granularity of session expiry, and half the smallest session timeout; 2,000 by default. */
  tickTimeMs?: number;
  /** How many ticks a follower may take to join its leader; 10 by default. */
  initLimit?: number;
  /** The ticks of silence after which a leader and a follower give up on each other; 5 by default. */
  syncLimit?: number;
  /** How long a disk takes for every write; 0 by default. */
  fsyncMs?: number;
  /** How long a server takes for each message of a client, heartbeats included. The others queue up meanwhile. 0 by default. */
  requestMs?: number;
  /**
   * How long a leader takes to apply a write after it has told its followers to; 0 by default. Meanwhile its own
   * clients read the old value, even after a sync.
   */
  applyMs?: readonly [number, number];
  /** One-way delay between two servers. Same form as the network's delay, which is the default. */
  latencyMs?: readonly [number, number];
  /** Whether the servers have a leader when the run begins, or look for one; `serving` by default. */
  begins?: 'serving' | 'looking';
}

/** Who takes part, what happens to them, and in which network: everything a driver needs but the seed. */
export interface Scenario {
  actors: Actors;
  /** Absent if no actor uses ZooKeeper. */
  ensemble?: EnsembleSettings;
  /** Events from outside, such as a caller being told to begin; in order of time. */
  script: readonly Cue[];
  faults: readonly Fault[];
  /** Faults on individual messages, from a reader's decisions. */
  messageFaults?: readonly MessageFault[];
  network: NetworkSettings;
  /** The run ends when nothing is left to happen, and at this instant at the latest. */
  endMs: number;
}

export interface Cue {
  atMs: number;
  to: string;
  event: Typed;
}

export interface NetworkSettings {
  /** One-way delay of a message, uniform between these two, in milliseconds. */
  latencyMs: readonly [number, number];
  /** Probability that a message is lost. A lost ZooKeeper message takes its connection with it, as with TCP. */
  loss: number;
}

/** @returns by name the machine that is told to start: the first of each participant that has several. */
export function firstOfEach(actors: Actors): Map<string, string> {
  const first = new Map<string, string>();
  for (const address of Object.keys(actors)) {
    const name = participantOf(address);
    if (name !== address && !first.has(name)) first.set(name, address);
  }
  return first;
}
