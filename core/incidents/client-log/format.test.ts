import { expect, test } from 'vitest';
import { formatPreciseDuration } from './format.ts';

test('a measured duration keeps two units', () => {
  expect([340, 26_680, 179_900, 6_702_864].map(formatPreciseDuration)).toEqual([
    '340 ms',
    '26.7 s',
    '3 min',
    '1 h 52 min',
  ]);
});
