/** A lesson, a text and an exercise have the same debugger. */
import { expect, test, type Page } from 'playwright/test';
import { caption, steps, view, watchForTrouble } from './page.ts';
import { violations } from './violations.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const text = 'ana and bo take /lock, work 4.5 s, write the report';

for (const { what, link, presses } of [
  { what: 'a lesson', link: 'explore.html#/two-holders/as-written', presses: [] },
  { what: 'a text', link: `write.html#text=${encodeURIComponent(text)}`, presses: ['Step through it'] },
  { what: 'an exercise', link: 'two-holders.html#14', presses: ['Send a token', 'More', 'Break it yourself'] },
])
  test(`${what} has every view, “Why?”, the keys and the menus`, async ({ page }) => {
    const trouble = watchForTrouble(page);
    const player = page.getByRole('group', { name: 'The run, step by step' });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(link);
    for (const name of presses) await button(page, name).click();
    await expect(player.getByRole('list', { name: 'On the stage' })).toContainText('Ana');

    await view(page, 'Messages').click();
    await page.keyboard.press('ArrowRight');
    await expect(player).toHaveAttribute('data-step', '1');
    await page.getByRole('list', { name: 'Messages' }).getByRole('button').nth(4).click();
    await button(page, 'Steps').click();
    await expect(steps(page).nth(4)).toHaveAttribute('aria-current', 'step');
    await button(page, 'Why?').click();
    const asked = page.getByRole('list', { name: 'Causes' }).getByRole('button').last();
    await expect(caption(page)).toContainText((await asked.innerText()).slice(-15));
    expect(await violations(page)).toEqual([]);
    await button(page, 'Back to the steps').click();

    for (const [key, name] of Object.entries({ '?': 'Keys and colours', w: 'What if' })) {
      await page.keyboard.press(key);
      await expect(page.getByRole('dialog', { name })).toBeVisible();
      if (key === '?') await expect(page.getByRole('dialog', { name })).toContainText('what if');
      await page.keyboard.press('Escape');
    }

    await view(page, 'Timeline').click();
    await button(page, 'Bo: add a fault').press('Enter');
    await expect(page.getByRole('menuitem')).toContainText(['Freeze', 'Cut off', 'Kill', 'Something else']);
    await page.keyboard.press('1');
    await button(page, 'Steps').click();
    const frozen = steps(page).filter({ hasText: 'Bo freezes' });
    await expect(frozen).toHaveCount(1);
    await page.keyboard.press('ControlOrMeta+z');
    await expect(frozen).toHaveCount(0);
    expect(trouble).toEqual([]);
  });
