import { describe, expect, test } from 'vitest';
import { isSampled } from '../../../e2e/suite/sampled.ts';
import { gateProblems } from '../fixtures/gates.ts';
import { brokenIn, everyVariant } from '../fixtures/small-runs.ts';
import { choicesOf, playForViews } from '../run.ts';

test.each(everyVariant)('%s passes the gates', (_id, lesson, variant) => {
  const trace = playForViews(lesson, choicesOf(lesson, variant));
  expect([...gateProblems(lesson, trace), ...brokenIn(variant, trace)]).toEqual([]);
});

// A claim is about its variant's own knobs, so only the other gates apply here.
describe.skipIf(isSampled)('with each knob at the ends of its range', () => {
  test.each(everyVariant)('every run of %s passes the gates', (_id, lesson, variant) => {
    const ends = Object.entries(lesson.knobs).flatMap(([id, { min, max }]) => [{ [id]: min }, { [id]: max }]);
    const problems = ends.flatMap((end) => {
      const trace = playForViews(lesson, choicesOf(lesson, variant, { ...lesson.story.small, ...end }));
      return gateProblems(lesson, trace).map((problem) => `${JSON.stringify(end)}: ${problem}`);
    });
    expect(problems).toEqual([]);
  });
});
