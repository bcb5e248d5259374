import { expect, test } from 'vitest';
import { wholeDiffOf } from '../../../core/pictures/stage/read/code/changes.ts';
import { type CodeRow, excerptOf, withFolds } from './code-rows.ts';
import { tokensOf } from './tokens.ts';

const rowsOf = (texts: string): CodeRow[] => texts.split('').map((text) => ({ line: { text } }));

test('an excerpt of any length has the line at fault, however much has changed elsewhere', () => {
  for (let count = 1; count <= 8; count++)
    for (let key = 0; key < 8; key++) {
      const rows = rowsOf('abcdefgh');
      for (const { line } of rows.slice(0, 4)) line.sign = '+';
      rows[key].isKey = true;
      expect(excerptOf(rows, count)).toContain(rows[key]);
      expect(excerptOf(rows, count)).toHaveLength(count);
    }
});

test('an excerpt of one row has the longest changed line', () => {
  const after = ['try:', '  build(timeout=20)', '  save(a_long_and_unchanged_line)'];
  const rows = wholeDiffOf(after.slice(2), after).map((line) => ({ line }));
  expect(excerptOf(rows, 1)).toEqual([rows[1]]);
});

test('a closed fold takes over its lines’ marks, and an open one has lost no line', () => {
  const rows = rowsOf('abcd');
  for (const { line } of rows.slice(1, 3)) line.topic = 'half-open';
  rows[2].isRunning = true;
  expect(withFolds(rows, [], false)).toEqual(rows);
  expect(withFolds(rows, ['half-open'], false)).toMatchObject([
    rows[0],
    rows[3],
    { isRunning: true, fold: { count: 2 } },
  ]);
  expect(withFolds(rows, ['half-open'], true).filter(({ fold }) => !fold)).toMatchObject(rows);
});

test('only the changed word of an edited line is marked, and its text stays whole', () => {
  const [, edited] = wholeDiffOf(['  if not jobs:  # empty'], ['  while not jobs:  # empty']);
  const tokens = tokensOf(edited);
  expect(tokens.filter(({ isChanged }) => isChanged)).toMatchObject([{ text: 'while' }]);
  expect(tokens.map(({ text }) => text).join('')).toBe(edited.text);
});
