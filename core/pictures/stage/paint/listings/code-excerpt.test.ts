import { expect, test } from 'vitest';
import { linesAround, wrapped } from './code-excerpt.ts';

test.each([
  ['  await report.write(text, lock.token);', ['  await report.write(text,', '      lock.token);']],
  ['  // The lock may be gone by now, unnoticed.', ['  // The lock may be gone by', '  // now, unnoticed.']],
  [
    'sleep(2)  # so that the others can finish first',
    ['sleep(2)', '    # so that the others can', '    # finish first'],
  ],
  ['12 // A reader’s lines have their numbers.', ['12 // A reader’s lines have', '   // their numbers.']],
  [`x${'😀'.repeat(16)}`, [`x${'😀'.repeat(14)}`, '    😀😀']],
])('“%s” wraps in 30 columns', (text, rows) => {
  expect(wrapped({ text }, 30).map((row) => row.text)).toEqual(rows);
});

test('a change stays marked across rows', () => {
  const rows = wrapped({ text: 'await report.write(text, lock.token);', changed: [19, 35] }, 30);
  expect(rows.map(({ text, changed }) => text.slice(...changed!))).toEqual(['text,', 'lock.token']);
});

test('a tall listing shows as many whole lines as fit around the current one', () => {
  const lines = [1, 1, 2, 1, 1, 3, 1].map((rows) => Array.from({ length: rows }, () => ({ text: '' })));
  expect([0, 3, 6].map((line) => linesAround(lines, line, 4))).toEqual([
    [0, 3],
    [2, 5],
    [5, 7],
  ]);
  expect(linesAround(lines, 3, 10)).toEqual([0, 7]);
});
