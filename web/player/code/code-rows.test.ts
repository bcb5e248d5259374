import { expect, test } from 'vitest';
import { wholeDiffOf } from '../../../core/pictures/stage/read/code/changes.ts';
import { type CodeRow, withFolds } from './code-rows.ts';
import { lineHtml } from './line-html.ts';

const rowsOf = (texts: string): CodeRow[] => texts.split('').map((text) => ({ line: { text } }));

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
  const { html } = lineHtml(edited);
  expect(html.match(/changed">[^<]*/g)).toEqual(['changed">while']);
  expect(html.replace(/<.*?>/g, '')).toBe(edited.text);
});

test('markup in a line stays text', () => {
  expect(lineHtml({ text: 'show("<img src=x>", a <b) // <i>' }).html).not.toMatch(/<(img|b|i)\b/);
});
