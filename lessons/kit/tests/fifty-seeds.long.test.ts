import { expect, test } from 'vitest';
import { brokenIn, everyVariant, smallRun } from '../fixtures/small-runs.ts';

const seeds = Array.from({ length: 50 }, (_, index) => index + 1);

test.each(everyVariant)('%s: every claim holds under fifty seeds', (_id, lesson, variant) => {
  expect(seeds.flatMap((seed) => brokenIn(variant, smallRun(lesson, variant, seed)))).toEqual([]);
});
