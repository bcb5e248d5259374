import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lessonText, primerText } from './text-files.ts';
import locks from '../../lessons/how-locks-work/primer.ts';
import twoHolders from '../../lessons/two-holders/lesson.ts';

const root = join(import.meta.dirname, '../..');

test('a lesson as text has the numbers of its run, and no links into the page', () => {
  const markdown = lessonText(root, twoHolders);
  expect(markdown).toMatch(/\d+\sseconds/);
  const [story, code] = markdown.split('### The fix in kazoo');
  expect(story!.replaceAll(/^```.*?^```/gms, '')).not.toMatch(/[{}]|\]\(#|until:/);
  expect(code).toContain('stat.czxid');
});

test('an experiment is a table of tries, and a remedy has its count', () => {
  const markdown = lessonText(root, twoHolders);
  expect(markdown).toMatch(/^\| \*\*.+ · .+: [\d.]+\ss\*\* \| \*\*.+ \|$/m);
  expect(markdown).toMatch(/^\| [^*]+ \| .+: \d+ \|$/m);
});

test('a primer as text has its prose, the replies that “Show me” gets, and the code to copy', () => {
  const markdown = primerText(root, locks);
  expect(markdown).toMatch(/^## .+\n\n\w/m);
  expect(markdown).toMatch(/\*\*Bo erased Ana’s line/);
  expect(markdown).toContain('function addLine(');
  expect(markdown.replaceAll(/^```.*?^```/gms, '')).not.toMatch(/[{}]|\]\(#/);
});
