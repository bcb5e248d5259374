import { expect } from 'vitest';
import { isEvidence } from '../../../core/analysis/facts/steps.ts';
import type { SharedRuns } from '../../../lessons/kit/fixtures/shared-runs.ts';
import { isLesson } from '../../../lessons/kit/lesson.ts';
import type { Variant } from '../../../lessons/kit/model.ts';
import { whatHappened } from '../../../lessons/kit/outcome/outcome.ts';
import { choicesOf } from '../../../lessons/kit/run.ts';

export function expectToldOutcome({ model, play }: SharedRuns, variant: Variant): void {
  const story = isLesson(model) ? model.story : undefined;
  const trace = play(choicesOf(model, variant, story?.small));
  const { says, parts, isHarmed, facts, harms } = whatHappened(model, trace);
  expect(says).toMatch(/^[A-Z\d].*\.$/);
  expect([says, ...facts.map((fact) => fact.says)].join()).not.toMatch(/undefined|NaN|Infinity|\d\.\d\d/);
  expect(new Set(facts.map(({ id }) => id)).size).toBe(Math.max(1, facts.length));
  if (story?.goal(trace).verdict === 'broken') expect(isHarmed, 'a broken goal is harm').toBe(true);
  const evidence = { ...trace, records: trace.records.filter(isEvidence) };
  const same = harms.map(({ kind, sinceMs, text }): unknown => expect.objectContaining({ kind, sinceMs, text }));
  expect(whatHappened(model, evidence)).toEqual({ says, parts, isHarmed, facts, harms: expect.arrayContaining(same) });
}
