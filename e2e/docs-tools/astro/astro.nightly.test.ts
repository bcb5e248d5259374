import { describe, expect, test } from 'vitest';
import { findHeadlessChromium } from '../../servers/find-browsers.ts';
import { needs } from '../../suite/needs.ts';
import { designFile, testCache, testDevServer } from '../named-files.ts';
import { expectSteppable, figureOf, testSite, type Placement } from '../test-site.ts';

const folder = 'src/content/docs';
const on = (page: string, ...captions: string[]) => captions.map((caption) => ({ caption, page }));

const placements: Placement[] = [
  ...on('/', 'In a collection', 'With a title and marked lines', 'In a list', 'In a quotation', 'In an aside'),
  { caption: 'In details', page: '/', reveal: (page) => page.getByText('More', { exact: true }).click() },
  designFile(folder, '/files/'),
  ...on('/markdown/', 'In a Markdown page'),
  ...on('/mdx/', 'In an MDX page'),
  { caption: 'In a tab', page: '/components/', reveal: (page) => page.getByRole('tab', { name: 'Figure' }).click() },
  ...on('/components/', 'In MDX with --force, "quotes" and www.example.com:80', 'In steps', 'In a card'),
  ...on('/components/', 'In Starlight’s Code', 'In Astro’s Code', 'In imported Markdown', 'In imported MDX'),
];

describe('Starlight with Sätteri', () => {
  const build = 'astro build';
  const site = testSite({ folder: import.meta.dirname, build, output: 'dist', placements, sample: 2 });

  test('figures step after client-side navigation', needs(findHeadlessChromium()), async () => {
    const page = await site.open('/start/');
    await page.evaluate('window.isSameDocument = true');
    await page.getByRole('link', { name: 'A Markdown page' }).click();
    await expectSteppable(figureOf(page, 'In a Markdown page'), 'the first figure');
    await page.getByRole('link', { name: 'An MDX page' }).click();
    await expectSteppable(figureOf(page, 'In an MDX page'), 'the second figure');
    expect(await page.evaluate('window.isSameDocument')).toBe(true);
  });

  testCache(site, { build, folder, builtPage: 'dist/files/index.html' });
  testDevServer(site, folder, 'astro dev --ignore-lock', '/files/');
});

describe('Starlight with remark', () => {
  const build = 'astro build --config unified.config.mjs';
  const site = testSite({ folder: import.meta.dirname, build, output: 'dist', placements, sample: 0 });
  testCache(site, { build, folder, builtPage: 'dist/files/index.html' });
});
