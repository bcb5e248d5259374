import { expect, test } from 'vitest';
import type { RunGrade, GradedRun } from '../../../lessons/kit/story/fifty-runs.ts';
import { medianOf, safeIn, scoreOf } from './fifty.svelte.ts';

function stroke(outcome: RunGrade, amount?: number, unit = 'ms'): GradedRun {
  return { seed: 1, knobs: {}, danger: 0, outcome, cost: amount === undefined ? undefined : { amount, unit } };
}

test('a late run counts as safe, and is named', () => {
  expect(safeIn([stroke('well'), stroke('late'), stroke('harm'), stroke('well')])).toBe(3);
  const names = { well: 'safe', late: 'stuck', harm: 'late write' };
  expect(scoreOf([stroke('well'), stroke('late'), stroke('harm')])).toBe('Harm in 1 of 3 runs; slow in 1.');
  expect(scoreOf([stroke('late'), stroke('late')], names)).toBe('No harm in 2 of 2 runs; stuck in 2.');
  expect(scoreOf([stroke('well'), stroke('well')], names)).toBe('Safe in 2 of 2 runs.');
});

test('the typical run is the one in the middle, in its own unit', () => {
  expect(medianOf([stroke('late', 9200), stroke('well', 7), stroke('harm', 60_000)])).toBe('9.2 s a run');
  expect(medianOf([stroke('well', 7)])).toBe('7 ms a run');
  expect(medianOf([stroke('well', 26, 'refused')])).toBe('26 refused');
  expect(medianOf([stroke('well', 7), stroke('harm')])).toBe('');
});
