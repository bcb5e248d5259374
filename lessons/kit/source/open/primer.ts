import type { Harm } from '../../../../core/analysis/check/harm.ts';
import type { Scenario } from '../../../../core/simulator/scenario/scenario.ts';
import type { StoryDrawing } from '../../../../core/pictures/stage/paint/scene.ts';
import type { Cast } from '../../../../core/pictures/stage/read/cast.ts';
import type { Program, ProgramCode } from '../../../../core/pictures/stage/read/code/listing.ts';
import type { Stage } from '../../../../core/pictures/stage/stage.ts';
import type { Feed } from '../../../../core/trace/feed.ts';
import type { Knobs } from '../../../../core/trace/record.ts';
import type { Model } from '../../model.ts';
import type { BeatControl, Press } from './controls.ts';

/** The instant at which a condition or a number is evaluated. The facts include everything up to it, and nothing later. */
export interface BeatMoment {
  nowMs: number;
  /** When the previous goal was met, or the beat began. */
  sinceMs: number;
  /** Whether a choice is selected, or a fault is active. */
  isOn: (control: string) => boolean;
  /** A slider's position. */
  valueOf: (control: string) => number;
  /** The time since the control was last pressed, to begin or to end something. Infinity if it never was. */
  ageMs: (control: string) => number;
}

/** A step of “Show me”. A control's name presses it, unless it is on already. */
export type Move =
  | string
  | { release: string }
  | { slide: string; to: number }
  | { until: string }
  | { waitMs: number };

/** Like a lesson's `code`. It also gets the id of the beat, except in Explore and on the command line. */
export type BeatCodeChooser = (program: Program, beat?: string) => ProgramCode | undefined;

type CastOptions = Partial<Omit<Cast, 'actors' | 'words' | 'harms'>>;

/** @returns undefined for a move that only waits. */
export function pressOf(move: Move): Required<Press> | undefined {
  if (typeof move === 'string') return { control: move, value: 1 };
  if ('release' in move) return { control: move.release, value: 0 };
  return 'slide' in move ? { control: move.slide, value: move.to } : undefined;
}

export interface BeatSetup {
  /** For Explore and the command line, and the ghost's label. */
  title: string;
  knobs?: Knobs;
  /** Its `endMs` is where a run ends on the command line and in Explore. A play goes on beyond it. */
  scenario: (knobs: Knobs) => Scenario;
  /** The run has gone on for this long when the reader arrives. */
  startMs?: number;
  /**
   * The play that the reader finds, so that the figure doesn't open on idle boxes. A link names all of its play's decisions, so
   * a change to this needs no new edition.
   */
  opening?: { atMs: number; decisions: readonly string[] } | undefined;
  controls: readonly string[];
  /** What differs from the primer's. */
  cast?: CastOptions;
  /** Goals, by their conditions, after which the clock waits for a press, so that the next goal needs no reflexes. */
  waitsAfter?: readonly string[];
  /** For each goal, by the name of its condition: how to reach it. The page also points at these controls. */
  showMe?: Readonly<Record<string, readonly Move[]>>;
  /** The id of the machine whose statechart is shown. */
  chart?: string;
  /** The chart is one press away, where it would crowd the point. */
  foldsChart?: boolean;
  /** Another beat, which runs under the same presses for comparison. It needn't be in the story. */
  ghost?: string;
  /** The ghost runs this far ahead. Until the first press it plays its own `opening`, so that there is something to compare with. */
  ghostLeadMs?: number;
  /** A condition: nothing is on its way. The clock then waits for a press, so that the result stays in sight. */
  restsWhen?: string;
  /** Stops the clock at the reply. Use it if the reply quotes a number that the picture shows changing. */
  holdsAtReply?: boolean;
  /** The length of a step under steady traffic. By default, a step goes to the next message or change of state. */
  stepMs?: number;
}

/** The settings in which an edition's runs differ from those of the next edition. */
interface EarlierEdition extends Partial<Pick<Model, 'seed' | 'knobs' | 'turns'>> {
  beats?: Readonly<Record<string, Partial<Pick<BeatSetup, 'knobs' | 'scenario' | 'startMs'>>>>;
}

/** What a live play needs. The page loads only this, and not the timeline's lanes. */
export interface Primer<Facts = unknown> extends Pick<
  Model,
  'id' | 'title' | 'question' | 'path' | 'seed' | 'knobs' | 'turns' | 'sources'
> {
  /** How long a reader needs for it. */
  minutes: number;
  /** By participant or crowd, in the order of their boxes: `{ app: 'Your app' }`. */
  names?: Readonly<Record<string, string>>;
  /** More about the stage, such as what is hidden. */
  cast?: CastOptions;
  controls: Readonly<Record<string, BeatControl>>;
  /** Subscribes to a run. @returns an object that it keeps up to date. */
  watch: (feed: Feed, scenario: Scenario, beat: string) => Facts;
  conditions: Readonly<Record<string, (facts: Facts, moment: BeatMoment) => boolean>>;
  /** What replies quote. One whose name ends in `Ms` is shown as a duration. */
  numbers?: Readonly<Record<string, (facts: Facts, moment: BeatMoment) => number | string>>;
  /** Chooses each beat's listing, from the files in the folder `code`. */
  code?: BeatCodeChooser | undefined;
  /** Replaces the plain boxes. The stage and the facts grow with the run. */
  drawing?: (stage: Stage, facts: Facts) => StoryDrawing | undefined;
  /** Subscribes to a run, and reports each harm at the record that does it. */
  judge?: (feed: Feed, report: (harm: Harm) => void) => void;
  /** The picture on its card: an instant of a beat's “Show me”. */
  poster: { beat: string; atMs: number };
  /** By the id in `story.md`. */
  beats: Readonly<Record<string, BeatSetup>>;
  /** Oldest first. Add one whenever a released run changes, so that links to its plays still replay. */
  earlier?: readonly EarlierEdition[];
}

/** Infers the type of the facts from `watch`, and hides it from everything else. */
export function definePrimer<Facts>(primer: Primer<Facts>): Primer {
  return primer as Primer;
}
