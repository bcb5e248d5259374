import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lessonText, primerText } from './text-files.ts';
import locks from '../../lessons/how-locks-work/primer.ts';
import twoHolders from '../../lessons/two-holders/lesson.ts';

const root = join(import.meta.dirname, '../..');

test('a lesson as text has the numbers of its run, and no links into the page', () => {
  const markdown = lessonText(root, twoHolders);
  expect(markdown).toMatch(/^## .*20\ss/m);
  expect(markdown).toMatch(/^\*\*What happens:\*\* .*Ana/m);
  const [story, code] = markdown.split('### The fix in kazoo');
  expect(story!.replaceAll(/^```.*?^```/gms, '')).not.toMatch(/[{}]|\]\(#|until:/);
  expect(code).toContain('stat.czxid');
});

test('an experiment is a table of tries, and a remedy has its count', () => {
  const markdown = lessonText(root, twoHolders);
  expect(markdown).toMatch(/^\| \*\*.+ · Ana is frozen: \d+\ss\*\* \| \*\*.+ \|$/m);
  expect(markdown).toMatch(/ in \d+ of 50\b/);
});

test('a primer as text ends with what to remember, and its links', () => {
  expect(primerText(root, locks)).toMatch(/\n## A lock makes conflicts rare\..*\n\n(- \[.+\.md\)\n)+$/);
});
