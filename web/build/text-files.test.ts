import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lessonText } from './text-files.ts';
import twoHolders from '../../lessons/two-holders/lesson.ts';

const root = join(import.meta.dirname, '../..');

test('a lesson as text has the numbers of its run, and no links into the page', () => {
  const markdown = lessonText(root, twoHolders);
  expect(markdown).toMatch(/^## .*20\ss/m);
  expect(markdown).toMatch(/^1\. .*Ana/m);
  const [story, code] = markdown.split('### The fix in kazoo');
  expect(story).not.toMatch(/[{}]|\]\(#|until:/);
  expect(code).toContain('stat.czxid');
});
