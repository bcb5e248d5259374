import { expect, test } from 'vitest';
import { wordsFor, type Words } from './state-words.ts';

const words: Words = { 'ana/lease': { 'held.believing': { mark: 'holds', word: 'holds the lease' } } };

test.each([
  ['held.believing + held.renewing.resting', 'holds', 'holds the lease'],
  ['ofItsOwn.veryOwn', 'other', 'very own'],
])('an actor in %s shows as: %s, %s', (state, mark, word) => {
  expect(wordsFor(words, 'ana/lease', state)).toEqual({ mark, word });
});
