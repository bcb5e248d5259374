import { expect, test } from 'vitest';
import { sampled } from '../../../e2e/suite/sampled.ts';
import { scoreOf } from '../../authoring/language/fixtures/oracle-score.ts';
import { callTrials } from './fixtures/oracle-clients.ts';

test('no verdict on a client is false, and whole runs get one', { timeout: 600_000 }, async () => {
  expect(scoreOf(await callTrials(sampled(1000, 80)))).toEqual({ falseVerdicts: [], unsureShare: 0 });
});
