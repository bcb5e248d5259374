import { expect } from 'vitest';
import { breachesOf } from '../../../lessons/kit/fixtures/attacks.ts';
import { lessonFile } from '../../../lessons/kit/fixtures/lesson-files.ts';
import { checkLimits } from '../../../lessons/kit/fixtures/limits.ts';
import type { LessonRuns } from '../../../lessons/kit/fixtures/shared-runs.ts';

export function expectAdmittedLimits(runs: LessonRuns): void {
  const { lesson, beats } = runs;
  const breaches = breachesOf(runs, beats());
  expect(() => checkLimits(lesson.id, lessonFile(lesson, 'story.md'), breaches)).not.toThrow();
}
