import { expect, test } from 'vitest';
import { describeScore, scoresIn } from './scores.ts';

test.each([
  ['50 0 0', 'Safe in all 50 runs with random freezes.'],
  ['24 0 26', 'Harm in 26 of 50 runs with random freezes.'],
  ['0 50 0', 'Slow in all 50 runs with random freezes.'],
  ['0 10 40', 'Harm in 40 of 50 runs with random freezes, and slow in 10.'],
])('the row %s reads: %s', (row, sentence) => {
  const score = scoresIn(`remedy  well  late  harm\r\nfix  ${row}\r\n`).get('fix')!;
  expect(describeScore(score, 'random freezes')).toBe(sentence);
});
