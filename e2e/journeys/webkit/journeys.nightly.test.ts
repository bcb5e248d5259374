import { afterEach, beforeAll, describe, expect, test } from 'vitest';
import { samplePage } from '../embed-samples.ts';
import { misfits } from '../misfits.ts';
import { findWebKit } from '../../servers/find-browsers.ts';
import type { ServedPage } from '../../servers/serve-page.ts';
import { needs } from '../../suite/needs.ts';
import { startWebKit, type WebKit } from './start-webkit.ts';
import { serveWatchedSite } from './watched-site.ts';

declare const pageErrors: string[];

const driver = findWebKit();
let site: ServedPage;
let page: WebKit;

const eventually = <Args extends unknown[]>(script: (...args: Args) => unknown, ...args: Args) =>
  expect.poll(() => page.evaluate(script, ...args), { interval: 250 });

// These run in the page.
const textOf = (selector: string): string =>
  [...document.querySelectorAll(selector)].map((found) => found.textContent.replace(/\s+/g, ' ')).join('\n');
const countOf = (selector: string): number => document.querySelectorAll(selector).length;
const countInView = (selector: string): number =>
  [...document.querySelectorAll(selector)]
    .map((found) => found.getBoundingClientRect())
    .filter(({ top, bottom }) => top < innerHeight && bottom > 0).length;
const decorationsOf = (selector: string): string[] => [
  ...new Set([...document.querySelectorAll(selector)].map((found) => getComputedStyle(found).textDecorationLine)),
];

/** Waits until the page's script has taken over, and the figure that the address names has loaded. Figures far from it load later. */
async function open(address: string): Promise<void> {
  await page.open('about:blank');
  await page.open(`${site.origin}/${address}`);
  await eventually(countInView, '.arriving, main:not(.column) [aria-busy=true], [data-player=loading]').toBe(0);
}

describe('in WebKit', needs(driver), () => {
  beforeAll(async () => {
    site = await serveWatchedSite({ '/samples.html': samplePage() });
    return () => site.close();
  });
  beforeAll(async () => {
    page = await startWebKit(driver.found!.executablePath);
    return page.close;
  });
  afterEach(async () => {
    expect(await page.evaluate(() => pageErrors)).toEqual([]);
  });

  test('links in the manual are underlined', async () => {
    await open('manual-test-playwright.html');
    await eventually(decorationsOf, 'main p a').toEqual(['underline']);
  });

  test('the write page marks its words, and pressing one changes the run', async () => {
    await open('write.html');
    await eventually(decorationsOf, '.control').toEqual(['underline']);
    await page.click('.control', 'pause');
    await page.click('button, [role=option]', 'kill ana');
    await eventually(textOf, '.saying:not(.old)').toMatch(/Not true/);
  });

  test('a press in a primer meets its goal', async () => {
    await open('how-retries-work.html#jitter');
    await eventually(countOf, '#jitter .run-stage').toBe(1);
    await page.click('#jitter [data-control]');
    await eventually(countOf, '#jitter[data-done=true]').toBe(1);
  });

  test('dragging a delay causes a late write', async () => {
    await open('lease.html#fixes?option=margin&at=0');
    await eventually(countOf, '#fixes .run-stage').toBe(1);
    await page.drag(['#fixes .slider input'], 220);
    await eventually(textOf, '#fixes [data-verdict] [role=status][data-mark=harm]').toMatch(/\w/);
  });

  test('a lesson plays a remedy in its own drawing', async () => {
    await open('idempotency.html#fixes');
    await eventually(textOf, '#fixes .run-stage svg text').toMatch(/Tap/i);
    await page.click('#fixes button', 'Write the key first');
    await eventually(textOf, '#fixes [data-verdict] [role=status][data-mark=holds]').toMatch(/\w/);
    await eventually(textOf, '#fixes svg text').toMatch(/Tap 3/i);
  });

  test('an exercise judges typed code', async () => {
    await open('two-holders.html#14');
    await eventually(countOf, '.cm-content').toBeGreaterThan(0);
    await page.click('.cm-content');
    await page.pressWithControl('a');
    await page.type('await work();\nnothing();');
    await page.pressWithControl('\n');
    await eventually(textOf, '.exercise [role=status]').toMatch(/Error\. Line 2.*nothing/);
  });

  test('every kind of embed fits, and a figure steps', async () => {
    await open('samples.html');
    await eventually(() =>
      [...document.querySelectorAll('zootrope-figure')].every(({ shadowRoot }) => shadowRoot?.querySelector('.frame')),
    ).toBe(true);
    for (const width of [900, 320]) {
      await page.evaluate((px) => (document.body.style.width = `${px}px`), width);
      await eventually(misfits).toEqual([]);
    }
    await page.evaluate(() =>
      document.querySelector('zootrope-figure')!.addEventListener('zootrope-rest', () => (document.title = 'Stepped')),
    );
    await page.click('button', 'Back');
    await eventually(textOf, 'head title').toBe('Stepped');
  });
});
