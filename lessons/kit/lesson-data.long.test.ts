import { beforeAll, describe, expect, test } from 'vitest';
import type { Scenario } from '../../core/simulator/scenario/scenario.ts';
import type { Knobs } from '../../core/trace/record.ts';
import { sampleOf } from '../../e2e/suite/sampled.ts';
import { faultTargets, type Model } from './model.ts';
import { lessons } from '../index.ts';
import { defaultKnobs, type Knob } from './knobs.ts';
import { dataOf, type LessonData } from './lesson-data.ts';
import { allSets } from '../extras/playground/sets.ts';
import { isLesson } from './lesson.ts';

const editions = [...lessons, ...allSets].flatMap((lesson: Model) =>
  lesson.earlier ? [lesson, lesson.earlier] : [lesson],
);

/** Names each machine by its id. It is replaced in the object that holds it, or its `toJSON` would write out all of it first. */
function textOf(scenario: Scenario): string {
  return JSON.stringify(scenario, (_key, value: unknown) =>
    // oxlint-disable-next-line typescript/no-misused-spread -- the copy is only serialized
    value instanceof Object && 'machine' in value ? { ...value, machine: (value.machine as { id: string }).id } : value,
  );
}

describe.each(sampleOf(editions, 10))('$id', (lesson) => {
  let data: LessonData;
  beforeAll(() => {
    data = dataOf(lesson);
  });

  test('is plain data but for its reader of logs', () => {
    const { readLog, ...rest } = data;
    expect(readLog).toBe(isLesson(lesson) ? lesson.readLog : undefined);
    expect(JSON.parse(JSON.stringify(rest))).toEqual(rest);
  });

  test('offers no knob that is without effect on the scenario', () => {
    for (const [place, variant] of lesson.variants.entries()) {
      const own = { ...defaultKnobs(lesson, variant), ...(isLesson(lesson) && lesson.story.small) };
      const knobs = Object.entries(lesson.knobs);
      const next = (id: string, { min, max }: Knob) => (own[id]! < max ? Math.min(max, own[id]! + 1) : min);
      const written = (settings: Knobs) => textOf(variant.scenario(settings, { servers: 1 }));
      // Some knobs matter only once another is turned.
      const turned = knobs.flatMap(([id, knob]) =>
        (knob.choices?.map((_, at) => at) ?? [next(id, knob)]).map((value) => ({ ...own, [id]: value })),
      );
      const bases = [own, ...turned].map((settings) => ({ settings, text: written(settings) }));
      const offered = knobs.filter(([id]) => !data.variants[place]!.idleKnobs.includes(id));
      const useless = offered.filter(([id, knob]) =>
        bases.every(({ settings, text }) =>
          [next(id, knob), knob.min, knob.max].every((value) => written({ ...settings, [id]: value }) === text),
        ),
      );
      expect([variant.id, useless]).toEqual([variant.id, []]);
    }
  });

  test.each([0.013, 0.21, 0.47, 0.71, 0.93])('lists every actor, also with knobs around %d', (share) => {
    const knobs: Knobs = {};
    for (const [place, [id, { min, max }]] of Object.entries(lesson.knobs).entries())
      knobs[id] = Math.round(min + (max - min) * ((share * (1 + place)) % 1));
    for (const [place, variant] of lesson.variants.entries()) {
      const listed = new Set(data.variants[place]!.cast);
      expect([variant.id, faultTargets(variant, knobs).filter((target) => !listed.has(target))]).toEqual([
        variant.id,
        [],
      ]);
    }
  });
});

test('without a gate, the knobs of gates are idle', () => {
  const [none] = dataOf(allSets.find(({ id }) => id === 'playground/gates')!).variants;
  expect(none!.idleKnobs).toEqual(['permits', 'quotaPerMinute', 'burst', 'sessionTimeoutMs']);
});
