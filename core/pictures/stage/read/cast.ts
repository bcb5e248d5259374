import type { Harm } from '../../../analysis/check/harm.ts';
import type { Step } from '../../../analysis/facts/steps.ts';
import type { Span } from '../../timeline/timeline.ts';
import type { Words } from '../../words/state-words.ts';
import type { Tier } from '../stage.ts';
import type { Instant, Track } from '../track.ts';
import type { Actors } from '../../../kernel/actor.ts';
import type { MachineId } from '../../../machines/catalogue.ts';
import type { Naming } from '../../../text/names.ts';
import type { Feed, Stream } from '../../../trace/feed.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { RecordOf } from '../../../trace/record.ts';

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
  /**
   * What a primer hasn't introduced: ZooKeeper's countdowns and their heartbeats, a client's own countdown, or the znodes and
   * watches that a lock is made of.
   */
  omits?: readonly ('sessions' | 'patience' | 'recipe')[];
  /** The machine whose state every card shows. By default, a card chooses the machine that says most about its process. */
  speaker?: MachineId;
  /** Pairs of participants, the caller first. By default, those whose actors name each other in their wires or inputs. */
  wires?: readonly (readonly [string, string])[];
  /** How many servers ZooKeeper has; 1 by default. */
  servers?: number;
  /** The one of three servers that leads throughout. */
  leader?: string | undefined;
  /** By server, the clients that talk only to it. */
  clients?: ReadonlyMap<string, string[]>;
  /** Participants whose work may hang. Their cards show the thread that goes on sending heartbeats. */
  hanging?: readonly string[];
  /** The network's shortest and longest one-way delay. */
  latencyMs?: readonly [number, number];
  scene?: StoryScene | undefined;
  hindsight?: Hindsight;
  /** All runs of a story have the same parts, so none may depend on what happens in this one. */
  isStory?: boolean;
}

/** Keeps a story's picture the same in every run. Without it, a stage shows what matters in that one run. */
export interface StoryScene extends Pick<Cast, 'boxes' | 'omits' | 'hanging' | 'wires'> {
  /** What writes stand for, by their name (`ana#3`) or else by their participant: `$10`. */
  writes?: Readonly<Record<string, string>>;
  /** What the holders' work is called, in about five letters: `query`. */
  job?: string;
  /** Numbered participants with this stem, such as `node`, share one box. */
  cluster?: string;
  /** Numbered participants with this stem, such as `worker`, form a crowd however few they are. */
  crowd?: string;
  /** Replaces the plain boxes. The name selects a builder and a painter, and the options are passed to the builder. */
  drawing?: { name: string; options?: unknown };
  /** Participants that get no box. */
  hides?: readonly string[];
  /** Puts ZooKeeper at the left, so that the cause is read before the harm. For scenes that omit the `recipe`. */
  isMirrored?: boolean;
  /** The cards whose sessions get a dial in ZooKeeper. */
  sessions?: readonly string[];
  /** The card whose session the story is about: the picture then has room for what each session owns. */
  closeUp?: string;
  /** How a client's own side of its session is drawn. */
  client?: 'countdown' | 'heart';
  /** The id of the machine that has the bug, if its statechart wouldn't open first otherwise. */
  machine?: MachineId;
  /** The cards whose code is listed. */
  code?: readonly string[];
}

/** What the builders of boxes can know only when the run has finished. */
export interface Hindsight {
  /** What a lane of the timeline shows. Its changes are placed at the steps of these actors. */
  spansOf: (lane: string, addresses: readonly string[]) => Track<Span | null>;
  /** The timeline's words for what a resource holds after a write, or else at the start. */
  storedIn: (resource: string) => (write?: Step) => string | undefined;
  shownToken: (token: number | undefined) => number | undefined;
  /** These stand in for the ensemble's records, in a trace that lacks them. */
  znodeChanges: Stream<TreeEvent> | undefined;
  watchEvents: Stream<WatchEvent> | undefined;
}

/** One of the machines that run in a box. */
export interface Member {
  address: string;
  machine: MachineId;
  input: object;
  steps: Stream<Step>;
}

/** @param participants all by default. */
export function membersOf(feed: Feed, { actors }: Pick<Cast, 'actors'>, participants?: readonly string[]): Member[] {
  const wanted = participants && new Set(participants);
  return Object.keys(actors)
    .filter((address) => wanted?.has(participantOf(address)) ?? true)
    .map((address) => {
      const { machine, input } = actors[address]!;
      return { address, machine: machine.id as MachineId, input, steps: feed.steps(address) };
    });
}

/** @returns the timeline's words, which are the lesson's own. An open run has none, and uses those of its machines. */
export function spansOf({ hindsight }: Cast, lane: string, ...members: Member[]): Track<Span | null> {
  const addresses = members.map(({ address }) => address);
  return hindsight?.spansOf(lane, addresses) ?? [];
}

export interface TreeEvent extends Instant, Pick<RecordOf<'znode'>, 'change' | 'path' | 'zxid'> {
  owner?: string;
  data?: string;
}

export interface WatchEvent extends Instant {
  participant?: string | undefined;
  /** In a client's trace, the participant. */
  session: string;
  /** `lost`: the session ends, with all of its watches. */
  change: 'set' | 'fired' | 'lost';
  path?: string;
}
