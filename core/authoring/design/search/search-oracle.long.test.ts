import { expect, test } from 'vitest';
import { sampled } from '../../../../e2e/suite/sampled.ts';
import { scoreSearch } from '../fixtures/searched-designs.ts';

test('no verdict of a search is false, and whole evidence gets one', { timeout: 1_800_000 }, async () => {
  expect(await scoreSearch(sampled(1000, 20))).toEqual({ wrong: [], undecided: [], kindsOfTruth: 3 });
});
