import type { Scenario } from '../../core/simulator/scenario/scenario.ts';
import { memoize } from '../../core/collections/memoize.ts';
import type { Knobs } from '../../core/trace/record.ts';
import { defaultKnobs } from './knobs.ts';
import { faultTargets, withFullSize, type Model, type Variant } from './model.ts';
import { isLesson, type Lesson } from './lesson.ts';

/** A model as plain data, for pages. Only their workers load the model itself. */
export interface LessonData
  extends Pick<Model, 'id' | 'title' | 'question' | 'path' | 'seed' | 'knobs' | 'sources'>, Pick<Lesson, 'readLog'> {
  /** False for playground sets and earlier editions. */
  isStory: boolean;
  /** Its variants are the beats of its page. */
  isPrimer?: boolean;
  /** The knobs that can be turned during a run, and the addresses that are notified. */
  turns: Readonly<Record<string, readonly string[]>>;
  variants: readonly VariantData[];
  earlier?: LessonData;
  /** The summary of its full-size run, if it has one. */
  fullSize?: string;
}

export interface VariantData extends Pick<
  Variant,
  'id' | 'title' | 'summary' | 'knobs' | 'titleKnobs' | 'isSituation'
> {
  /** Every possible participant, whatever the knobs: a knob may set the number of callers. */
  cast: readonly string[];
  /** The knobs that do nothing here. Links may name them, but readers are not offered them. */
  idleKnobs: readonly string[];
}

/** @returns a lesson without its machines and checks. All of it can be written as JSON except `readLog`. */
export function dataOf(lesson: Model): LessonData {
  const { id, title, question, path, seed, knobs, sources, turns = {}, variants, earlier } = lesson;
  const recipients = Object.entries(turns).map(([knob, cues]) => [knob, cues(knobs[knob]!.value).map(({ to }) => to)]);
  const fullSize = withFullSize(lesson)?.fullSize.summary;
  return {
    id,
    title,
    question,
    path,
    seed,
    knobs,
    sources,
    ...(isLesson(lesson) && lesson.readLog && { readLog: lesson.readLog }),
    ...(fullSize !== undefined && { fullSize }),
    isStory: isLesson(lesson),
    turns: Object.fromEntries(recipients) as LessonData['turns'],
    variants: variants.map((variant) => variantDataOf(lesson, variant)),
    ...(earlier && { earlier: dataOf(earlier) }),
  };
}

function variantDataOf(lesson: Model, variant: Variant): VariantData {
  const { id, title, summary, knobs, titleKnobs, isSituation } = variant;
  // A scenario may have thousands of actors, and the cast and the idle knobs are read from many of the same ones.
  const shared = { ...variant, scenario: memoize(variant.scenario) };
  const cast = new Set<string>();
  for (const settings of settingsOf(lesson, variant)) for (const name of faultTargets(shared, settings)) cast.add(name);
  return {
    id,
    title,
    summary,
    knobs,
    titleKnobs,
    isSituation,
    cast: [...cast],
    idleKnobs: idleKnobsOf(lesson, shared),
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
export type Card = Pick<Lesson, 'id' | 'title' | 'question' | 'path' | 'minutes' | 'explains'>;

export function cardOf({ id, title, question, path, minutes, explains }: Lesson): Card {
  return { id, title, question, path, minutes, explains };
}

export interface CourseCard extends Pick<Model, 'title' | 'question'> {
  /** A lesson's id, or the address of another page: `gateway.html`. */
  id: string;
  /** The heading it's listed under. */
  path: string;
  /** 0 for a page without a fixed length. */
  minutes: number;
  /** For each beat of its story: its number (a primer's has an id), then those of the beats that it has replaced. */
  beats: (number | string)[][];
  /** The name of its picture. */
  thumbnail: string;
}

/**
 * @returns the knobs that do nothing in a variant: its scenario is the same at both ends of their range. A knob that matters
 * only once another is turned, such as the settings of a layer that is switched off, is not idle.
 */
function idleKnobsOf(lesson: Model, variant: Variant): string[] {
  const own = defaultKnobs(lesson, variant);
  const knobs = Object.entries(lesson.knobs);
  const turned = knobs.flatMap(([id, { min, max, choices }]) => {
    const values = choices?.map((_, at) => min + at) ?? (own[id] === min ? [Math.min(max, min + 1)] : []);
    return values.map((value) => ({ ...own, [id]: value }));
  });
  const scenario = (settings: Knobs) => variant.scenario(settings, { servers: 1 });
  const bases = [own, ...turned];
  const made: Scenario[] = [];
  const matters = (id: string, value: number) =>
    bases.some(
      (settings, at) =>
        settings[id] !== value && !isSame((made[at] ??= scenario(settings)), scenario({ ...settings, [id]: value })),
    );
  return knobs
    .filter(([id, { min, max, isIdle }]) => isIdle || !(matters(id, min) || matters(id, max)))
    .map(([id]) => id);
}

/** Machines are compared by identity, as are functions: a new one counts as a difference. */
function isSame(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (!isPlain(a) || !isPlain(b)) return false;
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) => isSame(a[key], b[key]));
}

function isPlain(value: unknown): value is Record<string, unknown> {
  return Array.isArray(value) || (value instanceof Object && value.constructor === Object);
}
