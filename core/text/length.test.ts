import { expect, test } from 'vitest';
import { formatLongDuration } from './duration.ts';

test.each([
  [340, '340 ms'],
  [50_000, '50 s'],
  [119_000, '119 s'],
  [1_500_000, '25 min'],
  [32_400_000, '9 h'],
  [259_200_000, '3 days'],
])('%i ms: %s', (ms, text) => {
  expect(formatLongDuration(ms)).toBe(text);
});
