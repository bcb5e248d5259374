import { expect, test } from 'vitest';
import { countUntil } from './count-until.ts';

test('counts the instants up to a time', () => {
  expect([0, 1, 3, 9].map((atMs) => countUntil([1, 3, 3, 8], atMs))).toEqual([0, 1, 3, 4]);
});
