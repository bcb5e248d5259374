import { expect, test } from 'vitest';
import { formatDay, formatDayAndTime, formatIsoTime } from './wording.ts';

const formatted = (atMs: number) => [formatIsoTime, formatDay, formatDayAndTime].map((format) => format(atMs));

test('times are written in UTC', () => {
  const atMs = Date.parse('2028-03-01T00:27:52.568+01:00');
  expect(formatted(atMs)).toEqual(['2028-02-29T23:27:52.568Z', '2028-02-29', '2028-02-29 23:27:52 UTC']);
});

test.each([NaN, -Infinity, 2 ** 62])('%d is an unknown time, not an error', (atMs) => {
  expect(formatted(atMs)).toEqual(Array(3).fill('an unknown time'));
});
