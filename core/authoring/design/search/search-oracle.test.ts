import { expect, test } from 'vitest';
import { scoreSearch } from '../fixtures/searched-designs.ts';

test('no verdict of a search is false, and whole evidence gets one', { timeout: 180_000 }, async () => {
  expect(await scoreSearch(20)).toEqual({ wrong: [], undecided: [], kindsOfTruth: 3 });
});
