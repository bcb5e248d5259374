import { expect, test } from 'vitest';
import { changeBetween, correctionOf } from './diff.ts';

const texts = ['', 'a', 'a\nb', 'b', 'a\nx\nb', 'x\na\nb', 'a\nb\nx', 'a\n\nb', 'x\ny', 'a\na', 'a\na\na'];

test('a change makes one text of the other', () => {
  for (const before of texts)
    for (const after of texts) {
      const change = changeBetween(before, after);
      const { from, to, put } = change ?? { from: 0, to: 0, put: '' };
      expect(before.slice(0, from) + put + before.slice(to), `${before} → ${after}`).toBe(after);
    }
});

test('only the line that differs is replaced', () => {
  expect(changeBetween('one\ntwo\nthree', 'one\n2\nthree')).toEqual({ from: 4, to: 7, put: '2' });
});

test.each([
  ['2 s: freeze ana for 20 s', '2 s: pause ana for 20 s', 'freeze', 'pause'],
  ['ana and bo take the lock pls', 'ana and bo take the lock', 'pls', ''],
  ['expect late write', 'expect a late write', 'late', 'a late'],
  ['pause ana 20 s', 'pause ana for 20 s', '20', 'for 20'],
  ['10 secs', 'session timeout 10 s', '10 secs', 'session timeout 10 s'],
])('%j → %j', (line, suggestion, wrong, right) => {
  const correction = correctionOf(line, suggestion);
  expect(correction).toMatchObject({ wrong, right });
  expect(line.startsWith(correction.before + wrong)).toBe(true);
});
