import { expect, test } from 'vitest';
import lesson from '../../two-holders/lesson.ts';
import { choice, ms } from '../knobs.ts';
import { scoresIn, scoringOf, showScore } from './scores.ts';

test.each([
  ['50 0 0', 'safe in all 50 runs', 'holds in all 50', ['50 holds']],
  ['24 0 26', 'harm in 26 of 50 runs', 'fails in 26 of 50', ['26 harm', '24 holds']],
  ['0 0 50', 'harm in all 50 runs', 'fails in all 50', ['50 harm']],
  ['40 10 0', 'slow in 10 of 50 runs', 'slow in 10 of 50', ['10 waits', '40 holds']],
  ['10 18 22', 'harm in 22 of 50 runs, slow in 18', 'fails in 22 of 50', ['22 harm', '18 waits', '10 holds']],
  ['0 10 40', 'harm in 40 of 50 runs, slow in 10', 'fails in 40 of 50', ['40 harm', '10 waits']],
])('the row %s reads: %s', (row, ...expected) => {
  const { text, brief, parts } = showScore(scoresIn(`remedy  well  late  harm\r\nfix  ${row}\r\n`).get('fix')!);
  expect([text, brief, parts.map(({ count, mark }) => `${count} ${mark}`)]).toEqual(expected);
});

test('the label names the knobs that really vary, and the claim that is counted', () => {
  const limits = { min: 0, max: 9000 };
  const knobs = {
    fault: choice('Fault', ['none', 'crash', 'freeze']),
    forMs: ms('Length', 0, limits),
    fromMs: ms('Start', 0, limits),
  };
  const danger = { fault: [1, 2], forMs: [0, 9000, 'low'], fromMs: [5, 5] } as const;
  expect(scoringOf({ ...lesson, knobs, story: { ...lesson.story, danger } })).toEqual({
    varied: ['Fault: crash / freeze', 'Length: 0 to 9\u00a0s, mostly low'],
    counted: lesson.story.goalClaim.statement,
  });
});
