import { expect, test } from 'playwright/test';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('a day is played by keyboard, and its link shows somebody else the same day', async ({ page }) => {
  // Each second of the day is a round trip to the browser.
  test.slow();
  await page.clock.install();
  await page.goto('gateway.html');
  const [day, heading] = [page.getByRole('region', { name: 'The day' }), page.getByRole('heading', { level: 1 })];
  /** The clock of the day stands while the run catches up, and its first frame only starts it. */
  const runsFor = async (seconds: number) => {
    await expect(day).toHaveAttribute('aria-busy', 'false');
    for (let second = 0; second <= seconds; second++) await page.clock.fastForward(1000);
  };

  await page.keyboard.press('Space');
  await runsFor(7);
  await expect(heading).toHaveText('The newsletter is out.');
  await page.getByRole('button', { name: 'Do as your colleague says' }).click();
  await runsFor(21);
  await expect(page.getByText('It can be done better. We served')).toBeVisible();
  await page.getByRole('button', { name: 'Try this round again' }).press('Enter');
  await expect(heading).toHaveText('The newsletter is out.');
  await expect(day.getByRole('img', { name: /in line.*Model/ })).toBeVisible();
  await page.getByRole('slider', { name: 'People in line' }).focus();
  await page.keyboard.press('Home');
  await page.keyboard.press('ArrowRight');
  await expect(page.getByRole('slider', { name: 'People in line' })).toHaveAttribute('aria-valuetext', '10');

  for (const title of ['The model is slow.', 'Answers get lost.', 'Flash sale.', 'You’re on television.']) {
    await page.keyboard.press('Space');
    await runsFor(27);
    await expect(heading).toHaveText(/^You served [\d,]+ this round\.$/);
    await page.keyboard.press('Space');
    await expect(heading).toHaveText(title);
  }
  await page.getByRole('slider', { name: 'Calls at once' }).focus();
  await page.keyboard.press('End');
  await page.keyboard.press('Space');
  await runsFor(23);
  await page.getByRole('button', { name: 'See the day' }).press('Enter');

  await expect(heading).toHaveText(/^[\d,]+ of 5,014\.$/);
  const score = await heading.innerText();
  const best = () => page.evaluate(() => localStorage.getItem('zootrope:gateway-moves'));
  await expect.poll(best).toBe('played&line=10@30000&atOnce=20@490000');
  await expect(page).toHaveURL(/#played&line=10@30000&atOnce=20@490000$/);
  await expect(page.getByText(/^Your colleague’s day: [\d,]+ served\.$/)).toBeVisible();
  await expect(page.getByText('The lesson:').getByRole('link')).toHaveAttribute('href', /^\.\/[a-z-]+\.html$/);
  // With its link, the result still fits a phone.
  await page.setViewportSize({ width: 360, height: 660 });
  await expect(page.getByRole('button', { name: 'Play again' })).toBeInViewport({ ratio: 1 });
  await page.reload();
  await expect(heading).toHaveText(`${score} Can you beat that?`);
  await page.getByRole('button', { name: 'Open the shop' }).press('Enter');
  await expect(page).toHaveURL(/gateway\.html$/);
});

test('the best day is told by the rules of today, or else as it was kept', async ({ page }) => {
  const before = page.getByText('Your best day before:');
  await page.goto('gateway.html#played');
  await page.evaluate(() => localStorage.setItem('zootrope:gateway', '4999'));
  await page.reload();
  await expect(before).toHaveText('Your best day before: 4,999');
  await page.evaluate(() => localStorage.setItem('zootrope:gateway-moves', 'played'));
  await page.reload();
  const [score = ''] = (await page.getByRole('heading', { name: 'Can you beat that?' }).innerText()).split(' of ');
  await expect(before).toHaveText(`Your best day before: ${score}`);
});

test('the game says when its simulator fails to load', async ({ page }) => {
  await page.route(/\/day(-[\w-]{8}\.js|\.ts)$/, (route) => route.abort());
  await page.goto('gateway.html');
  await expect(page.getByRole('alert')).toContainText('a script failed to load');
});

test('on a phone the question comes first, and the figure once the shop is open', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 660 });
  await page.goto('gateway.html');
  const day = page.getByRole('region', { name: 'The day' });
  await expect(page.getByRole('heading', { level: 1 })).toBeInViewport();
  await expect(day).toBeHidden();
  await page.getByRole('button', { name: 'Open the shop' }).click();
  await expect(day).toBeVisible();
  await expect(day.getByRole('listitem').first()).toHaveText(/^[1-9]\d* served today$/);
});
