import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { inReadingOrder, manualPages, partsOf, type ManualTopic } from './contents.ts';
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

const outline = ({ page, label, guides }: ManualTopic): unknown[] => [page.name, label, ...guides.map(outline)];

test('the table of contents orders the topics, and each topic orders its guides', () => {
  const root = repositoryWith({
    'docs/README.md': '## Use\n\n- [Tests](testing.md): see [more](../CHANGELOG.md)\n- [Help](../CONTRIBUTING.md)',
    'docs/testing.md': '[z](testing/z.md#top), [help](contributing/help.md), [a](testing/a.md), [z](testing/z.md)',
    'docs/testing/a.md': '# Do `a`',
    'docs/testing/z.md': '# Do z',
    'CONTRIBUTING.md': '[help](docs/contributing/help.md)',
    'docs/contributing/help.md': '# Lend a hand',
  });
  const [, use] = partsOf(manualPages(root));
  expect([use?.title, ...use!.topics.map(outline)]).toEqual([
    'Use',
    ['manual-testing', 'Tests', ['manual-testing-z', 'Do z'], ['manual-testing-a', 'Do a']],
    ['manual-contributing', 'Help', ['manual-contributing-help', 'Lend a hand']],
  ]);
});

test('pictures are found from the pages, and keep their folders apart', () => {
  const root = repositoryWith({ 'docs/a/one.md': '![](run.svg) ![](../race.svg)', 'docs/b/two.md': '![](run.svg)' });
  const pictures = Object.keys(manualTargets(root)).filter((name) => name.endsWith('.svg'));
  expect(pictures).toEqual(['manual-a-run.svg', 'race.svg', 'manual-b-run.svg']);
});

test('two pages with one address stop the build', () => {
  const root = repositoryWith({ 'docs/testing-calls.md': '', 'docs/testing/calls.md': '' });
  expect(() => manualTargets(root)).toThrow(
    'docs/testing-calls.md and docs/testing/calls.md would both be manual-testing-calls.html',
  );
});

test('every page is listed in docs/README.md, or linked from the overview of its folder', () => {
  const pages = manualPages(join(import.meta.dirname, '../../..'));
  const listed = inReadingOrder(partsOf(pages).flatMap(({ topics }) => topics)).map(({ page }) => page);
  expect(pages.filter((page) => !listed.includes(page)).map(({ file }) => file)).toEqual([]);
});

test('no two pages have the same title, since a search result shows it', () => {
  const pages = manualPages(join(import.meta.dirname, '../../..'));
  const twins = pages.filter((page) => pages.some((other) => other !== page && other.title === page.title));
  expect(twins.map(({ file, title }) => `${file}: ${title}`)).toEqual([]);
});
