/** What helps a reader around the manual: code to copy, the sidebar, the outline, old addresses and the search. */
import { join } from 'node:path';
import { expect, type Locator, type Page, test } from 'playwright/test';
import { manualPages, partsOf } from '../../web/build/manual/contents.ts';
import { watchForTrouble } from './page.ts';
import { violations } from './violations.ts';

const pages = manualPages(join(import.meta.dirname, '../..'));
const parts = partsOf(pages);

const sidebarOf = (page: Page): Locator => page.getByRole('navigation', { name: 'Manual' });
const outlineOf = (page: Page): Locator => page.getByRole('navigation', { name: 'On this page' });
const headingOf = (page: Page, name: string): Locator => page.getByRole('heading', { name, exact: true });
const found = (page: Page): Locator => page.getByRole('list', { name: 'Found' }).getByRole('link');

async function searchFor(page: Page, query: string): Promise<void> {
  await page.getByRole('button', { name: 'Search' }).click();
  await page.getByRole('textbox').fill(query);
}

test('a console is highlighted, and only its command is copied', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('manual-start-install.html');
  const block = page.locator('.code', { hasText: '$ npx zootrope --version' });
  const plain = await block.evaluate((element) => getComputedStyle(element).color);
  await expect(block.getByText('--version')).not.toHaveCSS('color', plain);
  await block.getByRole('button', { name: 'Copy' }).click();
  await expect(block.getByRole('button')).toHaveText('Copied');
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe('npx zootrope --version');
});

test('the sidebar opens only the current part, and stays in view and in place', async ({ page }) => {
  const trouble = watchForTrouble(page);
  const { items } = parts.at(-1)!;
  await page.goto(items[0]!.page.href);
  const sidebar = sidebarOf(page);
  const current = sidebar.locator('[aria-current=page]');
  await expect(sidebar.getByRole('link')).toHaveCount(parts[0]!.items.length + items.length);
  await page.keyboard.press('End');
  await expect(page.getByRole('link', { name: `Next ${items[1]!.label}` })).toBeInViewport();
  await expect(current).toBeInViewport();

  const link = sidebar.locator(`[href="${items[1]!.page.href}"]`);
  await link.scrollIntoViewIfNeeded();
  const { y } = (await link.boundingBox())!;
  await link.click();
  await expect(current).toHaveText(items[1]!.label);
  await expect.poll(async () => (await current.boundingBox())?.y).toBeCloseTo(y, -1);
  await page.getByRole('link', { name: `Previous ${items[0]!.label}` }).click();
  await expect(headingOf(page, items[0]!.page.title)).toBeVisible();

  await sidebar.getByText('Start', { exact: true }).click();
  await sidebar.getByRole('link', { name: 'Install' }).click();
  await expect(headingOf(page, 'Install')).toBeVisible();
  expect(trouble).toEqual([]);
});

test('the keyboard reaches the sidebar without going through the text', async ({ page }) => {
  await page.goto('manual-start-install.html');
  await page.getByRole('button', { name: 'Dark' }).focus();
  await page.keyboard.press('Tab');
  await expect(page.getByRole('link', { name: 'Skip to the list of pages' })).toBeInViewport();
  await page.keyboard.press('Enter');
  await page.keyboard.press('Tab');
  await expect(sidebarOf(page).getByRole('link').first()).toBeFocused();
});

test('the outline leads to a section, and follows the reader', { tag: '@engines' }, async ({ page }) => {
  await page.goto('manual-embed-generators.html');
  const current = outlineOf(page).locator('[aria-current]');
  await outlineOf(page).getByRole('link', { name: 'VitePress' }).click();
  await expect(current).toHaveText('VitePress');
  await headingOf(page, 'Docusaurus').evaluate((heading) => heading.scrollIntoView());
  await expect(current).toHaveText('Docusaurus');
  // The header would intercept this if it covered the heading.
  await headingOf(page, 'Docusaurus').getByRole('link').click();
  await expect(page).toHaveURL(/#docusaurus$/);
});

test('a phone has the sidebar and the outline behind two buttons', { tag: '@engines' }, async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 660 });
  await page.goto('manual-embed-generators.html');
  await expect(sidebarOf(page)).toBeHidden();
  await page.getByRole('button', { name: 'On this page' }).click();
  await outlineOf(page).getByRole('link', { name: 'MkDocs' }).click();
  await expect(outlineOf(page)).toBeHidden();
  await expect(headingOf(page, 'MkDocs')).toBeInViewport();

  const menu = page.getByRole('button', { name: 'Menu' });
  await expect(menu).toBeInViewport();
  await menu.click();
  await expect(sidebarOf(page).locator('[aria-current]')).toBeInViewport();
  expect(await violations(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(sidebarOf(page)).toBeHidden();
});

test(
  'the address of a moved section opens its new page, and Back skips the old one',
  { tag: '@engines' },
  async ({ page }) => {
    await page.goto('manual-contents.html');
    await page.goto('manual-testing.html#with-jest');
    await expect(page).toHaveURL(/manual-test-node\.html#/);
    await expect(headingOf(page, 'Use Jest')).toBeInViewport();
    await page.goBack();
    await expect(page).toHaveURL(/manual-contents\.html$/);

    await page.goto('manual.html');
    await page.evaluate(() => (location.hash = 'in-a-project-of-your-own'));
    await expect(page).toHaveURL(/manual-start-install\.html$/);
  },
);

test('an example’s files can be read on the site', async ({ page }) => {
  await page.goto(pages.find(({ markdown }) => markdown.includes('examples/python/report_job.py)'))!.href);
  await page.locator('article a[href$="#report_jobpy"]').first().click();
  await expect(headingOf(page, 'report_job.py')).toBeInViewport();
  await expect(page.getByText('KazooClient').first()).toBeInViewport();
});

test('a name opens at its heading, and the sections are loaded only for a query', async ({ page }) => {
  const loaded: string[] = [];
  page.on('request', (request) => request.url().includes('zootrope_manual') && loaded.push(request.url()));
  await page.goto('manual-contents.html');
  await page.keyboard.press('/');
  await expect(page.getByRole('textbox', { name: 'Search the manual' })).toBeFocused();
  expect(loaded).toEqual([]);
  await page.keyboard.insertText('fault.kill');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/manual-api-design.html#faultkill$/);
  await expect(headingOf(page, 'fault.kill')).toBeInViewport();
  expect(loaded).toHaveLength(1);
});

test('the arrow keys choose a result, and one on the same page closes the search', async ({ page }) => {
  await page.goto('manual-start-install.html');
  await searchFor(page, 'get the tarball');
  await expect(found(page).first()).toContainText('Get the tarball');
  await page.keyboard.press('ArrowDown');
  await expect(found(page).first()).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(headingOf(page, 'Get the tarball')).toBeInViewport();
});

test('in the manual, a symptom finds its lesson after the manual’s pages', async ({ page }) => {
  await page.goto('manual-contents.html');
  await searchFor(page, 'two jobs ran last night');
  await expect(found(page).first()).toHaveAttribute('href', /manual-/);
  await found(page).filter({ hasText: 'Two holders' }).first().click();
  await expect(page).toHaveURL(/two-holders\.html/);
});
