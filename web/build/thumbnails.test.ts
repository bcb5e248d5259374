import { expect, test } from 'vitest';
import { shortOfAnswer } from './thumbnails.ts';

const take = { stops: [{ atMs: 4000 }, { atMs: 6000 }, { atMs: 9000 }], until: { atMs: 9000 } };

test.each([
  ['without harm, at the last sentence but one', undefined, 6000],
  ['at the last sentence before the harm', 6000, 4000],
  ['just before a harm that comes before any sentence', 3000, 2999],
  ['short of the proof frame, if the harm comes later', 20_000, 6000],
])('a thumbnail stops %s', (_, harmMs, atMs) => {
  expect(shortOfAnswer(take, harmMs)).toEqual({ atMs });
});
