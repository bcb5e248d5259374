/** The search may say that it couldn't test a design, but never the opposite of the truth. */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sampled } from '../../../../e2e/suite/sampled.ts';
import { searchedDesigns } from '../fixtures/searched-designs.ts';
import { searchOf } from '../fixtures/search-of.ts';

async function verdictOf(source) {
  const { counterexample, summary } = await searchOf(source);
  if (counterexample) return 'breaks';
  return summary.some(({ isGap }) => isGap) ? 'untested' : 'holds';
}

test('no verdict is false, and whole evidence gets one', { timeout: 1_800_000 }, async ({ annotate }) => {
  const judged = [];
  for (const design of fc.sample(searchedDesigns, sampled(1000, 40)))
    judged.push({ ...design, verdict: await verdictOf(design.source) });
  const wrong = judged.filter(({ truth, verdict }) => verdict !== 'untested' && verdict !== truth);
  const whole = judged.filter(({ truth }) => truth !== 'nothingAtRisk');
  const undecided = whole.filter(({ verdict }) => verdict === 'untested');
  await annotate(
    `${wrong.length} of ${judged.length} false; ${undecided.length} of ${whole.length} whole ones undecided`,
  );
  expect(wrong.slice(0, 3)).toEqual([]);
  expect(undecided.slice(0, 3)).toEqual([]);
  expect(new Set(judged.map(({ truth }) => truth)).size).toBe(3);
});
