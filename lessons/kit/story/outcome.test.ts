import { expect, test } from 'vitest';
import type { Check } from '../../../core/analysis/check/verdict.ts';
import twoHolders from '../../two-holders/lesson.ts';
import { runOf } from '../fixtures/means.ts';
import { gradeOf } from './fifty-runs.ts';

const holds: Check = () => ({ verdict: 'holds' });
const broken: Check = () => ({ verdict: 'broken' });
const trace = runOf(twoHolders, 'corrected');

test.each([
  ['well', holds, undefined],
  ['well', holds, holds],
  ['late', holds, broken],
  ['harm', broken, holds],
  ['harm', broken, broken],
] as const)('a run is %s', (outcome, goal, inTime) => {
  const story = { ...twoHolders.story, goal, ...(inTime && { inTime }) };
  expect(gradeOf({ ...twoHolders, story }, trace)).toBe(outcome);
});

test('a run that harms somebody is harm, even if its goal holds', () => {
  const story = { ...twoHolders.story, goal: holds };
  expect(gradeOf({ ...twoHolders, story }, runOf(twoHolders, 'as-written'))).toBe('harm');
});
