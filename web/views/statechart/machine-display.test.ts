import { expect, test } from 'vitest';
import { toPlainEnglish, countFittingRows } from './machine-display.ts';
import type { RowNow } from '../../../core/frame/views/statechart.ts';

test.each([
  ['after gap [isEven]', 'after gap if even'],
  ['after pingInterval', 'after ping interval'],
  ['replied [isOurs & not hasLock | refused], closed', 'replied if ours and not has lock or refused, closed'],
  ['replied [else]', 'replied otherwise'],
  ['at once [done(enter)]', 'at once if done enter'],
])('%s reads “%s”', (code, words) => {
  expect(toPlainEnglish(code)).toBe(words);
});

const row = (label: string, part: number | null = null): RowNow => {
  return { row: { label, targets: ['a'], enters: ['a'] }, path: '', part, dueMs: null };
};
const rows = ['one', 'two', 'three', 'four'].map((label) => row(label));

test('single-line rows fill the available height', () => {
  expect(countFittingRows(rows, 200, 120)).toBe(4);
  expect(countFittingRows(rows, 200, 119)).toBe(3);
  expect(countFittingRows(rows, 200, 119, 40)).toBe(2);
});
test('long events and timers take more height', () => {
  expect(countFittingRows([row('replied '.repeat(12)), ...rows], 200, 120)).toBe(2);
  expect(countFittingRows([row('one', 0.5), ...rows.slice(1)], 200, 120)).toBe(3);
});
test('at least one row always fits', () => expect(countFittingRows(rows, 200, 0)).toBe(1));
