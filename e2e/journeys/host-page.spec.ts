/** Every kind of embed, in pages that differ from ours: in their direction, their styles and their theme, and on paper. */
import { expect, test, type Page } from 'playwright/test';
import { fenceMarkup } from '../../core/node/docs/fence-figure.ts';
import { steppablePage } from '../../core/node/docs/steppable-page.ts';
import { resolveRun, staticView } from '../../core/node/views/index.ts';
import { markupOf } from '../../core/pictures/shapes/svg.ts';
import { svgOf } from '../../core/pictures/timeline/timeline-svg.ts';
import { samplePage, samples } from './embed-samples.ts';
import { misfits } from './misfits.ts';
import { watchForTrouble } from './page.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 760, height: 600 } });

const run = () => resolveRun({ lesson: 'two-holders' });
const fence = (text: string, options = {}) =>
  fenceMarkup(text, { file: 'page.md', firstLine: 1 }, { seeds: 1, ...options });

/** One sample of each kind, without those that only vary its size. */
const kinds = () =>
  Object.fromEntries(Object.entries(samples()).filter(([name]) => !/ (with|in) (an?|long|too) (?!stage)/.test(name)));

async function open(page: Page, shown: Record<string, string>, css = '') {
  const body = samplePage(shown).replace('</head>', `<style>${css}</style></head>`);
  await page.route('/samples.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('samples.html');
  await expect(page.locator('zootrope-figure:not(:has(.frame))')).toHaveCount(0, { timeout: 60_000 });
  await expect(page.locator('[data-zootrope]:not(:has(.ways))')).toHaveCount(0);
}

/** A figure is redrawn in the frame after its size changes, and may then change its height. */
const redrawn = (page: Page) =>
  page.evaluate(async () => {
    for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame);
  });

/** @returns the place of each visible label and control within its drawing or its figure. */
async function places(page: Page): Promise<string[]> {
  await redrawn(page);
  return page
    .locator('section')
    .locator('text, button, input, a, summary')
    .evaluateAll((parts) =>
      parts.flatMap((part) => {
        const { host } = part.getRootNode() as Partial<ShadowRoot>;
        const frame = (part.closest('svg') ?? host ?? part.closest('figure')).getBoundingClientRect();
        const { x, y, width } = part.getBoundingClientRect();
        const numbers = [x - frame.x, y - frame.y, width].map(Math.round);
        return width > 0 && frame.width > 0 ? [`${part.textContent} at ${numbers.join()}`] : [];
      }),
    );
}

/** @returns the median brightness of each section's drawing, from 0 to 255. */
async function brightness(page: Page): Promise<Record<string, number>> {
  const found: Record<string, number> = {};
  for (const section of await page.locator('section').all()) {
    const png = await section.locator('svg:has(text):visible').first().screenshot();
    found[(await section.getAttribute('title'))!] = await page.evaluate(async (base64) => {
      const image = await createImageBitmap(new Blob([Uint8Array.from(atob(base64), (sign) => sign.charCodeAt(0))]));
      const canvas = new OffscreenCanvas(image.width, image.height).getContext('2d')!;
      canvas.drawImage(image, 0, 0);
      const greens = canvas.getImageData(0, 0, image.width, image.height).data.filter((_, at) => at % 4 === 1);
      return greens.sort()[greens.length >> 1]!;
    }, png.toString('base64'));
  }
  return found;
}
const darkOnes = async (page: Page) =>
  Object.entries(await brightness(page)).flatMap(([title, median]) => (median < 128 ? [title] : []));

test('labels and controls stay in place in a right-to-left page, and under its text styles', async ({ page }) => {
  const { figure } = run();
  await open(page, {
    ...kinds(),
    file: markupOf(staticView(run()).draw(3, 'file')),
  });
  await page.getByTitle('fence with messages').getByRole('button', { name: 'Back' }).click();
  const expected = await places(page);
  expect(expected.length).toBeGreaterThan(200);
  await page.evaluate(() => (document.documentElement.dir = 'rtl'));
  expect(await places(page)).toEqual(expected);

  const labels = async () => {
    await redrawn(page);
    return page
      .locator('text')
      .evaluateAll((all: SVGTextElement[]) =>
        all.map((text) => [text.textContent, Math.round(text.getBBox().x), Math.round(text.getBBox().width)].join()),
      );
  };
  const expectedLabels = await labels();
  await page.addStyleTag({
    content: `body { text-align: center; letter-spacing: 2px; word-spacing: 9px; text-transform: uppercase; line-height: 3;
      white-space: pre; font-style: italic; font-variant: small-caps; text-indent: 3em }
      section { width: 744px; height: 900px; writing-mode: vertical-rl } section > * { width: 744px !important }
      svg { fill: currentColor; stroke: currentColor; max-width: 100% }`,
  });
  expect(await labels()).toEqual(expectedLabels);

  await page.setContent(
    `<html dir="rtl">${svgOf(figure, { width: 600, height: 300, title: 'Saved', nowMs: figure.endMs })}`,
  );
  await expect(page.locator('text').first()).toHaveCSS('direction', 'ltr');
});

