import { expect, test } from 'vitest';
import { alone, wordsFor, type Words } from './words.ts';

const words: Words = { 'ana/lease': { 'held.believing': { mark: 'holds', word: 'holds the lease' } } };

test.each([
  ['held.believing + held.renewing.resting', 'holds', 'holds the lease'],
  ['ofItsOwn.veryOwn', 'other', 'very own'],
])('an actor in %s shows as: %s, %s', (state, mark, word) => {
  expect(wordsFor(words, 'ana/lease', state)).toEqual({ mark, word });
});

test('without a name, a state drops its “is”', () => {
  expect(alone({ mark: 'doubtful', word: 'is half-open' })).toEqual({ mark: 'doubtful', word: 'half-open' });
});
