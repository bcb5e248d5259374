import { expect, test } from 'vitest';
import type { RunGrade, GradedRun } from '../../../lessons/kit/story/fifty-runs.ts';
import { lateIn, medianOf, safeIn } from './fifty.svelte.ts';

function stroke(outcome: RunGrade, amount?: number, unit = 'ms'): GradedRun {
  return { seed: 1, knobs: {}, danger: 0, atMs: 0, outcome, cost: amount === undefined ? undefined : { amount, unit } };
}

test('a late run counts as safe, and is named', () => {
  expect(safeIn([stroke('well'), stroke('late'), stroke('harm'), stroke('well')])).toBe(3);
  expect(lateIn([stroke('well'), stroke('late'), stroke('harm')])).toBe('1 late');
  expect(lateIn([stroke('late')], 'stuck')).toBe('1 stuck');
  expect(lateIn([stroke('well'), stroke('harm')])).toBe('');
});

test('the typical run is the one in the middle, in its own unit', () => {
  expect(medianOf([stroke('late', 9200), stroke('well', 7), stroke('harm', 60_000)])).toBe('9.2 s a run');
  expect(medianOf([stroke('well', 7)])).toBe('7 ms a run');
  expect(medianOf([stroke('well', 26, 'refused')])).toBe('26 refused');
  expect(medianOf([stroke('well', 7), stroke('harm')])).toBe('');
});
