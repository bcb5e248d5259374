import { expect, test } from 'vitest';
import { sampled } from '../../../../e2e/suite/sampled.ts';
import { scoreOf } from '../fixtures/oracle-score.ts';
import { textTrials } from '../fixtures/oracle-texts.ts';

test('a text’s verdict is never the opposite of the truth, and whole runs get one', { timeout: 120_000 }, () => {
  expect(scoreOf(textTrials(sampled(1000, 120)))).toEqual({ falseVerdicts: [], unsureShare: 0 });
});
