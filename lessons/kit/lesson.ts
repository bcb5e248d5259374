import { firstOfEach, type Cue, type EnsembleSettings, type Scenario } from '../../core/scenario/scenario.ts';
import { baseline, type Claim, type Edition, type Model, type Variant } from './model.ts';
import type { Danger, Knob } from './knobs.ts';
import type { Check } from '../../core/check/verdict.ts';
import type { BandOf, LaneOf } from '../../core/frame/figure/run.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import type { Fault } from '../../core/scenario/faults.ts';
import type { Knobs } from '../../core/trace/record.ts';
import type { DangerMap } from './map/danger-map.ts';
import { byGoal } from './outcome/note.ts';
import type { Event } from './story/events.ts';
import type { Outcomes } from './story/story.ts';

type Settings<K extends string> = Readonly<Record<K | 'latencyMs', number>>;
type Place = { servers: number };

/** Who takes part, and what happens to them. */
interface Run<K extends string> {
  cast: (knobs: Settings<K>, place: Place) => Actors;
  faults?: (knobs: Settings<K>, place: Place) => Fault[];
  /** When each is told to start, by name; 200 ms by default. */
  starts?: Record<string, number> | ((knobs: Settings<K>) => Record<string, number>);
  /** Other external events, such as work that hangs. */
  script?: (knobs: Settings<K>) => Cue[];
}

/** The story's run, with something changed. */
interface Change<K extends string> extends Partial<Run<K>> {
  title: string;
  /** For a remedy, what it costs: none is free. */
  summary: string;
  knobs?: Partial<Settings<K>>;
  /** Where its figure's time axis ends, if that differs from the story's run. */
  axisMs?: number;
}

interface Parts<K extends string, C extends string = string>
  extends Run<NoInfer<K>>, Pick<Model, 'id' | 'title' | 'question' | 'path' | 'turns' | 'readLog'> {
  knobs: Record<K, Knob>;
  /** `omniscient` if the run does something that can't be done to a real ensemble; otherwise `client`. */
  vantage?: Model['vantage'];
  /** Defaults to one server with a 2 s tick, or to none if no actor has a session. */
  ensemble?: EnsembleSettings | ((knobs: Settings<NoInfer<K>>) => EnsembleSettings);
  endMs?: number;
  seed?: number;
  /** One-way network delay; 10 by default. Null if no actor uses the network. */
  latencyMs?: number | null;
  /** By id, in the order in which the reader meets them; each is a variant. */
  remedies: Record<string, Change<NoInfer<K>>>;
  /** Other runs, for those who explore. */
  variants?: Record<string, Change<NoInfer<K>>>;
  /** By id. `of` lists the variants that a claim applies to; by default, the story's run. */
  claims: Record<C, { says: string; check: Check; of?: readonly string[]; was?: readonly string[] }>;
  /** A smaller run for which the same claims hold. Tests repeat it under many seeds when the story's run is too slow. */
  small?: Partial<Settings<NoInfer<K>>>;
  /** The claim that holds if a run went well: the fifty runs of each remedy are judged by it, and a search for faults tries to break it. */
  goal: NoInfer<C>;
  /** What Explore and `zootrope run` say about a run. Defaults to whether the goal holds. */
  outcome?: Model['outcome'];
  /** Whether it also ended in time. A harmless run that did not counts as late. */
  inTime?: Check;
  /** What the page calls the three ways in which a run can end, where “late” and “wrong” would mislead. */
  outcomes?: Outcomes;
  /** Measures how long a run took, or how many it refused, where remedies differ in that: the page shows the median of the fifty. */
  takes?: Check;
  /** What differs between the fifty runs. They are sorted by the first, then by the second, and so on. */
  danger: Danger<NoInfer<K>>;
  /** Shows every start and length of one fault, where that says more than fifty runs do. */
  map?: DangerMap<NoInfer<K>>;
  /** A small run without the lesson's own fault, in which its goal holds. The search for other faults starts from it. */
  calm: Partial<Settings<NoInfer<K>>>;
  /** People, and clients that only observe: a fault that hits them teaches nothing. */
  onlookers?: readonly string[];
  /** In addition to those that every lesson has: see `events.ts`. */
  events?: Record<string, Event>;
  /** Where its figures' time axis ends, or begins and ends. Defaults to the span of the run. */
  axisMs?: number | readonly [startMs: number, endMs: number];
  lanes: readonly LaneOf[];
  bands?: readonly BandOf[];
  sources: readonly string[];
  earlier?: Edition;
}

