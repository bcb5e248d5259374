import type { Check } from '../../core/analysis/check/verdict.ts';
import type { DrawingChoice } from '../drawing-builders.ts';
import type { BandOf, LaneOf } from '../../core/pictures/timeline/run-view.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import type { Decision } from '../../core/simulator/scenario/decision.ts';
import type { Fault } from '../../core/simulator/scenario/faults.ts';
import {
  assembleScenario,
  startCues,
  type Cue,
  type EnsembleSettings,
} from '../../core/simulator/scenario/scenario.ts';
import type { StoryScene } from '../../core/pictures/stage/read/cast.ts';
import type { Knobs, Trace } from '../../core/trace/record.ts';
import type { IncidentTopic } from '../../core/incidents/wording.ts';
import { latencyKnob, type Danger, type Knob, defaultKnobs } from './knobs.ts';
import type { DangerMap } from './map/danger-map.ts';
import { baselineTitle } from './element/settings.ts';
import { baseline, type Claim, type Edition, type LogReading, type Model, type Variant } from './model.ts';
import { withGoal } from './outcome/note.ts';
import type { Event } from './story/events.ts';
import type { FaultTiming, Outcomes } from './story/story.ts';

/** A model with a story. `lesson()` builds one; the story's words are in the lesson's `story.md`. */
export interface Lesson extends Model {
  /** The standard term for what it teaches, by which search finds it: `Fencing tokens`. Readers see only its `title`. */
  topic: string;
  /** Reading time. */
  minutes: number;
  scene?: (Omit<StoryScene, 'drawing'> & { drawing?: DrawingChoice }) | undefined;
  /** Incident reports on this topic link to the lesson. */
  explains?: IncidentTopic | undefined;
  /** Explains lines from a reader's own log. Returns undefined for lines it doesn't recognize. */
  readLog?: ((log: string) => LogReading | undefined) | undefined;
  text?: LessonText<string> | undefined;
  /** See `LessonParts` for these fields. */
  story: {
    events: Readonly<Record<string, Event>>;
    lanes: readonly LaneOf[] | undefined;
    timedFaults: Readonly<Record<string, StoryFault>>;
    conditions: Readonly<Record<string, Condition>>;
    numbers: Readonly<Record<string, RunReader<number | string>>>;
    goal: Check;
    goalClaim: Pick<Claim, 'id' | 'statement'>;
    work: Check;
    alsoScored?: { statement: string; check: Check } | undefined;
    inTime?: Check;
    outcomes?: Outcomes | undefined;
    danger: Danger<string>;
    map?: DangerMap;
    calm: Knobs;
    onlookers: readonly string[];
    names: Readonly<Record<string, string>>;
    small: Knobs;
    /** Variant ids, starting with the baseline. */
    remedies: readonly string[];
    /** For each claim id, the variants that it applies to. */
    claims: Readonly<Record<string, readonly string[]>>;
  };
}

/** A fault that the reader can start at any time, and make as long as they like. It must not change the run before it starts. */
export interface StoryFault {
  /** Its row on the timeline: `Ana is frozen`. */
  label: string;
  apply: (timing: FaultTiming) => { knobs?: Knobs; decisions?: Decision[] };
}

/** @param timing of the beat's timed fault, if the run has it. */
type RunReader<Value> = (trace: Trace, timing: FaultTiming | undefined) => Value;

/** @param runOf another variant's run, under the same fault. */
type Condition = (trace: Trace, timing: FaultTiming | undefined, runOf: (variant: string) => Trace) => boolean;

/** The story's run in the sentence language, for “Try it with your numbers”. */
export interface LessonText<K extends string> {
  write: (knobs: Settings<K>) => string;
  /** The story's settings, where they aren't the knobs' defaults. */
  knobs?: Partial<Record<K, number>>;
  /**
   * The lanes that the text draws too, which a test compares. `session=entry` names a lane that the text calls `entry`.
   * A lane written with `=` may also highlight a part of a bar.
   * A lesson without them compares the two runs in a test of its own.
   */
  lanes?: readonly string[];
  /** Narrows the settings at which the test compares them. Defaults to the whole range of each knob that the text uses. */
  ranges?: Partial<Record<K, readonly [min: number, max: number]>>;
}

/** @returns the lesson's text with these knobs changed, or the unchanged text if it can't express every change. */
export function textForKnobs(lesson: Lesson, changed: Knobs = {}): string | undefined {
  const defaults = { ...defaultKnobs(lesson), ...lesson.text?.knobs } as Knobs;
  const write = (knobs: Knobs) => lesson.text?.write({ ...defaults, ...knobs });
  const isExpressed = Object.entries(changed).every(
    ([id, value]) => value === defaults[id] || write({ [id]: value }) !== write({}),
  );
  return write(isExpressed ? changed : {});
}

