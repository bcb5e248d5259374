/** search-locks.long.test.ts has the lessons on locks, leases and leaders. */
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
];

test.each(sampleOf(subjects, 2))('2,000 blind runs of %s find nothing smaller than the search', (what) => {
  expect(missedBySearch(what)).toEqual([]);
});
