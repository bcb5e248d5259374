import type { Actors } from '../../kernel/actor.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Typed } from '../../trace/record.ts';
import type { Fault, MessageFault, TimedMessageFault } from './faults.ts';

/** The `tickTime` of ZooKeeper's sample configuration. */
export const usualTickMs = 2000;

/** The ensemble that takes part: `server-1` and so on. Limits and defaults are those of zoo.cfg. */
export interface EnsembleSettings {
  /** 1 by default. A run in which nobody connects is faster with 0. */
  servers?: 0 | 1 | 3 | 5;
  /** Granularity of session expiry, and half the smallest session timeout; 2,000 by default. */
  tickTimeMs?: number;
  /** When the first tick falls on which sessions can expire; 0 by default. */
  tickPhaseMs?: number;
  /** The shortest and the longest session timeout that a server grants; 2 and 20 ticks by default. */
  timeoutsMs?: readonly [number, number];
  /** How many ticks a follower may take to join its leader; 10 by default. */
  initLimit?: number;
  /** The ticks of silence after which a leader and a follower give up on each other; 5 by default. */
  syncLimit?: number;
  /** How long a disk takes for every write; 0 by default. */
  fsyncMs?: number;
  /** How long a server takes for each message of a client, heartbeats included. The others queue up meanwhile. 0 by default. */
  requestMs?: number;
  /** How much longer it takes for a `getChildren`, as with a long list. A live run holds requests back to match. 0 by default. */
  listMs?: number;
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

/** Who takes part, what happens to them, and the network: everything a driver needs except the seed. */
export interface Scenario {
  actors: Actors;
  /** Absent if no actor uses ZooKeeper. */
  ensemble?: EnsembleSettings;
  /** Events from outside, such as a caller's `start`, in order of time. */
  script: readonly Cue[];
  faults: readonly Fault[];
  /** Ends of faults that began without a `toMs`. Each `fault` is an element of `faults`. */
  heals?: readonly { atMs: number; fault: Fault }[];
  /** Faults on individual messages, from a reader's decisions. */
  messageFaults?: readonly MessageFault[];
  /** The same, from the sentences of a text. */
  timedMessageFaults?: readonly TimedMessageFault[];
  network: NetworkSettings;
  /** The run ends when nothing is left to happen, and at this instant at the latest. */
  endMs: number;
  /** Whether it lasts until `endMs` even if nothing is left to happen. */
  runsToEnd?: boolean;
  /** The run also ends once its trace has this many records. No limit if absent. */
  maxRecords?: number;
  /** Whether `work` stands for `setTimeout`, so that it counts among the timers of a process that wakes up. */
  isWorkTimer?: boolean;
  /** By participant, the name that its random numbers are drawn under. Its own by default. */
  roles?: ReadonlyMap<string, string>;
}

/** What happens to a run from outside. */
export type Schedule = Pick<Scenario, 'script' | 'faults' | 'heals'>;

export interface Cue {
  atMs: number;
  to: string;
  event: Typed;
  /** It concerns the computer, so it arrives even if the process is paused or dead, and before the other cues of its instant. */
  isForHost?: boolean;
}

export interface NetworkSettings {
  /** One-way delay of a message, uniform between these two, in milliseconds. */
  latencyMs: readonly [number, number];
  /** Probability that a message is lost. A lost ZooKeeper message takes its connection with it, as with TCP. */
  loss: number;
}

interface ScenarioParts extends Pick<Scenario, 'actors'> {
  /** Ignored if no actor has a session. */
  ensemble?: EnsembleSettings | undefined;
  /** In any order of time. Cues for the same instant keep their order. */
  script: readonly Cue[];
  faults?: readonly Fault[] | undefined;
  /** Mean one-way delay. A message takes between half and one and a half times this. */
  latencyMs: number;
  loss?: number;
  /** 10 minutes by default. */
  endMs?: number | undefined;
}

/** Applies the defaults that lessons, playground sets and texts share. */
export function assembleScenario(parts: ScenarioParts): Scenario {
  const { actors, ensemble, script, faults = [], latencyMs, loss = 0, endMs = 600_000 } = parts;
  const usesZooKeeper = Object.keys(actors).some((address) => address.endsWith('/session'));
  return {
    actors,
    ...(usesZooKeeper && { ensemble: { tickTimeMs: usualTickMs, ...ensemble } }),
    script: script.toSorted((a, b) => a.atMs - b.atMs),
    faults,
    network: { latencyMs: [latencyMs / 2, (latencyMs * 3) / 2], loss },
    endMs,
  };
}

/**
 * Starts the first machine of each participant. An actor whose address is a bare name, such as a resource, only reacts.
 *
 * @param startMs by participant; 200 ms by default.
 */
export function startCues(actors: Actors, startMs: Readonly<Record<string, number>> = {}): Cue[] {
  const cues = new Map<string, Cue>();
  for (const address of Object.keys(actors)) {
    const name = participantOf(address);
    if (name !== address && !cues.has(name)) cues.set(name, startCue(startMs[name] ?? 200, address));
  }
  return [...cues.values()];
}

export function startCue(atMs: number, to: string): Cue {
  return { atMs, to, event: { type: 'start' } };
}
