import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { manualPages, partsOf } from './contents.ts';
import { manualTargets } from './manual-pages.ts';

function repositoryWith(files: Record<string, string>): string {
  const root = mkdtempSync(join(tmpdir(), 'zootrope-manual-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [file, text] of Object.entries({ 'README.md': '', 'CONTRIBUTING.md': '', 'CHANGELOG.md': '', ...files })) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text);
  }
  return root;
}

test('the lists of the table of contents put the pages into parts', () => {
  const root = repositoryWith({
    'docs/README.md':
      'See [a](test/a.md).\n\n## Use\n\n- [Last](test/z.md), [first](test/a.md)\n\n## Help\n\n- [Again](test/z.md)\n- [Join](../CONTRIBUTING.md)',
    'docs/test/a.md': '# Do a',
    'docs/test/z.md': '# Do z',
  });
  const parts = partsOf(manualPages(root)).slice(1);
  expect(parts.map(({ title, items }) => [title, ...items.map(({ page, label }) => `${page.name}: ${label}`)])).toEqual(
    [
      ['Use', 'manual-test-z: Last', 'manual-test-a: first'],
      ['Help', 'manual-contributing: Join'],
    ],
  );
});

test('pictures are found from the pages, and keep their folders apart', () => {
  const root = repositoryWith({ 'docs/a/one.md': '![](run.svg) ![](../race.svg)', 'docs/b/two.md': '![](run.svg)' });
  const pictures = Object.keys(manualTargets(root)).filter((name) => name.endsWith('.svg'));
  expect(pictures).toEqual(['manual-a-run.svg', 'race.svg', 'manual-b-run.svg']);
});

test('two pages with one address stop the build', () => {
  const root = repositoryWith({ 'docs/a-b.md': '', 'docs/a/b.md': '' });
  expect(() => manualTargets(root)).toThrow('docs/a-b.md and docs/a/b.md would both be manual-a-b.html');
});

test('every page is listed in docs/README.md', () => {
  const pages = manualPages(join(import.meta.dirname, '../../..'));
  const listed = partsOf(pages).flatMap(({ items }) => items.map(({ page }) => page));
  expect(pages.filter((page) => !listed.includes(page)).map(({ file }) => file)).toEqual([]);
});

test('no two pages have the same title, since a search result shows it', () => {
  const pages = manualPages(join(import.meta.dirname, '../../..'));
  const twins = pages.filter((page) => pages.some((other) => other !== page && other.title === page.title));
  expect(twins.map(({ file, title }) => `${file}: ${title}`)).toEqual([]);
});
