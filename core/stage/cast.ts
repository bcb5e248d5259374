import type { Harm } from '../check/harm.ts';
import type { Step } from '../facts/steps.ts';
import type { Words } from '../frame/reading/words.ts';
import type { Tier } from '../frame/stage/stage.ts';
import type { Actors } from '../kernel/actor.ts';
import type { Naming } from '../text/names.ts';
import type { Feed, Stream } from '../trace/feed.ts';
import { participantOf } from '../trace/participant-of.ts';

/** What a stage knows before the first record. */
export interface Cast extends Naming {
  actors: Actors;
  words: Words;
  /** In the order of their records. In an open run it grows, and its judge subscribes to the feed before the stage does. */
  harms: readonly Harm[];
  /** Names and orders boxes, by participant or by crowd (`clients`). The others follow, in the order of their actors. */
  boxes?: readonly { id: string; name?: string; tier?: Tier }[];
  /** Participants that get no box. */
  hidden?: readonly string[];
  /** Pairs of participants, the caller first. By default, those whose actors name each other in their wires or inputs. */
  wires?: readonly (readonly [string, string])[];
  /** How many servers ZooKeeper has; 1 by default. */
  servers?: number;
  /** The network's shortest and longest one-way delay. */
  latencyMs?: readonly [number, number];
}

/** A machine of a box. */
export interface Member {
  address: string;
  /** The machine's id: `kazooLock`. */
  machine: string;
  input: object;
  steps: Stream<Step>;
}

/** @param participants all by default. */
export function membersOf(feed: Feed, { actors }: Cast, participants?: readonly string[]): Member[] {
  return Object.entries(actors)
    .filter(([address]) => participants?.includes(participantOf(address)) ?? true)
    .map(([address, { machine, input }]) => ({ address, machine: machine.id, input, steps: feed.steps(address) }));
}
