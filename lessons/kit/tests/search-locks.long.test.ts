/** Lessons on locks, leases and leaders. search.long.test.ts has the others, so that two workers can share the work. */
import { expect, test } from 'vitest';
import { sampleOf } from '../../../e2e/suite/sampled.ts';
import { missedBySearch } from '../fixtures/blind-runs.ts';

const subjects = [
  'two-holders',
  'two-holders/careful',
  'two-holders/corrected',
  'which-lock/postgres',
  'which-lock/etcd-checked',
  'runs-twice',
  'dead-holder',
  'orphan-lock',
  'leader-election',
  'leader-election/steps-down',
  'leader-election/announced',
  'lease',
  'lease/corrected',
  'lease/margin',
  'timing-not-load',
];

test.each(sampleOf(subjects, 2))('2,000 blind runs of %s find nothing smaller than the search', (what) => {
  expect(missedBySearch(what)).toEqual([]);
});
