import { expect, test } from 'vitest';
import { selectSites } from './select-sites.ts';
import { filesOf } from './step-files.ts';
import { stepsOf } from './steps.ts';

const folders = ['astro', 'astro-5', 'docusaurus', 'mkdocs', 'vitepress'];
const testOf = (folder: string) => `e2e/docs-tools/${folder}/site.docs.test.ts`;

test.each([
  ['core/node/mkdocs_hook.py', ['mkdocs']],
  ['core/node/docs/mkdocs-process.ts', ['mkdocs']],
  ['core/node/markdown-it.ts', ['vitepress']],
  ['core/node/remark.ts', ['astro', 'astro-5', 'docusaurus']],
  ['core/node/satteri.ts', ['astro', 'astro-5']],
  ['e2e/docs-tools/astro/package-lock.json', ['astro']],
  ['e2e/docs-tools/mkdocs/fixtures/docs/index.md', ['mkdocs']],
  ['e2e/docs-tools/vitepress/site.docs.test.ts', ['vitepress']],
  ['e2e/docs-tools/test-site.ts', folders],
  ['core/node/docs/fence-figure.ts', folders],
  ['core/embedding/stepper/main.ts', folders],
  ['core/node/docs/fences.test.ts', []],
  ['core/node/client/client.ts', []],
  ['docs/embed/generators.md', []],
])('a change to %s builds the sites %j', (file, sites) => {
  expect(selectSites(folders.map(testOf), [file])).toEqual(sites.map(testOf));
});

test('every site’s plugin is known', () => {
  const tests = filesOf(stepsOf('ci').find(({ name }) => name === 'docs-tools')!);
  expect(tests).not.toEqual([]);
  expect(selectSites(tests, ['core/node/docs/fences.ts'])).toEqual(tests);
  expect(() => selectSites([testOf('hugo')], [])).toThrow('e2e/docs-tools/hugo/');
});
