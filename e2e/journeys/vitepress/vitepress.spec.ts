import { execFileSync } from 'node:child_process';
import { expect, test, type Locator } from 'playwright/test';
import { beyond, pictured, shareFigure } from '../share-figure.ts';
import { serveFolder } from '../../servers/serve-folder.ts';
import { buildDocs } from './build-docs.ts';

test('in the pages of a VitePress site, a figure and a frame: they step, and follow the theme', async ({
  page,
  context,
}, testInfo) => {
  // VitePress has to build its site first.
  const { snippet, hash } = await shareFigure(page);
  const frame = `<iframe title="Two holders, framed" src="/zootrope/?embed${hash}"></iframe>`;
  // The script is named in the site's configuration: in Markdown, Vue would take it for its own.
  const site = await serveFolder(await buildDocs(testInfo.outputPath('docs'), { figure: pictured(snippet), frame }));
  const host = await context.newPage();
  const trouble = beyond(host, site.origin);
  await host.goto(`${site.origin}/`);

  const figure = host.getByRole('figure', { name: 'Two holders' });
  const said = figure.getByText('Bo: holds the lock');
  await expect(said).toBeVisible();
  expect(await said.evaluate((element) => getComputedStyle(element).fontFamily)).toContain('Inter');

  const ink = () => said.evaluate((element) => getComputedStyle(element).color);
  await host.evaluate(() => document.documentElement.classList.remove('dark'));
  await expect.poll(ink).toBe('rgb(29, 31, 35)');
  await host.evaluate(() => document.documentElement.classList.add('dark'));
  await expect.poll(ink).toBe('rgb(233, 230, 223)');
  await figure.getByRole('button', { name: 'Next' }).click();
  await expect(figure.getByText('Both think they hold it.')).toBeVisible();

  // To another page and back, without loading anything again.
  await host.getByRole('link', { name: 'what it does not' }).click();
  await expect(host.getByRole('heading', { level: 1 })).toContainText('What a lock does not protect');
  // A fence of sentences, drawn when the site was built.
  await expect(host.getByRole('img', { name: '{{ old }} numbers & <b>new</b> ones' })).toBeVisible();
  await expect(host.locator('figcaption', { hasText: 'Ana writes the report over Bo’s, at 22 s.' })).toBeVisible();
  const steps = host.getByRole('group', { name: 'Steps' }).first();
  await steps.getByRole('button', { name: 'Back' }).press('Home');
  await steps.getByRole('button', { name: 'Next' }).click();
  await expect(steps).toContainText('· 2 of');
  await expect(host.getByRole('img', { name: '{{ old }} numbers' })).not.toContainText('frozen');
  await expect(host.getByRole('img', { name: '{{ app }} and <i>Cache</i>' })).toContainText('{{ 1 + 1 }}');
  const designSteps = host.getByRole('group', { name: 'Steps' }).nth(1);
  await designSteps.getByRole('button', { name: 'Back' }).press('Home');
  await expect(designSteps).toContainText('1 of');
  await host.getByRole('link', { name: 'by itself' }).click();
  await expect(said).toBeVisible();

  const framed = host.frameLocator('iframe').getByRole('figure', { name: 'Two holders' });
  await framed.scrollIntoViewIfNeeded();
  await framed.getByRole('button', { name: 'Next' }).click();
  await expect(framed.getByText('Both think they hold it.')).toBeVisible();
  expect(trouble).toEqual([]);
  site.close();
});

function sequenceFigure(): string {
  const input = '```zootrope\nlesson: two-holders\nview: messages\n```';
  return execFileSync(process.execPath, ['dist/core/node/cli.js', 'figure', '-', '--page', 'a.md'], {
    input,
    encoding: 'utf8',
  });
}

test('in plain HTML a fence steps, and under a strict policy it has no buttons', async ({ page }) => {
  const html = sequenceFigure();
  await page.setContent(html);
  await page.getByRole('button', { name: 'Next' }).click();
  await expect(page.getByRole('group', { name: 'Steps' })).toContainText('· 1 of');

  const strict = await page.context().newPage();
  await strict.setContent(`<meta http-equiv="Content-Security-Policy" content="script-src 'self'">${html}`);
  await expect(strict.getByRole('img')).toBeVisible();
  await expect(strict.getByRole('button')).toHaveCount(0);
});

test('the buttons of a tall figure cover neither its names nor the current step', async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 500 });
  await page.setContent(`<!doctype html><div style="height:350px"></div>${sequenceFigure()}`);
  const steps = page.getByRole('group', { name: 'Steps' });
  const drawing = page.locator('svg[aria-hidden]:visible');
  const expectUncovered = async (part: Locator) => {
    const bar = (await steps.boundingBox())!;
    const { y, height } = (await part.boundingBox())!;
    expect(y).toBeGreaterThan(0);
    expect(y + height).toBeLessThan(bar.y);
  };
  // A tall figure repeats its names further down.
  await expectUncovered(drawing.getByText('Ana', { exact: true }).first());
  for (const key of ['ArrowLeft', 'Home']) {
    await steps.getByRole('button', { name: 'Next' }).press(key);
    await expectUncovered(drawing.locator('[data-current]'));
    await expect(steps).toBeInViewport();
  }
});
