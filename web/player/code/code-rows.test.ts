import { expect, test } from 'vitest';
import { wholeDiffOf } from '../../../core/pictures/stage/read/code/changes.ts';
import { lineHtml } from './line-html.ts';

test('only the changed word of an edited line is marked, and its text stays whole', () => {
  const [, edited] = wholeDiffOf(['  if not jobs:  # empty'], ['  while not jobs:  # empty']);
  const { html } = lineHtml(edited);
  expect(html.match(/changed">[^<]*/g)).toEqual(['changed">while']);
  expect(html.replace(/<.*?>/g, '')).toBe(edited.text);
});

test('markup in a line stays text', () => {
  expect(lineHtml({ text: 'show("<img src=x>", a <b) // <i>' }).html).not.toMatch(/<(img|b|i)\b/);
});
