import { expect, test } from 'vitest';
import { successors } from './successors.ts';

const start = { type: 'start' };
const cues = [
  { atMs: 200, to: 'ana/caller', event: start },
  { atMs: 300, to: 'bo/caller', event: start },
  { atMs: 400, to: 'ana/caller', event: { type: 'close' } },
  { atMs: 5000, to: 'ana/other', event: start },
];

test('a dead process misses everything, its successor only what was meant for the old one', () => {
  const next = successors(cues);
  expect(next.misses('ana/caller', 3)).toBe(false);
  next.kill('ana');
  expect([next.misses('ana/caller', 90), next.misses('ana/caller', null), next.misses('bo/caller', 3)]).toEqual([
    ...[true, true, false],
  ]);
  next.start('ana', 100, 2000);
  expect([next.misses('ana/caller', 99), next.misses('ana/caller', 101), next.misses('ana/caller', null)]).toEqual([
    ...[true, false, false],
  ]);
});

test('a successor is told to start as the old process was, and what is still to come it will hear anyway', () => {
  expect(successors(cues).start('ana', 100, 2000)).toEqual([cues[0]]);
});
