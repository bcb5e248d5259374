import { expect } from 'vitest';
import { gateProblems } from '../../../lessons/kit/fixtures/gates.ts';
import type { SharedRuns } from '../../../lessons/kit/fixtures/shared-runs.ts';
import type { Lesson } from '../../../lessons/kit/lesson.ts';
import type { Variant } from '../../../lessons/kit/model.ts';
import { choicesOf } from '../../../lessons/kit/run.ts';

export function expectPassedGates(lesson: Lesson, { view }: SharedRuns, variant: Variant): void {
  expect(gateProblems(lesson, view(choicesOf(lesson, variant)))).toEqual([]);
}
