import type { Scenario } from '../../core/scenario/scenario.ts';
import type { Knobs } from '../../core/trace/record.ts';
import { faultTargets } from './choose.ts';
import type { Claim, Model, Variant } from './model.ts';
import { withFullSize } from './full-size.ts';
import { idleKnobsOf } from './idle-knobs.ts';
import { defaultKnobs } from './knobs.ts';

/** What a page shows of a lesson, and what a reader can choose there: plain data. The runs are made in its worker. */
export interface LessonData extends Pick<
  Model,
  'id' | 'title' | 'question' | 'path' | 'minutes' | 'seed' | 'knobs' | 'sources' | 'readLog'
> {
  /** Neither a set of the playground nor an earlier edition. */
  isStory: boolean;
  /** The knobs that can be turned during a run, and the addresses that are notified. */
  turns: Readonly<Record<string, readonly string[]>>;
  variants: readonly VariantData[];
  earlier?: LessonData;
  /** What its run at full size is, if it has one. */
  fullSize?: string;
}

export interface VariantData extends Pick<Variant, 'id' | 'title' | 'summary' | 'knobs'> {
  claims: readonly Pick<Claim, 'id' | 'statement'>[];
  /** Every possible participant, whatever the knobs: a knob may set the number of callers. */
  cast: readonly string[];
  /** The knobs that do nothing here. Links may name them, but readers are not offered them. */
  idleKnobs: readonly string[];
}

/** @returns a lesson without its machines and checks. All of it can be written as JSON except `readLog`. */
export function dataOf(lesson: Model): LessonData {
  const { id, title, question, path, minutes, seed, knobs, sources, readLog, turns = {}, variants, earlier } = lesson;
  const heardBy = Object.entries(turns).map(([knob, cues]) => [knob, cues(knobs[knob]!.value).map(({ to }) => to)]);
  const fullSize = withFullSize(lesson)?.fullSize.says;
  return {
    id,
    title,
    question,
    path,
    minutes,
    seed,
    knobs,
    sources,
    ...(readLog && { readLog }),
    ...(fullSize !== undefined && { fullSize }),
    isStory: 'story' in lesson,
    turns: Object.fromEntries(heardBy) as LessonData['turns'],
    variants: variants.map((variant) => variantDataOf(lesson, variant)),
    ...(earlier && { earlier: dataOf(earlier) }),
  };
}

function variantDataOf(lesson: Model, variant: Variant): VariantData {
  const { id, title, summary, knobs, claims } = variant;
  const shared = { ...variant, scenario: onceEach(variant.scenario) };
  const cast = new Set<string>();
  for (const settings of settingsOf(lesson, variant)) for (const name of faultTargets(shared, settings)) cast.add(name);
  return {
    id,
    title,
    summary,
    knobs,
    claims: claims.map(({ id, statement }) => ({ id, statement })),
    cast: [...cast],
    idleKnobs: idleKnobsOf(lesson, shared),
  };
}

/** A scenario may have thousands of actors, and the cast and the idle knobs are read from many of the same ones. */
function onceEach(scenario: Variant['scenario']): Variant['scenario'] {
  const made = new Map<string, Scenario>();
  return (knobs, place) => {
    const key = JSON.stringify([knobs, place]);
    if (!made.has(key)) made.set(key, scenario(knobs, place));
    return made.get(key)!;
  };
}

/** @returns the variant's own knobs, then copies with each knob in turn, and all together, at either end of its range. */
function settingsOf(lesson: Model, variant: Variant): Knobs[] {
  const own = defaultKnobs(lesson, variant);
  const ends = (['min', 'max'] as const).map((end) =>
    Object.fromEntries(Object.entries(lesson.knobs).map(([id, knob]) => [id, knob[end]])),
  );
  const turned = ends.flatMap((end) => Object.entries(end).map(([id, value]) => ({ ...own, [id]: value })));
  return [own, ...turned, ...ends];
}

/** A lesson's summary, shown in the list of lessons and above its question while it loads. */
export interface Card extends Pick<Model, 'id' | 'title' | 'question' | 'path' | 'minutes'> {
  variants: readonly Pick<Variant, 'id' | 'title'>[];
}

export function cardOf({ id, title, question, path, minutes, variants }: Model): Card {
  return { id, title, question, path, minutes, variants: variants.map(({ id, title }) => ({ id, title })) };
}

export interface CourseCard extends Pick<Model, 'question'> {
  /** A lesson's id, or the address of another page: `gateway.html`. */
  id: string;
  /** The heading it's listed under. */
  path: string;
  /** 0 for a page that takes as long as one likes. */
  minutes: number;
  /** For each beat of its story: its number, then those of the beats that it has replaced. */
  beats: number[][];
  /** The picture of its run, as HTML. */
  poster: string;
}
