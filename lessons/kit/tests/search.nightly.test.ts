import { expect, test } from 'vitest';
import { sampleOf } from '../../../e2e/suite/sampled.ts';
import { missedBySearch } from '../fixtures/blind-runs.ts';

const subjects = [
  'session',
  'registration',
  'lost-watch',
  'stale-read',
  'stale-read/version',
  'partial-failure',
  'did-it-happen',
  'session/long-session',
  'registration/replacing',
  'did-it-happen/patient',
  'idempotency',
  'clocks',
  'clocks/counter',
  'latency-aware-cache',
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
