import { readFileSync } from 'node:fs';
import { expect, test, type Page } from 'playwright/test';
import { watchForTrouble } from './page.ts';
import { violations } from './violations.ts';

const map = (page: Page, name: string) => page.getByRole('application', { name });
/** What happens in the run at the chosen spot. */
const said = (page: Page) => page.getByRole('region', { name: 'The run at this spot' }).getByRole('paragraph');

test('from a lesson’s end to every freeze, to one of them, and back', { tag: '@ci' }, async ({ page }) => {
  const trouble = watchForTrouble(page);
  await page.goto('two-holders.html#end');
  await page.getByRole('link', { name: 'See every freeze' }).click();

  // The page comes with its maps.
  await expect(map(page, 'The code as it is: harm from 13 s')).toBeVisible();
  await expect(map(page, 'A longer timeout: 40 s: harm from 42 s')).toBeVisible();
  await expect(map(page, 'Refuse writes from old holders: none found in')).toBeVisible();
  await expect(said(page)).toHaveText('The code as it is. Ana freezes at 2 s for 20 s: Ana writes over Bo');

  const longer = map(page, 'A longer timeout');
  const { width, height } = (await longer.boundingBox())!;
  await longer.click({ position: { x: width / 4, y: height / 2 } });
  await expect(said(page)).toHaveText(/^A longer timeout: 40 s\. Ana freezes at 2 s for 32 s: no harm$/);
  await page.keyboard.press('ArrowUp');
  await expect(said(page)).toContainText('for 33 s');
  await page.keyboard.press('Tab');
  await expect(said(page)).toContainText('Stop when the connection drops. Ana freezes at 2 s for 33 s');
  expect(await violations(page)).toEqual([]);

  const place = page.url();
  await page.getByRole('link', { name: 'Explore this run' }).click();
  await expect(page).toHaveURL(/explore\.html#\/two-holders\/careful\?.*silenceMs=33000/);
  await page.goBack();
  await expect(page).toHaveURL(place);
  await expect(said(page)).toContainText('Stop when the connection drops. Ana freezes at 2 s for 33 s');
  await page.goBack();
  await expect(page).toHaveURL(/two-holders\.html#/);
  expect(trouble).toEqual([]);
});

test('from a text to every freeze, and back with one of them', { tag: '@engines' }, async ({ page }) => {
  const trouble = watchForTrouble(page);
  const lines = ['ana and bo take /lock, work 5 s, write the report', '2 s: pause ana for 4 s', 'expect no late write'];
  await page.goto(`write.html#${new URLSearchParams({ text: lines.join('\n') }).toString()}`);
  // The controls load after the verdict. Leaving earlier aborts that, which Firefox reports as an error.
  await expect(page.getByRole('button', { name: '+ fault' })).toBeVisible();
  await page.getByRole('link', { name: 'See every freeze' }).click();
  await expect(map(page, 'As you wrote it: harm from 1')).toBeVisible();
  await expect(map(page, 'Session timeout 40 s: harm from 4')).toBeVisible();
  await expect(map(page, 'The report checks tokens: none found in')).toBeVisible();
  await expect(said(page)).toHaveText('As you wrote it. Ana freezes at 2 s for 4 s: no harm');

  const own = map(page, 'As you wrote it');
  const { width } = (await own.boundingBox())!;
  await own.click({ position: { x: width / 5, y: 1 } });
  await expect(said(page)).toContainText(': a late write');
  await page.getByRole('link', { name: 'Open as a scenario' }).click();
  await expect(page.getByRole('textbox')).toContainText(/s: pause ana for (60 s|1 min)/);
  expect(trouble).toEqual([]);
});

test('the maps can be saved as a picture', async ({ page }) => {
  for (const [name, heading] of [
    ['registration-map', 'The quick restart is the dangerous one.'],
    ['write-map', 'Which freezes do harm?'],
  ] as const) {
    await page.goto(`${name}.html`);
    // The same picture is the preview of its link.
    await expect(page.locator('meta[property="og:image"]')).toHaveAttribute('content', `./${name}.png`);
    expect((await page.request.get(`${name}.png`)).ok()).toBe(true);
    const saved = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save the picture' }).click();
    const file = await saved;
    expect(file.suggestedFilename()).toBe(`${name}.svg`);
    expect(readFileSync(await file.path(), 'utf8')).toContain(`${heading}</text>`);
  }
});

test('on a phone, all maps are on the first screen, and nothing is wider', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 660 });
  await page.emulateMedia({ colorScheme: 'dark' });
  for (const lesson of ['two-holders', 'leader-election', 'write']) {
    await page.goto(`${lesson}-map.html`);
    const last = (await page.getByRole('application').last().boundingBox())!;
    expect(last.y + last.height).toBeLessThan(660);
    // Beside the scrollbar, if there is one.
    expect(await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth)).toBe(
      0,
    );
    expect(await violations(page)).toEqual([]);
  }
});
