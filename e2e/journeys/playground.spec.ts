import { expect, test, type Page } from 'playwright/test';
import { detail, heading, nowMs, steps, turn, view, watchForTrouble } from './page.ts';

/** A crowd before a gate, and a retired set, which links still open. */
const kinds = [
  { set: 'gates', title: 'Gates before a model', variant: 'Semaphore' },
  { set: 'locks', title: 'Locks and their holders', variant: 'Lock' },
] as const;

async function openSet(page: Page, path: string): Promise<void> {
  await page.goto(`#/playground/${path}`);
  await expect(steps(page).first()).toBeVisible();
}

/** Tab until the wanted element has the focus. */
async function tabTo(page: Page, name: string): Promise<void> {
  const focused = page.locator(':focus');
  for (let presses = 0; presses < 150; presses += 1) {
    if ((await focused.count()) > 0 && (await focused.innerText()).trim().startsWith(name)) return;
    await page.keyboard.press('Tab');
  }
  throw new Error(`nothing that begins with "${name}" is reached by Tab`);
}

test('from the home page into the playground and through a set, by keyboard alone', async ({ page }) => {
  const trouble = watchForTrouble(page);
  await page.goto('');
  await tabTo(page, 'Playground');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Playground');
  await tabTo(page, 'Leader election');
  await page.keyboard.press('Enter');
  await expect(heading(page)).toContainText('Leader election');
  await expect(steps(page).first()).toBeVisible();

  await page.keyboard.press('n');
  const before = await nowMs(page);
  await page.keyboard.press('ArrowRight');
  await expect.poll(() => nowMs(page)).toBeGreaterThan(before);
  await page.keyboard.press('w');
  await expect(page.getByRole('dialog', { name: 'What if' })).toBeVisible();
  await page.getByRole('dialog').getByRole('button', { name: 'Ana', exact: true }).focus();
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').getByRole('button', { name: 'Freeze it' }).focus();
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/do=pause(:|%3A)ana/);
  await expect(page.getByRole('dialog')).toBeHidden();
  expect(trouble).toEqual([]);
});

for (const { set, title, variant } of kinds)
  test(`${title}: variant, knob, end, reload and back keep the place`, async ({ page }) => {
    const trouble = watchForTrouble(page);
    await openSet(page, set);
    await expect(heading(page)).toContainText(title);
    await detail(page, 'What if').click();
    await page
      .getByRole('region', { name: 'What if' })
      .getByRole('link', { name: new RegExp(`^${variant}`) })
      .click();
    await expect(page).toHaveURL(new RegExp(`/playground/${set}/${variant.toLowerCase()}`));
    await detail(page, 'Change').click();
    await page.getByRole('button', { name: 'More settings' }).click();
    await turn(page, 'Network delay, one way', '25');
    await heading(page).focus();
    // The address names an instant as soon as the run is there.
    await expect(page).toHaveURL(/latencyMs=25.*&at=/);
    const begins = await nowMs(page);
    await page.keyboard.press('n');
    const atMs = await nowMs(page);
    expect(atMs).toBeGreaterThan(begins);
    await expect(page).toHaveURL(new RegExp(`&at=${atMs}$`));

    await page.reload();
    await expect.poll(() => nowMs(page)).toBe(atMs);
    await page.goBack();
    await expect(page).not.toHaveURL(/latencyMs=25/);
    await page.goForward();
    await expect.poll(() => nowMs(page)).toBe(atMs);

    await view(page, 'Messages').click();
    await expect(page.getByRole('list', { name: 'Messages' })).toBeVisible();
    expect(trouble).toEqual([]);
  });

test('what is in the playground is found by the search of the home page', async ({ page }) => {
  await page.goto('');
  await page.getByRole('textbox', { name: 'What happened to you?' }).fill('semaphore');
  await page.getByRole('link', { name: /^Gates before a model/ }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Gates before a model');
});

test('a knob that does nothing in a variant is not offered there', async ({ page }) => {
  await openSet(page, 'gates/semaphore');
  await detail(page, 'Change').click();
  await page.getByRole('button', { name: 'More settings' }).click();
  const timeout = page.getByRole('spinbutton', { name: 'Session timeout' });
  await expect(timeout).toBeVisible();
  await detail(page, 'What if').click();
  await page.getByRole('link', { name: /^None/ }).click();
  await detail(page, 'Change').click();
  await expect(page.getByRole('button', { name: 'Fewer settings' })).toBeVisible();
  await expect(timeout).toBeHidden();
});

test('a node is cut off from everyone, and one undo takes all of it back', async ({ page }) => {
  await openSet(page, 'logs/nodes-3');
  await page.getByRole('button', { name: /^node 1: add a fault/i }).press('Enter');
  await page.getByRole('menuitem', { name: 'Cut off' }).click();
  await expect(page).toHaveURL(/do=partition%3Anode-1%2Cnode-2.*do=partition%3Anode-1%2Cnode-3/);
  await page.getByRole('button', { name: 'undo' }).click();
  await expect(page).not.toHaveURL(/do=/);
});

test('a set that is not there is said so, with the way to those that are', async ({ page }) => {
  await page.goto('#/playground/time-machines');
  await expect(page.getByText(/there is no lesson/i)).toBeVisible();
  await page.getByRole('link', { name: 'Open the playground' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Playground');
  await expect(page.getByRole('link', { name: /^Leader election/ })).toBeVisible();
  await expect(page.locator('a[href^="#/playground/locks"]')).toHaveCount(0);
  await expect(page.locator('a[href="./how-locks-work.html"]')).toBeVisible();
});
