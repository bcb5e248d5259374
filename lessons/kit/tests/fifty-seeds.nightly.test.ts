import { expect, test } from 'vitest';
import { sampled } from '../../../e2e/suite/sampled.ts';
import { brokenIn, everyVariant, smallRun } from '../fixtures/small-runs.ts';

const seeds = Array.from({ length: sampled(50, 2) }, (_, index) => index + 1);

test.each(everyVariant)('%s: every claim holds under fifty seeds', (_id, lesson, variant) => {
  expect(seeds.flatMap((seed) => brokenIn(variant, smallRun(lesson, variant, seed)))).toEqual([]);
});
