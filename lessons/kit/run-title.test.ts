import { expect, test } from 'vitest';
import { lessons } from '../index.ts';
import { choose, findLesson } from './choose.ts';
import { changesOf, variantTitle } from './run-title.ts';
import { choicesOf } from './run.ts';

test.each([
  ['two-holders', 'long-session', 'sessionTimeoutMs', '6000', 'Variant “long-session”, with other settings'],
  ['two-holders', 'long-session', 'sessionTimeoutMs', '40000', 'A longer timeout: 40 s'],
  ['two-holders', 'long-session', 'silenceMs', '60000', 'A longer timeout: 40 s'],
  ['two-holders', 'partitioned', 'silenceMs', '0', 'Based on “Cut off”'],
  ['timing-not-load', 'semaphore', 'permits', '3', 'Variant “semaphore”, with other settings'],
])('%s/%s with %s=%s is called: %s', (id, variant, knob, value, title) => {
  const lesson = findLesson(lessons, id);
  expect(variantTitle(lesson, choose(lesson, { variant, knobs: [[knob, value]] }))).toBe(title);
});

test.each(lessons)('a variant of $id has its title until a setting that it states is changed', (lesson) => {
  for (const variant of lesson.variants) {
    expect(variantTitle(lesson, choicesOf(lesson, variant))).toBe(variant.title);
    for (const id of variant.titleKnobs ?? Object.keys(variant.knobs ?? {})) {
      const { min, max } = lesson.knobs[id]!;
      const changed = choicesOf(lesson, variant, { [id]: choicesOf(lesson, variant).knobs[id] === min ? max : min });
      expect(variantTitle(lesson, changed), id).not.toBe(variant.title);
      const knobs = changesOf(lesson, changed).map((change) => change.split('=') as [string, string]);
      expect(choose(lesson, { variant: variant.id, knobs })).toEqual(changed);
    }
  }
});
