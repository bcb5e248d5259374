import { expect, test } from 'vitest';
import { formatLongDuration } from '../text/duration.ts';
import { formatIsoTime } from './wording.ts';

test('dates are those of the Gregorian calendar', () => {
  const hourMs = 3_600_000;
  const wrong: string[] = [];
  for (let atMs = Date.UTC(1999, 11, 1); atMs < Date.UTC(2101, 3, 1); atMs += 23 * hourMs + 1) {
    const [ours, right] = [formatIsoTime(atMs), new Date(atMs).toISOString()];
    if (ours !== right) wrong.push(`${ours} for ${right}`);
  }
  expect(wrong).toEqual([]);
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
