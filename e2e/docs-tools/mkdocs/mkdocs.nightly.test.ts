import type { Page } from 'playwright';
import { describe, expect, onTestFinished, test } from 'vitest';
import { findHeadlessChromium } from '../../servers/find-browsers.ts';
import { lastingPort } from '../../servers/free-port.ts';
import { needs } from '../../suite/needs.ts';
import { sampleOf } from '../../suite/sampled.ts';
import { expectSteppable, figureOf, testSite, type Placement } from '../test-site.ts';
import { findMkDocs } from './find-mkdocs.ts';

const found = findMkDocs();
const mkdocs = `"${found.found}"`;
const chromium = needs(findHeadlessChromium());

const click = (text: string) => (page: Page) => page.getByText(text, { exact: true }).click();
/** Its mark pulses, so Playwright would wait for ever for it to stand still. */
const openAnnotation = (page: Page) => page.locator('.md-annotation__index').click({ force: true });
const on = (page: string, ...placements: (string | Omit<Placement, 'page'>)[]): Placement[] =>
  placements.map((placement) => ({ page, ...(typeof placement === 'string' ? { caption: placement } : placement) }));

const counter = { file: 'parts/designs/counter.js', holds: 'count < 5', fails: 'count < 1' };
const late = 'ana and bo take /lock, work 4.5 s, write the report\n2 s: pause ana for 20 s';
const falseFence = (name = 'zootrope') => `\`\`\`${name}\n${late}\nexpect no late write\n\`\`\`\n`;
const indented = (text: string) => text.replace(/^(?=.)/gm, '    ');

function indexedText(index: string, location: string): string {
  const { docs } = JSON.parse(index) as { docs: { location: string; text: string }[] };
  return docs.find((entry) => entry.location === location)!.text.replace(/(<[^>]*>|\s)+/g, ' ');
}