test('in a right-to-left page, the right arrow goes forward, and a caption has the direction of its language', async ({
  page,
}) => {
  const shown = {
    fence: fence('caption: התקלה שלנו\nlesson: two-holders\nat: 3s'),
    element: '<zootrope-figure lesson="two-holders" beat="5"></zootrope-figure>',
  };
  await open(page, shown, 'html { direction: rtl }');
  await expect(page.locator('figcaption')).toHaveCSS('direction', 'rtl');
  const position = page.getByTitle('fence').locator('.ways span');
  const stepOf = async () => Number(/(\d+) of/.exec((await position.textContent())!)![1]);
  const before = await stepOf();
  await page.getByTitle('fence').getByRole('button', { name: 'Next' }).press('ArrowRight');
  expect(await stepOf()).toBe(before + 1);
  const slider = page.getByRole('slider');
  const value = Number(await slider.inputValue());
  await slider.press('ArrowRight');
  expect(Number(await slider.inputValue())).toBeGreaterThan(value);
});

test('a dark page prints each figure light and without controls, unless its theme is fixed', async ({ page }) => {
  const shown = {
    ...kinds(),
    'still fence': fence('lesson: two-holders', { steps: false }),
    file: markupOf(staticView(run()).draw(3, 'file')),
    'own ground': '<zootrope-figure lesson="lease" style="--zootrope-ground: #000"></zootrope-figure>',
    'fixed fence': fence('lesson: two-holders', { theme: 'dark' }),
    'fixed element': '<zootrope-figure lesson="lease" style="color-scheme: dark"></zootrope-figure>',
  };
  await page.emulateMedia({ colorScheme: 'dark' });
  await open(page, shown, 'html { color-scheme: dark }');
  await page.getByTitle('fence with messages').getByRole('button', { name: 'Back' }).click();
  expect(await darkOnes(page)).toEqual(Object.keys(shown));
  await page.emulateMedia({ media: 'print' });
  expect(await darkOnes(page)).toEqual(['fixed fence', 'fixed element']);
  await expect(page.getByTitle('still fence').locator('figcaption')).toHaveCSS('color', 'rgb(29, 31, 35)');
  await expect(page.locator('button:not(.term), input, summary').filter({ visible: true })).toHaveCount(0);
  await expect(page.getByTitle('fence', { exact: true }).locator('svg:visible')).toHaveCount(1);
});

test('an element on a page that is dark only by its colours prints light, and is dark again afterwards', async ({
  page,
}) => {
  await open(page, { lesson: samples()['lesson']! }, 'html { background: #111; color: #eee }');
  for (const media of ['screen', 'print', 'screen'] as const) {
    await page.emulateMedia({ media });
    await expect.poll(() => darkOnes(page)).toEqual(media === 'print' ? [] : ['lesson']);
  }
});

test('a page from "figure" prints light', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark', media: 'print' });
  await page.setContent(steppablePage(staticView(run())).replace('<main', '<section title="page"><main'));
  expect(await brightness(page)).toEqual({ page: 250 });
});

test('a figure that starts hidden fits once it is shown, in a narrow box with a reset for icons', async ({ page }) => {
  const trouble = watchForTrouble(page);
  const folded = Object.entries(kinds()).map(([title, html]) => [title, `<details>${html}</details>`] as const);
  await open(
    page,
    Object.fromEntries(folded),
    'body { display: none; width: 280px } svg { width: 1em; max-height: 1em; padding: 2px }',
  );
  await page.addStyleTag({ content: 'body { display: block }' });
  await page
    .locator('section > details')
    .evaluateAll((all: HTMLDetailsElement[]) => all.forEach((one) => (one.open = true)));
  await expect.poll(() => page.evaluate(misfits)).toEqual([]);
  // This drawing is taller than the window, so its buttons have to stay in view.
  await expect(page.getByTitle('fence with messages').locator('.steps')).toHaveCSS('position', 'sticky');
  expect(trouble).toEqual([]);
});

test('a column of any width shows exactly one drawing', async ({ page }) => {
  await open(page, { fence: fence('lesson: two-holders', { steps: false }) });
  for (const width of [519, 519.25, 519.5, 519.75, 520, 520.5]) {
    await page.addStyleTag({ content: `section { width: ${width}px }` });
    await expect(page.locator('svg:visible'), `at ${width} px`).toHaveCount(1);
  }
});

test('only a fence’s caption and text are left for a search, and a screen reader still gets the description', async ({
  page,
}) => {
  const text = 'ana and bo take /lock, work 4.5 s, write the report\n2 s: pause ana for 20 s';
  await open(page, { fence: fence(`at: 3s\n${text}`) });
  // Playwright's own computation of descriptions ignores `<desc>`, so this asks the browser.
  const { nodes } = await (await page.context().newCDPSession(page)).send('Accessibility.getFullAXTree');
  expect(nodes.filter(({ role }) => role?.value === 'image')).toMatchObject([
    { description: { value: expect.stringContaining('Ana') } },
  ]);
  const caption = await page.locator('figcaption').textContent();
  for (const mark of ['data-search-exclude', 'data-pagefind-ignore']) {
    const indexed = await page.locator('figure').evaluate((figure, name) => {
      const copy = figure.cloneNode(true) as HTMLElement;
      copy.querySelectorAll(`[${name}]`).forEach((part) => part.remove());
      return copy.textContent.split(/\s+/).filter(Boolean);
    }, mark);
    expect(indexed).toEqual(`${caption} ${text}`.split(/\s+/));
  }
});

test('with reduced motion, every press of Next moves the element', async ({ page }) => {
  await open(page, { lesson: '<zootrope-figure lesson="two-holders"></zootrope-figure>' });
  const words = page.locator('.said');
  for (let press = 0; press < 3; press++) {
    const before = await words.textContent();
    await page.getByRole('button', { name: 'Next' }).click();
    await expect(words).not.toHaveText(before!);
  }
});