export interface Lesson extends Model {
  story: {
    events: Readonly<Record<string, Event>>;
    goal: Check;
    goalClaim: Pick<Claim, 'id' | 'statement'>;
    inTime?: Check;
    outcomes?: Outcomes | undefined;
    takes: Check | undefined;
    danger: Danger<string>;
    map?: DangerMap;
    calm: Knobs;
    onlookers: readonly string[];
    small: Knobs;
    /** Ids of variants. */
    remedies: readonly string[];
    claims: Readonly<Record<string, readonly string[]>>;
  };
}

/** Builds a lesson from the definition in its `lesson.ts`; the words are in its `story.md`. */
export function lesson<K extends string, C extends string>(parts: Parts<K, C>): Lesson {
  const { id, title, question, path, remedies, variants: others = {}, sources, seed = 7 } = parts;
  const asWritten: Change<K> = { title: 'The code as it is', summary: 'Costs nothing, and doesn’t help.' };
  const changes: Record<string, Change<K>> = { [baseline]: asWritten, ...remedies, ...others };
  const [startMs, endMs] = typeof parts.axisMs === 'object' ? parts.axisMs : [undefined, parts.axisMs];
  const variants = Object.entries(changes).map(([variant, change]) => variantFrom(parts, variant, change));
  const figure = { lanes: parts.lanes, bands: parts.bands ?? [] };
  const { vantage = 'client', outcome = [byGoal(parts.claims[parts.goal].says)] } = parts;
  const about = { id, title, question, path, seed, sources, minutes: 6, vantage, figure, outcome };
  const claims: Parts<K>['claims'] = parts.claims;
  return {
    ...about,
    variants,
    ...(parts.earlier && { earlier: { ...about, ...parts.earlier } }),
    knobs: {
      ...parts.knobs,
      latencyMs: { ...latencyMs, value: parts.latencyMs ?? latencyMs.value, isIdle: parts.latencyMs === null },
    },
    ...(parts.turns && { turns: parts.turns }),
    ...(parts.readLog && { readLog: parts.readLog }),
    figure: { ...figure, ...(startMs !== undefined && { startMs }), ...(endMs !== undefined && { endMs }) },
    story: {
      events: parts.events ?? {},
      goal: parts.claims[parts.goal].check,
      goalClaim: { id: parts.goal, statement: parts.claims[parts.goal].says },
      ...(parts.inTime && { inTime: parts.inTime }),
      outcomes: parts.outcomes,
      takes: parts.takes,
      danger: parts.danger,
      ...(parts.map && { map: parts.map }),
      calm: parts.calm as Knobs,
      onlookers: parts.onlookers ?? [],
      small: (parts.small ?? {}) as Knobs,
      remedies: [baseline, ...Object.keys(remedies)],
      claims: Object.fromEntries(Object.entries(claims).map(([claim, { of = [baseline] }]) => [claim, of])),
    },
  };
}

const latencyMs: Knob = { label: 'Network delay, one way', unit: 'ms', value: 10, min: 0, max: 500 };

function variantFrom<K extends string>(parts: Parts<K>, id: string, change: Change<K>): Variant {
  const { title, summary, axisMs } = change;
  const knobs = change.knobs as Variant['knobs'];
  const run = { ...parts, ...change };
  const scenario: Variant['scenario'] = (settings, place) => scenarioFrom(parts, run, settings as Settings<K>, place);
  return { id, title, summary, axisMs, knobs, claims: claimsOf(parts.claims, id), scenario };
}

function claimsOf(claims: Parts<string>['claims'], variant: string): Claim[] {
  return Object.entries(claims)
    .filter(([, { of = [baseline] }]) => of.includes(variant))
    .map(([id, { says, check, was }]) => ({ id, was, statement: says, check: () => check }));
}

function scenarioFrom<K extends string>(
  { ensemble, endMs = 600_000 }: Parts<K>,
  { cast, faults, starts = {}, script }: Run<K>,
  knobs: Settings<K>,
  place: Place,
): Scenario {
  const actors = cast(knobs, place);
  const servers = typeof ensemble === 'function' ? ensemble(knobs) : ensemble;
  const asksZooKeeper = Object.keys(actors).some((address) => address.endsWith('/session'));
  const startMs = typeof starts === 'function' ? starts(knobs) : starts;
  const cues = [...firstOfEach(actors)].map(([name, to]): Cue => {
    return { atMs: startMs[name] ?? 200, to, event: { type: 'start' } };
  });
  return {
    actors,
    ...(asksZooKeeper && { ensemble: { tickTimeMs: 2000, ...servers } }),
    script: [...cues, ...(script?.(knobs) ?? [])].sort((a, b) => a.atMs - b.atMs),
    faults: faults?.(knobs, place) ?? [],
    network: { latencyMs: [knobs.latencyMs / 2, (knobs.latencyMs * 3) / 2], loss: 0 },
    endMs,
  };
}
