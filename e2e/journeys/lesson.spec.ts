/** A lesson's page. It knows the ids of the lease's figures, and none of its words. */
import { expect, type Locator, type Page, test } from 'playwright/test';
import { button, card, goToTheEnd, nextLink, unit, units } from './column-page.ts';
import { watchForTrouble } from './page.ts';
import { violations } from './violations.ts';

test.use({ reducedMotion: 'reduce' });

const phone = { width: 360, height: 660 };
const topOf = async (element: Locator): Promise<number> => (await element.boundingBox())!.y;

async function store(page: Page, values: Record<string, string>): Promise<void> {
  await page.goto('course.html');
  await page.evaluate((all) => {
    for (const [key, value] of Object.entries(all)) localStorage.setItem(`zootrope:${key}`, value);
  }, values);
}

test(
  'the page unfolds when the reader has acted, moves nothing, and stays unfolded',
  { tag: '@ci' },
  async ({ page }) => {
    const trouble = watchForTrouble(page);
    const requests: string[] = [];
    page.on('request', (request) => requests.push(request.url()));
    await page.goto('lease.html');
    await expect(page.locator('#app .incident')).toBeInViewport();
    await expect(units(page)).toHaveCount(1);
    await button(units(page), 'Skip').click();
    await expect(units(page).first().locator('[data-player=ended]')).toBeInViewport();
    await expect(button(units(page).first(), 'Go on')).toBeFocused();

    const question = unit(page, 'guess');
    await question.evaluate((element) => element.scrollIntoView());
    await expect(question.locator('+ .prose')).toHaveCount(0);
    const top = await topOf(question);
    await button(question, 'Show me').press('Enter');
    await expect(question.locator('+ .prose')).toBeAttached();
    await expect(button(question, 'Go on')).toBeFocused();
    expect(await topOf(question)).toBe(top);

    await expect(page).toHaveURL(/#guess/);
    await page.reload();
    await expect(question).toHaveAttribute('data-done', 'true');
    // A page scrolls by whole pixels.
    expect(Math.abs((await topOf(question)) - top)).toBeLessThanOrEqual(0.5);
    await page.goto('index.html');
    await expect(card(page, 'lease').getByRole('img', { name: /^2 of \d+ seen/ })).toBeAttached();
    await page.goto('lease.html');
    await expect(units(page)).toHaveCount(3);

    await page.getByRole('navigation', { name: 'Chapters' }).getByRole('button').click();
    await button(page, 'Fold it up and start over').click();
    await expect(units(page)).toHaveCount(1);
    expect(requests.filter((url) => url.includes('-stills'))).toEqual([]);
    expect(trouble).toEqual([]);
  },
);

test('a course’s lesson is finished by keyboard, is accessible, and leads on', async ({ page }) => {
  await page.setViewportSize(phone);
  await page.goto(`lease.html?course=${encodeURIComponent('go=lease&go=session')}`);
  await goToTheEnd(page);
  await expect(unit(page, 'end').locator('[aria-busy=true]')).toHaveCount(0);
  expect(await violations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(phone.width);
  await expect(nextLink(page)).toHaveAttribute('href', /^\.\/session\.html\?course=/);
  await page.goto('index.html');
  await expect(card(page, 'lease')).toHaveClass(/finished/);
});

test('a clicker plays a figure, and goes on below it', async ({ page }) => {
  await page.goto('lease.html');
  await expect(units(page)).toHaveCount(1);
  await expect(async () => {
    await page.keyboard.press('PageDown');
    await expect(unit(page, 'guess')).toBeInViewport({ timeout: 200 });
  }).toPass({ intervals: [0] });
  await expect(units(page).first()).toHaveAttribute('data-done', 'true');
  const scrolled = await page.evaluate(() => scrollY);
  await page.keyboard.press('PageUp');
  expect(await page.evaluate(() => scrollY)).toBeLessThan(scrolled);
});

test('chapters and asides have links, Back returns, and the lesson can be read all at once', async ({ page }) => {
  await page.goto('lease.html');
  await expect(units(page)).toHaveCount(1);
  const chapters = page.getByRole('navigation', { name: 'Chapters' });
  await chapters.getByRole('button').click();
  await chapters.getByRole('link').nth(2).click();
  const third = page.getByRole('heading', { level: 2 }).nth(2);
  await expect(third).toBeInViewport();
  await expect(third).toBeFocused();
  await page.goBack();
  await expect(page.getByRole('heading', { level: 1 })).toBeInViewport();

  await expect(nextLink(page)).toHaveCount(0);
  await page.getByRole('switch', { name: 'Read it all at once' }).click();
  await expect(nextLink(page)).toBeAttached();
  const aside = page.locator('#app details.aside').first();
  await expect(aside.locator('.prose').first()).toBeHidden();
  await page.goto(`lease.html#${await aside.getAttribute('id')}`);
  await expect(aside.locator('.prose').first()).toBeInViewport();
});

test('on a phone, a copied link opens its figure at its moment, also as a course’s step', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.setViewportSize(phone);
  await page.goto('lease.html#fixes?option=corrected&at=9200');
  const figure = unit(page, 'fixes');
  await expect(figure.locator('[data-at-ms="9200"]')).toBeInViewport();
  await button(figure, 'Copy link').click();
  await expect(figure.getByText('Link copied')).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link).toMatch(/lease\.html#fixes\?option=corrected.*&at=9200/);

  await page.goto('course.html#name=Ours');
  await page.getByLabel('Link to add').fill(link);
  await button(page, 'Add').click();
  await button(page, 'See it as others will').click();
  await page.getByRole('link', { name: /^Begin/ }).click();
  await expect(page).toHaveURL(/\?course=/);
  await expect(figure.locator('[data-at-ms="9200"]')).toBeInViewport();
});

test('the links of the slides open what replaced them, and finish nothing', async ({ page }) => {
  const places = { '#5': 'fixes', '#15': 'length', '#99': 'end', '-read.html#14': 'freeze' };
  for (const [link, id] of Object.entries(places)) {
    await page.goto(link.startsWith('#') ? `lease.html${link}` : `lease${link}`);
    await expect(unit(page, id)).toBeInViewport();
  }
  await page.goto('two-holders.html#99');
  await expect(nextLink(page)).toBeVisible();
  await page.goto('index.html');
  await expect(page.locator('.card.started')).toHaveCount(0);
});

test('a stored link to a try that the lesson has stopped playing opens its run in Explore', async ({ page }) => {
  const notice = page.getByText('This is the run from your link.');
  await page.goto('clocks.html#6?option=accurate');
  await expect(notice).toBeVisible();
  await expect(page).toHaveURL(/explore\.html#\/clocks\/accurate\?.*stampedMs=1100/);
  await page.getByRole('link', { name: 'retold' }).click();
  await expect(units(page).last()).toBeInViewport();
  // The lesson is open already, so only the fragment changes.
  await page.goto('clocks.html#8?value=3300');
  await expect(notice).toBeVisible();
  await expect(page).toHaveURL(/explore\.html#\/clocks\/as-written\?.*stampedMs=3300.*beside=corrected/);
  await page.goBack();
  await expect(units(page).last()).toBeInViewport();
});

test(
  'progress that the slides stored still counts, and the slide that was only opened is still asked',
  { tag: '@ci' },
  async ({ page }) => {
    await store(page, { 'seen:lease/story': '5', 'last-place': 'lease#5' });
    await page.goto('index.html');
    await expect(card(page, 'lease').getByRole('img', { name: /^3 of \d+ seen/ })).toBeAttached();
    await page.locator('#continue').click();
    await expect(unit(page, 'fixes')).toBeInViewport();
    await expect(units(page).last()).toHaveAttribute('id', 'fixes');
    await expect(units(page).last()).toHaveAttribute('data-done', 'false');

    await store(page, { 'seen:lease/story': '18' });
    await page.goto('index.html');
    await expect(card(page, 'lease')).toHaveClass(/finished/);
  },
);

test('a folded lesson is printed whole', async ({ page }) => {
  await page.goto('lease.html');
  await page.pdf();
  await page.emulateMedia({ media: 'print' });
  await expect(page.getByRole('heading', { level: 1 })).toHaveCount(1);
  await expect(page.locator('#onPaper .aside .retold svg[role=img]').first()).toBeVisible();
  await expect(page.getByText('Right.', { exact: true }).first()).toBeVisible();
});

test.describe('without scripts', () => {
  test.use({ javaScriptEnabled: false });

  test('the whole lesson is there, with its stills, its answers and its old anchors', async ({ page }) => {
    await page.setViewportSize(phone);
    await page.goto('lease-read.html#14');
    await page.getByRole('link', { name: 'Open the lesson' }).click();
    const figure = page.locator('figure#freeze');
    await expect(figure).toBeInViewport();
    await expect(figure.getByRole('img').first()).toHaveJSProperty('complete', true);
    await expect(figure.getByRole('img').first()).not.toHaveJSProperty('naturalWidth', 0);
    await expect(figure.locator('figcaption[data-mark]')).not.toBeEmpty();
    await expect(page.getByRole('heading', { level: 1 })).toHaveCount(1);
    const right = page.locator('figure#guess details', { hasText: 'Right.' });
    await expect(right.locator('p')).toBeHidden();
    await right.locator('summary').click();
    await expect(right.locator('p')).toBeVisible();
    await expect(nextLink(page)).toBeVisible();
  });
});
