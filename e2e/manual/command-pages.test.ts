import { expect, test } from 'vitest';
import { commandPageFiles, updatedCommandPage } from './command-pages.ts';
import { readPage } from './read-page.ts';

test.each(commandPageFiles)('%s is up to date; if not, run "npm run manual -- --update docs/commands"', (file) => {
  const page = readPage(file);
  expect(page.markdown).toBe(updatedCommandPage(page));
});

test('an update replaces what is between the marks, and keeps the rest', () => {
  const { file, markdown } = readPage('docs/commands/site.md');
  const edited = `${markdown.replace('`--port N`', '`--prot N`')}\n## By hand\n`;
  expect(updatedCommandPage({ file, markdown: edited })).toBe(`${markdown}\n## By hand\n`);
});

test('a page without the marks is refused, so that it cannot go stale unnoticed', () => {
  const page = { file: 'docs/commands/site.md', markdown: '# `zootrope site`\n' };
  expect(() => updatedCommandPage(page)).toThrow('docs/commands/site.md needs the line <!-- generated');
});
