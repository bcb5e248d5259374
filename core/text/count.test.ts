import { expect, test } from 'vitest';
import { counted, formatCount } from './count.ts';

test('one of them is singular', () => {
  const all = ['tries', 'failures', 'refused'].flatMap((counts) => [counted(1, counts), counted(2, counts)]);
  expect(all).toEqual(['1 try', '2 tries', '1 failure', '2 failures', '1 refused', '2 refused']);
});

test('thousands are set apart', () => {
  expect([999, 1520, 1_000_000].map(formatCount)).toEqual(['999', '1,520', '1,000,000']);
});