/** False for playground sets and earlier editions, which have no story. */
export function isLesson(model: Pick<Model, 'id'>): model is Lesson {
  return 'story' in model;
}

type Settings<K extends string> = Readonly<Record<K | 'latencyMs', number>>;

/** Who takes part in a run, and what happens to them. */
interface RunParts<K extends string> {
  cast: (knobs: Settings<K>, place: { servers: number }) => Actors;
  faults?: (knobs: Settings<K>, place: { servers: number }) => Fault[];
  /** When each participant starts, by name; 200 ms by default. */
  starts?: Record<string, number> | ((knobs: Settings<K>) => Record<string, number>);
  /** Other external events, such as work that hangs. */
  script?: (knobs: Settings<K>) => Cue[];
}

/** How a variant differs from the baseline. */
interface VariantParts<K extends string> extends Partial<RunParts<K>> {
  title: string;
  /** For a remedy, what it costs. */
  summary: string;
  knobs?: Partial<Settings<K>>;
  titleKnobs?: readonly NoInfer<K>[];
  ensemble?: EditionParts<K>['ensemble'];
  endMs?: EditionParts<K>['endMs'];
  /** Where its figure's time axis ends, or begins and ends, if that differs from the baseline. */
  axisMs?: Variant['axisMs'];
}

interface ClaimParts extends Pick<Claim, 'statement'> {
  check: Check;
  /** The variants that the claim applies to. Defaults to the baseline. */
  of?: readonly string[];
}

/** The part of a lesson that runs: knobs, variants, claims and lanes. */
interface EditionParts<K extends string, C extends string = string> extends RunParts<NoInfer<K>> {
  knobs: Record<K, Knob>;
  /** Defaults to one server with a 2 s tick. Ignored if no actor has a session. */
  ensemble?: EnsembleSettings | ((knobs: Settings<NoInfer<K>>) => EnsembleSettings);
  /** When a run that is still going is stopped. Defaults to 10 minutes. */
  endMs?: number | ((knobs: Settings<NoInfer<K>>) => number);
  /** One-way network delay; 10 by default. Null if no actor uses the network. */
  latencyMs?: number | null;
  /** By id, in the order in which the story presents them. Each becomes a variant. */
  remedies?: Record<string, VariantParts<NoInfer<K>>>;
  /** More variants, offered only in Explore and on the command line. */
  variants?: Record<string, VariantParts<NoInfer<K>>>;
  claims: Record<C, ClaimParts>;
  /** Where the time axis ends, or begins and ends. Defaults to the span of the run. */
  axisMs?: number | readonly [startMs: number, endMs: number];
  lanes: readonly LaneOf[];
  bands?: readonly BandOf[];
}

interface LessonParts<K extends string, C extends string>
  extends
    EditionParts<K, C>,
    Pick<
      Lesson,
      'id' | 'title' | 'topic' | 'question' | 'path' | 'turns' | 'explains' | 'code' | 'scene' | 'readLog' | 'sources'
    > {
  /** `omniscient` if the run does something that can't be done to a real ensemble. Defaults to `client`. */
  vantage?: Model['vantage'];
  seed?: number;
  /** Reading time; 6 by default. */
  minutes?: number;
  text?: LessonText<NoInfer<K>>;
  /** What Explore and `zootrope run` say about a run. Defaults to whether the goal holds. */
  outcome?: Model['outcome'];
  /** A smaller run for which the same claims hold. Tests repeat it under many seeds when the story's run is too slow. */
  small?: Partial<Settings<NoInfer<K>>>;
  /** The claim that holds if a run went well. It grades the fifty runs of each remedy, and the fault search tries to break it. */
  goal: NoInfer<C>;
  /** Whether the user's work was done. If not, the run is never green, and the finding's `why` says what is missing. */
  work: Check;
  /** A second claim that each of the fifty runs must meet, if the story counts a harm that the goal allows. */
  alsoScored?: NoInfer<C>;
  /** Whether the run also ended in time, or met another lesser aim. A harmless run that didn't is graded late. */
  inTime?: Check;
  /** Other labels for the three grades, where “safe”, “slow” and “harm” would mislead. */
  outcomes?: Outcomes;
  /** The knobs that vary between the fifty runs. Without them, remedies get no count. */
  danger?: Danger<NoInfer<K>>;
  /** Plots every start and duration of one fault, where that shows more than fifty runs do. */
  map?: DangerMap<NoInfer<K>>;
  /** A small run without the lesson's own fault, in which the goal holds. The fault search starts from it. */
  calm?: Partial<Settings<NoInfer<K>>>;
  /** People, and clients that only observe. The fault search leaves them alone. */
  onlookers?: readonly string[];
  /** What the stage calls a participant that has no lane: `{ resource: 'the report' }`. */
  names?: Record<string, string>;
  /** Events that the story can name, in addition to the standard ones in `events.ts`. */
  events?: Record<string, Event>;
  /** The timeline under the story's stage, if it differs from the `lanes` of Explore and embedded figures. */
  storyLanes?: readonly LaneOf[];
  timedFaults?: Record<string, StoryFault>;
  /** What replies and goals can depend on, besides events and claims. */
  conditions?: Record<string, Condition>;
  /** What the story can quote. One whose name ends in `Ms` is shown as a duration. */
  numbers?: Record<string, RunReader<number | string>>;
  earlier?: Edition;
}

