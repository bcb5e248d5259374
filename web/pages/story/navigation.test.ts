import { expect, test } from 'vitest';
import { beatIn } from './navigation.svelte.ts';

test.each([
  ['', 0],
  ['#1', 1],
  ['#4', 4],
  ['#12', 3],
  ['#9', 3],
  ['#0', 0],
  ['#99', 8],
  ['#four', 0],
])('the address "%s" names beat %i, counted from 0', (hash, beat) => {
  // A beat came in between, and took the place of 9.
  expect(beatIn(hash, [[0], [1], [2, 3], [12, 9], [4], [5], [6], [7], [8]])).toBe(beat);
});
