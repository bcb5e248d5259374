import { describe, expect, test } from 'vitest';
import { choose } from '../choose.ts';
import { defaultKnobs } from '../knobs.ts';
import { lessons } from '../../index.ts';
import type { Lesson } from '../lesson.ts';
import { variantOf } from '../model.ts';
import registration from '../../registration/lesson.ts';
import twoHolders from '../../two-holders/lesson.ts';
import { runsOf } from './atlas.ts';
import { knobsAt } from './danger-map.ts';
import { harmsIn, sizeOf, spotAt } from './survey.ts';
import { surveyMap } from './survey-map.ts';

/** Every survey of a variant, the coarsest first. */
const surveysOf = (lesson: Lesson, id: string, finest: number) => {
  const map = lesson.story.map!;
  return [...surveyMap(map, runsOf(lesson, map, variantOf(lesson, id)), lesson.seed, finest)];
};

test.each([
  [twoHolders, 'as-written'],
  [registration, 'short-session'],
])('a survey says the same as a run at every spot', { tags: 'nightly' }, (lesson, id) => {
  const map = lesson.story.map!;
  const runAt = runsOf(lesson, map, variantOf(lesson, id));
  const found = surveysOf(lesson, id, 4).at(-1)!;
  const [columns, rows] = sizeOf(found);
  const every = Array.from(
    { length: columns * rows },
    (_, at) => runAt(spotAt(map, 4 * (at % columns), 4 * Math.floor(at / columns)), lesson.seed).isHarmed,
  );
  expect(harmsIn(found).map((harm) => harm > 0)).toEqual(every);
  expect(found.runs).toBeLessThan(every.length);
});

test('each survey is finer than the last, and knows the shortest fault that does harm better', () => {
  const surveys = surveysOf(twoHolders, 'long-session', 2);
  expect(surveys.map(({ step }) => step)).toEqual([16, 8, 4, 2]);
  expect(surveys.at(-1)!.border!.ms).toBeLessThan(surveys[0]!.border!.ms);
});

test('where chance decides, it says so: one seed does harm, and another doesn’t', () => {
  expect(harmsIn(surveysOf(twoHolders, 'careful', 8).at(-1)!)).toContain(1);
});

describe.each(lessons.flatMap((lesson) => (lesson.story.map ? [[lesson.id, lesson, lesson.story.map] as const] : [])))(
  'the map of %s',
  (_, lesson, map) => {
    test('has the run that is told, and only runs that can be explored', () => {
      const defaults = defaultKnobs(lesson);
      const told = { beginsMs: defaults[map.begins[0]]!, lastsMs: defaults[map.lasts[0]]! };
      expect(knobsAt(map, told)).toMatchObject({ [map.begins[0]]: told.beginsMs, [map.lasts[0]]: told.lastsMs });
      for (const spot of [spotAt(map, 0, 0), spotAt(map, 48, 64)]) {
        const knobs = Object.entries(knobsAt(map, spot)).map(([id, value]) => [id, String(value)] as const);
        expect(() => choose(lesson, { knobs })).not.toThrow();
      }
    });

    test('says of a spot when the fault begins, and how long it lasts', () => {
      expect([...map.spot.matchAll(/\{(\w+)\}/g)].map(([, knob]) => knob)).toEqual([map.begins[0], map.lasts[0]]);
    });
  },
);
