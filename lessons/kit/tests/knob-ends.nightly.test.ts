import { expect, test } from 'vitest';
import { sampleOf } from '../../../e2e/suite/sampled.ts';
import { gateProblems } from '../fixtures/gates.ts';
import { everyVariant } from '../fixtures/small-runs.ts';
import { viewedRun } from '../fixtures/viewed-run.ts';
import { choicesOf, playForViews } from '../run.ts';

// A claim is about its variant's own knobs, so only the other gates apply here.
test.each(sampleOf(everyVariant, 8))(
  '%s passes the gates with each knob at the ends of its range',
  (_id, lesson, variant) => {
    const ends = Object.entries(lesson.knobs).flatMap(([id, { min, max }]) => [{ [id]: min }, { [id]: max }]);
    const problems = ends.flatMap((end) => {
      const trace = playForViews(lesson, choicesOf(lesson, variant, { ...lesson.story.small, ...end }));
      return gateProblems(lesson, viewedRun(lesson, trace)).map((problem) => `${JSON.stringify(end)}: ${problem}`);
    });
    expect(problems).toEqual([]);
  },
);
