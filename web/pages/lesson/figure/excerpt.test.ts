import { expect, test } from 'vitest';
import type { CodeRow } from '../../../player/code/code-rows.ts';
import { excerptOf } from './excerpt.ts';

const row = (text: string, marks: Partial<CodeRow> = {}): CodeRow => ({ line: { text }, ...marks });
const textsOf = (...programs: CodeRow[][]) =>
  excerptOf(programs, 2, 40)
    .groups.flat()
    .map(({ line }) => line.text);

test('the excerpt follows the running line, and doesn’t give away a blame that is still to come', () => {
  const rows = [row('a()', { laterBlame: 'too late' }), row('  b()'), row('  c()', { isRunning: true }), row('d()')];
  expect(textsOf(rows)).toEqual(['b()', 'c()']);
});

test('a guilty line in any program comes before the running line, and its tag takes room', () => {
  const guilty = [row('a()'), row('stop_at(answered_at + term)', { blame: 'counts from the answer' })];
  expect(textsOf([row('b()', { isRunning: true })], guilty)).toEqual(['stop_at(answered_at + term)']);
});

test('a fix is shown with the line that it replaces', () => {
  const diff: CodeRow[] = [{ line: { text: 'old()', sign: '-' } }, { line: { text: 'new()', sign: '+' } }];
  expect(textsOf([row('a()', { isRunning: true }), ...diff, row('b()')])).toEqual(['old()', 'new()']);
});

test('changes that stand apart form groups, and a fix that has no room says so', () => {
  const added = (text: string): CodeRow => ({ line: { text, sign: '+' } });
  const rows = [added('a()'), row('b()'), added('c()'), added('d()')];
  expect(excerptOf([rows], 3, 40)).toMatchObject({ groups: [{ length: 1 }, { length: 2 }], isCut: false });
  expect(excerptOf([rows], 2, 40).isCut).toBe(true);
});

test('a fix that has no room keeps neighbouring lines, and leaves none out between them', () => {
  const texts = ['if (token < memory.highest) {', 'return false;', '}', 'memory.highest = token;'];
  expect(textsOf(texts.map((text) => ({ line: { text, sign: '+' } })))).toEqual(texts.slice(0, 2));
});
