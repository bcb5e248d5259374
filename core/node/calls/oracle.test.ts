import { expect, test } from 'vitest';
import { scoreOf } from '../../authoring/language/fixtures/oracle-score.ts';
import { callTrials } from './fixtures/oracle-clients.ts';

test(
  'a verdict on a client is never the opposite of the truth, and whole runs get one',
  { timeout: 120_000 },
  async () => {
    expect(scoreOf(await callTrials(80))).toEqual({ falseVerdicts: [], unsureShare: 0 });
  },
);
