import { expect, test } from 'vitest';
import { marginMs, type Belief } from './beliefs.ts';

const holds = (atMs: number): Belief => ({ holds: true, atMs });
const doubts = (atMs: number): Belief => ({ holds: false, atMs });

test.each([
  ['stops in time', 30, [holds(0), doubts(70)]],
  ['stops in time, and learns of its loss later', 30, [holds(0), doubts(70), doubts(150)]],
  ['stops late', -20, [holds(0), doubts(120)]],
  ['stops in time, but believes again', -50, [holds(0), doubts(70), holds(140), doubts(150)]],
  ['never stops', -100, [holds(0)]],
])('a holder that %s has a margin of %i ms', (_what, expected, beliefs) => {
  expect(marginMs(beliefs, 100, 200)).toBe(expected);
});