describe('Material for MkDocs', needs(found), () => {
  const placements = [
    ...on(
      '/snippets/',
      'In a section of a snippet',
      'In a snippet',
      'In lines of a snippet',
      'In a nested snippet',
      'A snippet in a fence',
      { caption: 'A design beside its snippet', claim: counter },
    ),
    ...on('/', 'At the top level'),
    ...on('/names/', 'With braces', 'With attributes', 'With a title and line numbers', 'With tildes', {
      caption: 'A design with braces',
      claim: { file: 'docs/names.md', holds: 'reads < 2', fails: 'reads < 1' },
    }),
    ...on(
      '/blocks/',
      'In an admonition',
      { caption: 'In details', reveal: click('Folded') },
      { caption: 'In a second tab', reveal: click('Figure') },
      'In a tab in an admonition',
      'In a grid of cards',
      'In a grid',
      'In HTML',
    ),
    ...on(
      '/lists/',
      'In a list',
      'In a nested task list',
      'In a lettered list',
      'In a quotation',
      'In a definition',
      'In a footnote',
    ),
    ...on(
      '/slashes/',
      'In a slash admonition',
      { caption: 'In slash details', reveal: click('Folded') },
      { caption: 'In a slash tab', reveal: click('Figure') },
      'In a slash element',
      'Above a slash caption',
    ),
    ...on('/blog/', 'In an excerpt'),
    ...on('/blog/2026/01/02/a-pause/', 'In a post'),
  ];
  const build = `${mkdocs} build --strict`;
  const site = testSite({ folder: import.meta.dirname, build, output: 'site', sample: 2, placements });

  test('`check` finds as many fences as the hook draws', async () => {
    const { status, output } = await site.project.run('zootrope check --seeds 1 docs');
    expect(status, output).toBe(0);
    // The one more is in an annotation.
    expect(output.match(/✓/g), output).toHaveLength(placements.length + 1);
  });

  // Limitation: Material closes an annotation once the figure's buttons have the focus, so this placement isn't stepped.
  test('a fence in an annotation is drawn and checked', chromium, async () => {
    const page = await site.open('/blocks/');
    await openAnnotation(page);
    await expect.poll(() => figureOf(page, 'In an annotation').locator('svg:visible').count()).toBe(1);
    const lines = site.project.read('docs/blocks.md').split('\n');
    const at = lines.findLastIndex((line) => line.includes('expect a late write'));
    const files = { 'docs/blocks.md': lines.with(at, '    expect no late write').join('\n') };
    const built = await site.project.withFiles(files, () => site.project.run(build));
    expect(built).toEqual({ status: 1, output: expect.stringContaining(`docs/blocks.md:${at + 1}: ✗`) });
  });

  test('code samples stay code', chromium, async () => {
    expect(await (await site.open('/names/')).locator('pre > code').allTextContents()).toEqual([
      '```zootrope\nexpect nothing of a fenced sample\n```\n',
      '```zootrope\nexpect nothing of an <indented> sample\n```\n',
    ]);
  });

  test('abbreviations and typography leave a figure alone', chromium, async () => {
    const page = await site.open('/blocks/');
    expect(await page.locator('article abbr').allTextContents()).toEqual(['Ana']);
    expect(await figureOf(page, 'In an admonition').locator('svg text').allTextContents()).toContain('Ana');
  });

  test('a figure steps after instant navigation, there and back', chromium, async () => {
    const page = await site.open('/');
    // Material intercepts only the links that are in the sitemap, which was written before the server had its port.
    await page.route('**/sitemap.xml', async (route) => {
      const sitemap = await (await route.fetch()).text();
      await route.fulfill({
        contentType: 'application/xml',
        body: sitemap.replaceAll('http://127.0.0.1/', page.url()),
      });
    });
    await page.reload({ waitUntil: 'networkidle' });
    await page.evaluate(() => Object.assign(window, { isFirstLoad: true }));
    await page.getByRole('link', { name: 'the blocks' }).click();
    await expectSteppable(figureOf(page, 'In an admonition'), 'after the link');
    await page.goBack();
    await expectSteppable(figureOf(page, 'At the top level'), 'after going back');
    expect(await page.evaluate(() => 'isFirstLoad' in window)).toBe(true);
  });

  test('a figure follows the dark palette, except in print', chromium, async () => {
    const [light, dark] = [await site.open('/'), await site.open('/', { colorScheme: 'dark' })];
    function inkOf(page: Page): Promise<string> {
      const label = figureOf(page, 'At the top level').locator('svg:visible').getByText('Ana', { exact: true });
      return label.first().evaluate((text) => getComputedStyle(text).fill);
    }
    expect(await inkOf(dark)).not.toBe(await inkOf(light));
    await dark.emulateMedia({ media: 'print' });
    expect(await inkOf(dark)).toBe(await inkOf(light));
  });

  test('the search has only the caption and the fence’s words', chromium, async () => {
    const page = await site.open('/');
    const index = await page.evaluate(async () => (await fetch('/search/search_index.json')).text());
    const caption = await figureOf(page, 'At the top level').locator('figcaption').textContent();
    expect(indexedText(index, '').trim()).toBe(
      `A pause can outlast a session. ${caption} ${late.replace('\n', ' ')} expect a late write See the blocks.`,
    );
  });
});

