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
  const beats = ['0', '1', '2 3', '12 9', '4', '5', '6', '7', '8']
    .map((ids) => ids.split(' '))
    .map(([id, ...was]) => ({ id, was }));
  expect(beatIn(hash, beats)).toBe(beat);
});

test('where beats have names, an unknown one is reported', () => {
  const beats = [{ id: 'call' }, { id: 'retry', was: ['again'] }];
  expect(['', '#again?at=5', '#nothing', '#99'].map((hash) => beatIn(hash, beats))).toEqual([
    0,
    1,
    undefined,
    undefined,
  ]);
});
