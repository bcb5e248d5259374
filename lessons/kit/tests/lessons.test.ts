import { expect, test } from 'vitest';
import { describeRuns } from '../fixtures/describe-runs.ts';
import { everyVariant, smallRun } from '../fixtures/small-runs.ts';

test('another seed is another run', () => {
  const [, lesson, variant] = everyVariant[0]!;
  expect(smallRun(lesson, variant, 1).records).not.toEqual(smallRun(lesson, variant, 2).records);
});

// lessons.long.test.ts has the other variants.
describeRuns(everyVariant.filter(([, lesson, variant]) => variant === lesson.variants[0]));
