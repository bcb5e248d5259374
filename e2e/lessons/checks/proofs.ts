import { expect } from 'vitest';
import { reviewRules } from '../../../lessons/extras/review-rules.ts';
import { lessonFile } from '../../../lessons/kit/fixtures/lesson-files.ts';
import { checkFigureProofs, checkProofs, type Prover, ruleProblems } from '../../../lessons/kit/fixtures/proofs.ts';
import type { LessonRuns } from '../../../lessons/kit/fixtures/shared-runs.ts';
import { scoredRuns } from '../../../lessons/kit/story/fifty-runs.ts';

/** All clauses but those that count fifty runs, which take most of the time. */
export function expectTrueProofs(runs: LessonRuns): void {
  expectProved({ ...runs, isSkipped: (clause) => clause.runs.length === scoredRuns });
}

export function expectTrueCounts(runs: LessonRuns): void {
  expectProved({ ...runs, isSkipped: (clause) => clause.runs.length !== scoredRuns });
}

function expectProved(runs: Prover): void {
  const { lesson } = runs;
  const story = lessonFile(lesson, 'story.md');
  checkProofs(runs, story);
  checkFigureProofs(runs, lessonFile(lesson, 'figure.md'));
  // A lesson that is still being written has no review rule.
  const rule = reviewRules[lesson.id];
  expect(rule ? ruleProblems(runs, story, rule) : [], 'its rule in review-rules.ts').toEqual([]);
}
