import type { Check } from '../../core/check/verdict.ts';
import type { FigureSpec } from '../../core/frame/figure/figure-of.ts';
import type { Cue, Scenario } from '../../core/scenario/scenario.ts';
import { participantOf } from '../../core/trace/participant-of.ts';
import type { Knobs, Vantage } from '../../core/trace/record.ts';
import type { Knob } from './knobs.ts';
import type { OutcomeReader } from './outcome/outcome.ts';

/** One statement of the lesson, and the check that decides it on any trace. */
export interface Claim {
  id: string;
  /** Its former ids, which scripts may still look for. */
  was?: readonly string[] | undefined;
  statement: string;
  check: (knobs: Knobs) => Check;
}

export interface Variant {
  id: string;
  title: string;
  /** One line under the title: what is different here. */
  summary: string;
  /** The knobs that differ from the lesson's defaults. */
  knobs?: Readonly<Record<string, number>> | undefined;
  /** Where its figure's time axis ends, if that differs from the lesson's. */
  axisMs?: number | undefined;
  scenario: (knobs: Knobs, place: { servers: number }) => Scenario;
  claims: readonly Claim[];
}

/** What the lines of a reader's own log mean, and which run of the lesson resembles it. */
export interface LogReading {
  says: string;
  variant: string;
  /** The knobs that differ from the variant's. */
  knobs: Knobs;
}

export interface Model {
  id: string;
  title: string;
  question: string;
  path: 'Locks and sessions' | 'Overload' | 'Agreement and time';
  minutes: number;
  vantage: Vantage;
  /** Shown to the reader; the claims are checked under many others. */
  seed: number;
  knobs: Record<string, Knob>;
  /** For knobs that can be turned during a run: the events to send, and their recipients. */
  turns?: Record<string, (value: number) => readonly Pick<Cue, 'to' | 'event'>[]>;
  /** For a lesson that explains a reader's own log. Returns undefined for lines it doesn't recognize. */
  readLog?: (log: string) => LogReading | undefined;
  figure: Omit<FigureSpec, 'words'>;
  /** Put what happened in a run into words. Among equals, the first fact makes the heading. */
  outcome: readonly OutcomeReader[];
  /** The first is the one a reader meets. */
  variants: readonly Variant[];
  /** The lesson as it was released, if runs were stored then that today's lesson can't open: see `editionOf`. */
  earlier?: Model;
  /** Its run at full size, for Explore and `zootrope run --full-size`. */
  fullSize?: FullSize;
  sources: readonly string[];
}

/** @returns a variant of a lesson by its id. @throws {RangeError} when the lesson has none of that name. */
export function variantOf<V extends { id: string }>(
  { id, variants }: { id: string; variants: readonly V[] },
  variant: string,
): V {
  const found = variants.find((candidate) => candidate.id === variant);
  if (!found) throw new RangeError(`"${id}" has no variant "${variant}"`);
  return found;
}

/** The run that the story tells, and that remedies are compared with. */
export const baseline = 'as-written';

/** A run with too many records to keep. */
export interface FullSize {
  /** What it is, in a sentence. */
  says: string;
  knobs: Knobs;
  claims: readonly Claim[];
  /** The effects that its claims need. */
  keeps: readonly string[];
  /** Its progress: one of those effects, how often it comes in the whole run, and what it counts. */
  work: { effect: string; count: number; unit: string };
}

/** @returns the edition of a lesson that has a run at full size, if any has. */
export function withFullSize(today: Model): (Model & { fullSize: FullSize }) | undefined {
  return [today, today.earlier].find(
    (lesson): lesson is Model & { fullSize: FullSize } => lesson?.fullSize !== undefined,
  );
}

/** @returns the possible targets of faults: participants and servers. */
export function faultTargets({ scenario }: Pick<Variant, 'scenario'>, knobs: Knobs): string[] {
  const { actors, ensemble } = scenario(knobs, { servers: 1 });
  const servers = Array.from({ length: ensemble ? (ensemble.servers ?? 1) : 0 }, (_, index) => `server-${index + 1}`);
  return [...new Set(Object.keys(actors).map(participantOf)), ...servers];
}

/** A lesson as it was in a released version. */
export type Edition = Pick<Model, 'knobs' | 'variants'> & Partial<Pick<Model, 'figure' | 'fullSize' | 'outcome'>>;
