import { expect, test } from 'vitest';
import { sampleOf } from '../../../../e2e/suite/sampled.ts';
import { designOf } from '../fixtures/design-of.ts';
import { designPairs } from '../fixtures/pairs.ts';
import { searchFixture, searchOf } from '../fixtures/search-of.ts';

/** It takes three faults, and the search tries at most two. */
const beyondReach = '24-quorumread';

test.each(designPairs.filter(({ name }) => name !== beyondReach))(
  '$name: the bug is found, and its lines reproduce it',
  async ({ bug }) => {
    const { lines, message } = (await searchOf(bug)).counterexample!;
    const { findings } = await designOf([bug, ...lines].join('\n'));
    expect(findings.map((finding) => finding.message)).toContain(message);
  },
);

test.each(sampleOf(designPairs, 3))('$name: the fix passes', async ({ fix }) => {
  expect((await searchOf(fix)).verdict).toMatchObject({ status: 'holds' });
});

test('a search that is cut short says what it left, and a longer one goes further', async () => {
  const { fix } = designPairs.find(({ name }) => name === '14-primarybackup')!;
  const usual = await searchOf(fix);
  const longer = await searchOf(fix, usual.runs + 100, { longer: 1 });
  expect(usual.summary.at(-1)!.text).toMatch(/only a sample\..* Of the pairs, about \d+%/);
  expect(usual.verdict.status).toBe('holds');
  expect(longer.runs).toBeGreaterThan(usual.runs);
});

test('a second fault hits a call that only a long first one leads to', async () => {
  const { counterexample } = await searchOf(searchFixture('release-before-stepping-down'), 1100);
  expect(counterexample!.heading).toMatch(/Ana is cut off .*, and Leases’s reply to Ana’s “DEL /);
});
