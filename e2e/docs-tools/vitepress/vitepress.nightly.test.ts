import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright';
import { describe, expect, onTestFinished, test } from 'vitest';
import { findHeadlessChromium } from '../../servers/find-browsers.ts';
import { lastingPort } from '../../servers/free-port.ts';
import { needs } from '../../suite/needs.ts';
import { sampleOf } from '../../suite/sampled.ts';
import { expectSteppable, figureOf, testSite, type Placement } from '../test-site.ts';

const on = (page: string, ...captions: string[]): Placement[] => captions.map((caption) => ({ caption, page }));
const tab = (title: string) => (page: Page) => page.locator(`label[data-title="${title}"]`).click();
const uncached = (file: string) => ({ file, holds: '!== null', fails: '=== null' });

const placements: Placement[] = [
  ...on('/', 'At the top level', 'With highlighted lines', 'With line numbers', 'With interpolation'),
  ...on('/', 'Named by a class', 'In a list', 'In a quotation'),
  { caption: 'A design with decorations', page: '/', claim: uncached('index.md') },
  ...on('/containers.html', 'In a tip', 'In an alert', 'In a raw container', 'Under v-pre'),
  ...on('/containers.html', 'In an HTML element', 'In a component'),
  { caption: 'In details', page: '/containers.html', reveal: (page) => page.getByText('Show the run').click() },
  ...on('/groups.html', 'In the first tab'),
  { caption: 'In a later tab', page: '/groups.html', reveal: tab('After') },
  { caption: 'Imported into a tab', page: '/groups.html', reveal: tab('Imported') },
  { caption: 'After a tab of code', page: '/groups.html', reveal: tab('Figure') },
  ...on('/includes.html', 'In an included file', 'In a nested include', 'In an included region', 'In included lines'),
  ...on('/includes.html', 'Included into a fence', 'Imported', 'Imported from a region', 'After the includes'),
  { caption: 'A design beside its included file', page: '/includes.html', claim: uncached('parts/deeper/cache.js') },
  ...on('/routes/one.html', 'In a route’s template'),
  { caption: 'In a route’s content', page: '/routes/one.html', message: /\[name\]\.md:\d+: ✗ expect no late write/ },
];

const chromium = findHeadlessChromium();

/** The current release, and the preview of the next one. */
const versions = [
  { version: 1, name: 'vitepress' },
  { version: 2, name: 'vitepress-2' },
];

describe.for(sampleOf(versions, 1))('VitePress $version', ({ name }) => {
  const vitepress = `node node_modules/${name}/bin/vitepress.js`;
  const output = '.vitepress/dist';
  const site = testSite({ folder: import.meta.dirname, build: `${vitepress} build`, output, sample: 1, placements });

  test('each tab of a code group shows its own block and no other', needs(chromium), async () => {
    const page = await site.open('/groups.html');
    const shown = page.locator('.blocks').first().locator('> :visible');
    await expectSteppable(figureOf(page, 'In the first tab'), 'the first tab');
    const texts = { Code: 'await lock', After: 'In a later tab', Imported: 'Imported into', Before: 'A remark under' };
    for (const [title, text] of Object.entries(texts)) {
      await tab(title)(page);
      expect(await shown.allTextContents(), title).toEqual([expect.stringContaining(text)]);
    }
  });

  test('a figure keeps its text, prints in light colours, and steps after a link', needs(chromium), async () => {
    const page = await site.open('/', { colorScheme: 'dark' });
    const design = figureOf(page, 'A design with decorations');
    await expectSteppable(design, 'the design');
    expect(await design.locator('pre').textContent()).toContain(String.raw`{{ 1 + 1 }} <b>"new"</b> & it’s a \\ sign`);
    const scheme = () => design.evaluate((figure) => getComputedStyle(figure).colorScheme);
    expect(await scheme()).toBe('dark');
    await page.emulateMedia({ media: 'print' });
    expect(await scheme()).toBe('light');
    await page.emulateMedia({ media: 'screen' });
    await page.getByRole('link', { name: 'code groups' }).click();
    await expectSteppable(figureOf(page, 'In the first tab'), 'the figure of the next page');
  });

  test('the local search has a figure’s caption and words, and nothing of its drawings', () => {
    const chunks = join(output, 'assets/chunks');
    const index = readdirSync(join(site.project.folder, chunks)).find((file) => file.includes('localSearchIndex'))!;
    const words = [...site.project.read(join(chunks, index)).matchAll(/\[\\?"([^"\\]+)\\?",\{/g)].map(([, w]) => w);
    expect(words).toEqual(expect.arrayContaining(['highlighted', 'imported', 'pause', 'writes']));
    expect(words.filter((word) => /^(frozen|asks|empty|words|15|print)$/.test(word!))).toEqual([]);
  });

  test('the dev server shows a false claim of an included file, and then its fix', needs(chromium), async () => {
    const { project } = site;
    const [file, port] = ['parts/imported.txt', await lastingPort()];
    const holding = project.read(file);
    onTestFinished(() => project.write(file, holding));
    project.write(file, holding.replace('expect a', 'expect no'));
    const server = project.start(`${vitepress} dev --host 127.0.0.1 --port ${port}`);
    onTestFinished(() => void server.stop());
    await expect.poll(server.output, { timeout: 60_000 }).toContain(`:${port}/`);
    const page = await site.open(`http://127.0.0.1:${port}/includes.html`);
    const alert = page.locator('figure [role=alert]');
    expect(await alert.textContent()).toContain(`${file}:4: ✗ expect no late write`);
    project.write(file, holding);
    await alert.waitFor({ state: 'detached' });
    await expectSteppable(figureOf(page, 'Imported'), 'the corrected figure');
  });
});