describe('MkDocs with its own theme, and without SuperFences', needs(found), () => {
  const build = `${mkdocs} build --strict --config-file plain.yml`;
  const placements = on(
    '/',
    'Appended to every page',
    'Directly under a paragraph',
    'With braces, without SuperFences',
    'In an admonition, without SuperFences',
    'In a list, without SuperFences',
  );
  const site = testSite({ folder: import.meta.dirname, build, output: 'site', sample: 1, placements });
  const buildWith = (files: Record<string, string>, command = build) =>
    site.project.withFiles(files, () => site.project.run(command));

  test('the search has only the caption and the fence’s words', chromium, async () => {
    const page = await site.open('/');
    const index = await page.evaluate(async () => (await fetch('/search/search_index.json')).text());
    const caption = await figureOf(page, 'Directly under a paragraph').locator('figcaption').textContent();
    expect(indexedText(index, '#locks')).toContain(
      `a session. ${caption} ${late.replace('\n', ' ')} expect a late write Ana doesn't notice.`,
    );
  });

  test.for([
    ['a misspelt name', falseFence('zotrope'), 'plain/index.md:1: ? Not tested. This fence is not drawn.'],
    [
      'a block without its extension',
      `??? note\n\n${indented(falseFence())}`,
      'plain/index.md:3: ? Not tested. MkDocs',
    ],
    ['the second of two equal claims', `<!--\n${falseFence()}-->\n\n${falseFence()}`, 'plain/index.md:12: ✗'],
  ])('%s stops the build', async ([, page, message]) => {
    expect(await buildWith({ 'plain/index.md': page! })).toEqual({
      status: 1,
      output: expect.stringContaining(message!),
    });
  });

  test('the picture that is for GitHub is left out', async () => {
    const page = `\`\`\`zootrope\n${late}\n\`\`\`\n\n![For GitHub](a.zootrope.svg)\n`;
    const files = { 'plain/index.md': page, 'parts/footer.md': '' };
    expect(await buildWith(files)).toEqual({ status: 1, output: expect.stringContaining('a.zootrope.svg is missing') });
    expect(await buildWith({ ...files, 'plain/a.zootrope.svg': '<svg/>' })).toMatchObject({ status: 0 });
    expect(site.project.read('site/index.html').match(/<figure|<img/g)).toEqual(['<figure']);
  });

  test('a false claim stops the build whatever NODE_ENV says', async () => {
    const built = await buildWith({ 'plain/index.md': falseFence() }, `NODE_ENV=development ${build}`);
    expect(built).toEqual({ status: 1, output: expect.stringContaining('plain/index.md:4: ✗') });
  });

  test('a fence runs a module only if the configuration allows it', async () => {
    const files = {
      'plain/door.mjs': `export default { initial: 'shut', states: { shut: {} } };`,
      'plain/index.md': '```zootrope\nmachine: ./door.mjs\n```\n',
    };
    expect(await buildWith(files)).toEqual({
      status: 1,
      output: expect.stringContaining('zootrope_run_modules: true'),
    });
    const allowed = `${site.project.read('plain.yml')}extra: { zootrope_run_modules: true }\n`;
    expect(await buildWith({ ...files, 'plain.yml': allowed })).toMatchObject({ status: 0 });
    expect(site.project.read('site/index.html')).toContain('>shut</text>');
  });

  const namesDesign = {
    'plain/index.md': `\`\`\`zootrope\ndesign: ../${counter.file}\n\`\`\`\n`,
    'parts/footer.md': '',
  };
  const falseDesign = () => ({ [counter.file]: site.project.read(counter.file).replace(counter.holds, counter.fails) });

  const changes = [
    { what: 'a design', before: namesDesign, change: falseDesign, message: 'counter.js:10:' },
    {
      what: 'a snippet',
      before: { 'plain/index.md': '# No fence yet', 'parts/footer.md': '' },
      change: () => ({ 'parts/footer.md': falseFence() }),
      message: 'parts/footer.md:4:',
    },
  ];
  test.for(sampleOf(changes, 1))('--dirty checks $what that has changed', async ({ before, change, message }) => {
    await site.project.withFiles(before, async () => {
      expect(await site.project.run(build)).toMatchObject({ status: 0 });
      const built = await buildWith(change(), `${mkdocs} build --dirty --config-file plain.yml`);
      expect(built).toEqual({ status: 1, output: expect.stringContaining(message) });
    });
  });

  test('`mkdocs serve` rebuilds when a named file or a snippet changes, and shows a false claim', async () => {
    const { project } = site;
    const address = `127.0.0.1:${await lastingPort()}`;
    const served = () => fetch(`http://${address}/`).then((response) => response.text(), String);
    const door = (state: string) => JSON.stringify({ initial: state, states: { [state]: {} } });
    const files = { ...namesDesign, 'door.json': door('shut'), [counter.file]: project.read(counter.file) };
    await project.withFiles(files, async () => {
      const server = project.start(`${mkdocs} serve --config-file plain.yml --dev-addr ${address}`);
      onTestFinished(async () => {
        await server.stop();
      });
      await expect.poll(served).toContain('The counter stays small');
      project.write(counter.file, falseDesign()[counter.file]!);
      await expect.poll(served).toMatch(/role="alert"[^>]*>[^<]*counter\.js:10:/);
      // These two files are first named while the server runs.
      project.write('plain/index.md', '--8<-- "whole.md"\n\n```zootrope\nmachine: ../door.json\n```\n');
      await expect.poll(served).toContain('>shut</text>');
      project.write('door.json', door('ajar'));
      await expect.poll(served).toContain('>ajar</text>');
      await project.withFiles({ 'parts/whole.md': falseFence() }, () =>
        expect.poll(served).toMatch(/role="alert"[^>]*>parts\/whole\.md:4: ✗/),
      );
    });
  });
});
