import { expect, test } from 'vitest';
import { formatDuration, formatRoughDuration, formatLongDuration } from './duration.ts';

test.each([
  [0, '0 ms'],
  [1.25, '1.3 ms'],
  [340.4, '340 ms'],
  [999.999, '1 s'],
  [1000, '1 s'],
  [1240, '1.2 s'],
  [50_312, '50 s'],
])('%d ms reads %s', (ms, text) => {
  expect(formatDuration(ms)).toBe(text);
});

test('a rough length has one decimal below ten seconds, unless it is whole', () => {
  expect([600, 2700, 3010, 9960, 12_400].map(formatRoughDuration)).toEqual(['600 ms', '2.7 s', '3 s', '10 s', '12 s']);
});

test.each([
  [340, '340 ms'],
  [50_000, '50 s'],
  [1_500_000, '25 min'],
  [32_400_000, '9 h'],
  [259_200_000, '3 days'],
])('%i ms are %s', (ms, text) => {
  expect(formatLongDuration(ms)).toBe(text);
});