/** Builds a lesson from the definition in its `lesson.ts`. */
export function lesson<K extends string, C extends string>(parts: LessonParts<K, C>): Lesson {
  const { id, title, question, path, sources, seed = 7, vantage = 'client' } = parts;
  const goal = parts.claims[parts.goal];
  const outcome = [withGoal(parts.outcome ?? [], goal.statement)];
  const about = { id, title, question, path, sources, seed, vantage, outcome };
  const { lanes, bands = [] } = parts;
  const claims = Object.entries<ClaimParts>(parts.claims);
  return {
    ...about,
    ...edition(parts),
    ...(parts.earlier && { earlier: { ...about, figure: { lanes, bands }, ...parts.earlier } }),
    ...(parts.turns && { turns: parts.turns }),
    topic: parts.topic,
    minutes: parts.minutes ?? 6,
    code: parts.code,
    scene: parts.scene,
    explains: parts.explains,
    readLog: parts.readLog,
    text: parts.text,
    story: {
      events: parts.events ?? {},
      lanes: parts.storyLanes,
      timedFaults: parts.timedFaults ?? {},
      conditions: parts.conditions ?? {},
      numbers: parts.numbers ?? {},
      goal: goal.check,
      goalClaim: { id: parts.goal, statement: goal.statement },
      work: parts.work,
      alsoScored: parts.alsoScored === undefined ? undefined : parts.claims[parts.alsoScored],
      ...(parts.inTime && { inTime: parts.inTime }),
      outcomes: parts.outcomes,
      danger: parts.danger ?? {},
      ...(parts.map && { map: parts.map }),
      calm: (parts.calm ?? {}) as Knobs,
      onlookers: parts.onlookers ?? [],
      names: parts.names ?? {},
      small: (parts.small ?? {}) as Knobs,
      remedies: [baseline, ...Object.keys(parts.remedies ?? {})],
      claims: Object.fromEntries(claims.map(([claim, { of = [baseline] }]) => [claim, of])),
    },
  };
}

/** Builds a lesson's runs without its story. Earlier editions are defined with it. */
export function edition<K extends string>(parts: EditionParts<K>): Pick<Model, 'knobs' | 'variants' | 'figure'> {
  const { lanes, bands = [], axisMs, latencyMs } = parts;
  const [startMs, endMs] = typeof axisMs === 'object' ? axisMs : [undefined, axisMs];
  const variants: Record<string, VariantParts<K>> = {
    [baseline]: { title: baselineTitle, summary: 'Costs nothing, and doesn’t help.' },
    ...parts.remedies,
    ...parts.variants,
  };
  return {
    knobs: {
      ...parts.knobs,
      latencyMs: { ...latencyKnob, value: latencyMs ?? latencyKnob.value, isIdle: latencyMs === null },
    },
    variants: Object.entries(variants).map(([id, variant]) => buildVariant(parts, id, variant)),
    figure: { lanes, bands, ...(startMs !== undefined && { startMs }), ...(endMs !== undefined && { endMs }) },
  };
}

function buildVariant<K extends string>(parts: EditionParts<K>, id: string, variant: VariantParts<K>): Variant {
  const { cast, faults, starts, script, ensemble, endMs } = { ...parts, ...variant };
  const claims = Object.entries(parts.claims).filter(([, { of = [baseline] }]) => of.includes(id));
  return {
    id,
    title: variant.title,
    summary: variant.summary,
    titleKnobs: variant.titleKnobs,
    isSituation: id in (parts.variants ?? {}),
    axisMs: variant.axisMs,
    knobs: variant.knobs as Variant['knobs'],
    claims: claims.map(([id, { statement, check }]) => ({ id, statement, check: () => check })),
    scenario(values, place) {
      const knobs = values as Settings<K>;
      const actors = cast(knobs, place);
      return assembleScenario({
        actors,
        ensemble: typeof ensemble === 'function' ? ensemble(knobs) : ensemble,
        script: [
          ...startCues(actors, typeof starts === 'function' ? starts(knobs) : starts),
          ...(script?.(knobs) ?? []),
        ],
        faults: faults?.(knobs, place),
        latencyMs: knobs.latencyMs,
        endMs: typeof endMs === 'function' ? endMs(knobs) : endMs,
      });
    },
  };
}
