import type { Check } from '../../core/analysis/check/verdict.ts';
import type { ChooseCode } from '../../core/pictures/stage/read/code/listing.ts';
import type { TimelineSpec } from '../../core/pictures/timeline/timeline-of.ts';
import type { Cue, Scenario } from '../../core/simulator/scenario/scenario.ts';
import { participantOf } from '../../core/trace/participant-of.ts';
import type { Knobs, Vantage } from '../../core/trace/record.ts';
import type { Knob } from './knobs.ts';
import type { OutcomeReader } from './outcome/outcome.ts';

/** Something that can be run with knobs and drawn: a lesson, an earlier edition of one, or a playground set. */
export interface Model {
  id: string;
  title: string;
  question: string;
  /** The heading that it's listed under. */
  path: 'Locks and sessions' | 'Overload' | 'Agreement and time';
  /** `client` if it can also run on a real ensemble. */
  vantage: Vantage;
  /** The default seed. Tests check the claims under many others. */
  seed: number;
  knobs: Record<string, Knob>;
  /** For knobs that can be turned during a run: the events to send, and their recipients. */
  turns?: Record<string, (value: number) => readonly Pick<Cue, 'to' | 'event'>[]>;
  /** The first is the default. */
  variants: readonly Variant[];
  figure: Omit<TimelineSpec, 'words' | 'harms'>;
  /** Chooses the listing of each box, from the files in the folder `code`. */
  code?: ChooseCode | undefined;
  /** These describe what happened in a run. Of equally serious facts, the first becomes the heading. */
  outcome: readonly OutcomeReader[];
  /** A released edition whose stored runs the current one can't open. See `editionOf`. */
  earlier?: Model;
  /** On an earlier edition: its `outcome` also describes today's runs, so verdicts written in its words can be checked. */
  describesLaterRuns?: boolean;
  /** For Explore and `zootrope run --full-size`. */
  fullSize?: FullSize;
  sources: readonly string[];
}

/** What an earlier edition defines. It inherits the rest from the current one. */
export type Edition = Pick<Model, 'knobs' | 'variants'> &
  Partial<Pick<Model, 'figure' | 'fullSize' | 'outcome' | 'describesLaterRuns'>>;

export interface Variant {
  id: string;
  title: string;
  /** One line under the title: what is different here. */
  summary: string;
  /** The knobs that differ from the model's defaults. */
  knobs?: Readonly<Record<string, number>> | undefined;
  /** The knobs whose values its title states; by default, those in `knobs`. With another value, the title isn't shown. */
  titleKnobs?: readonly string[] | undefined;
  /** Its title may say what happens in the run, which any change can make false. A remedy's title only describes code. */
  isSituation?: boolean | undefined;
  /** Where its figure's time axis ends, or begins and ends, if that differs from the model's. */
  axisMs?: number | readonly [startMs: number, endMs: number] | undefined;
  scenario: (knobs: Knobs, place: { servers: number }) => Scenario;
  claims: readonly Claim[];
}

/** A statement about a run, and the check that decides it on any trace. */
export interface Claim {
  id: string;
  statement: string;
  check: (knobs: Knobs) => Check;
}

/** A run with too many records to keep in memory. */
export interface FullSize {
  summary: string;
  knobs: Knobs;
  claims: readonly Claim[];
  /** The effects that its claims need. */
  keeps: readonly string[];
  /** For the progress bar: one of those effects, how often it occurs in the whole run, and what it counts. */
  work: { effect: string; count: number; unit: string };
}

/** The id of the variant that the story tells, and that remedies are compared with. */
export const baseline = 'as-written';

/** @throws {RangeError} when the model has no variant with this id. */
export function variantOf<V extends { id: string }>(
  { id, variants }: { id: string; variants: readonly V[] },
  variant: string,
): V {
  const found = variants.find((candidate) => candidate.id === variant);
  if (!found) throw new RangeError(`"${id}" has no variant "${variant}"`);
  return found;
}

/** @returns the edition that has a full-size run, if any. */
export function withFullSize(current: Model): (Model & { fullSize: FullSize }) | undefined {
  return [current, current.earlier].find(
    (model): model is Model & { fullSize: FullSize } => model?.fullSize !== undefined,
  );
}

/** @returns the possible targets of faults: participants and servers. */
export function faultTargets({ scenario }: Pick<Variant, 'scenario'>, knobs: Knobs): string[] {
  const { actors, ensemble } = scenario(knobs, { servers: 1 });
  const servers = Array.from({ length: ensemble ? (ensemble.servers ?? 1) : 0 }, (_, index) => `server-${index + 1}`);
  return [...new Set(Object.keys(actors).map(participantOf)), ...servers];
}

/** What the lines of a reader's own log mean, and which run of the lesson resembles them. */
export interface LogReading {
  says: string;
  variant: string;
  /** The knobs that differ from the variant's. */
  knobs: Knobs;
}
