import { expect, test } from 'vitest';
import { shortOfAnswer } from './thumbnails.ts';

const take = { from: { atMs: 1000 }, stops: [{ atMs: 4000 }, { atMs: 6000 }, { atMs: 9000 }], until: { atMs: 10_000 } };
const atDoubleSpeed = ({ atMs }: { atMs: number }) => atMs / 2;

test.each([
  ['the first sentence, without harm', take, undefined, 1000],
  ['the first sentence, even if the harm comes much later', take, { atMs: 20_000 }, 1000],
  ['a harm that comes before any sentence', take, { atMs: 2200 }, 700],
  ['the proof frame, without sentences', { ...take, stops: [] }, undefined, 2000],
])('a thumbnail stops a third of the way from the question to %s', (_, shown, harm, screenMs) => {
  expect(shortOfAnswer(shown, harm, atDoubleSpeed)).toBeCloseTo(screenMs);
});
