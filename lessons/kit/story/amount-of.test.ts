import { expect, test } from 'vitest';
import { amountOf, roundedTo } from './amount-of.ts';

test.for([
  [1400, '1 s'],
  [500, '1 s'],
  [408, '400 ms'],
  [-408, '-400 ms'],
  [0.26, '0.3 ms'],
  [0, '0 ms'],
  [0.1 + 0.2 - 0.3, '0 ms'],
] as const)('rounded to seconds, %d ms reads %s', ([amountMs, text]) => {
  expect(amountOf(roundedTo(1000, amountMs), 'ms')).toBe(text.replace(' ', '\u00a0'));
});

test('a small amount of anything else doesn’t become zero either', () => {
  expect([amountOf(0.04, ''), amountOf(0.4, 'calls')]).toEqual(['0.04', '0.4\u00a0calls']);
});
