/** The page of `zootrope watch`, on a real process that takes locks on a simulated ensemble. */
import { expect, type Page, type Route, test } from 'playwright/test';
import { startEnsemble } from '../../core/node/serve/start-ensemble.ts';
import { startWatch } from '../../core/node/watch/fixtures/watched.ts';
import { caption, detail, nowMs, steps, view } from './page.ts';
import { violations } from './violations.ts';

/** Takes and releases the lock that each line of its input names. */
const program = `
  import { createInterface } from 'node:readline';
  import { connect } from 'zootrope/client';
  let zk;
  for await (const path of createInterface(process.stdin)) {
    zk ??= await connect(process.argv[1], { name: 'ana' });
    await (await zk.lock(path)).release();
    console.log('released', path);
  }
  await zk.close();`;

const state = (page: Page) => page.getByRole('status').first();
const button = (page: Page, name: string) => page.getByRole('button', { name });

test(
  'the live page follows a program, pauses, shows another lock, and saves a file that opens',
  { tag: '@ci' },
  async ({ page }) => {
    const zoo = await startEnsemble();
    const command = [process.execPath, '--input-type=module', '-e', program];
    const watch = startWatch('--on', zoo.connectString, '--', ...command, zoo.connectString);
    const take = (...paths: string[]) => watch.child.stdin.write(`${paths.join('\n')}\n`);
    const errors: string[] = [];
    page.on('pageerror', ({ message }) => errors.push(message));
    try {
      await page.goto(await watch.address());
      await expect(page.getByRole('heading', { name: 'Nothing has been recorded yet' })).toBeVisible();

      take('/busy', '/busy', '/busy');
      await expect(page.getByRole('heading', { name: 'Holders of the lock' })).toBeVisible();
      await expect(page.getByRole('heading', { name: 'Calls in flight' })).toBeHidden();
      await view(page, 'Stage').press('Enter');
      await expect(view(page, 'Stage')).toBeFocused();
      await page.goBack();
      await expect(view(page, 'Load')).toHaveAttribute('aria-pressed', 'true');
      await page.goForward();

      // While the recording is on its way, the page must not say that there is none.
      const asked = new Promise<Route>((resolve) => void page.route('**/trace.ndjson', resolve, { times: 1 }));
      await page.reload();
      const request = await asked;
      await expect(state(page)).toContainText('Loading the recording');
      await expect(page.getByRole('heading', { name: /Nothing/ })).toBeHidden();
      await request.continue();
      await expect(steps(page).first()).toContainText('/busy');
      await expect(steps(page).filter({ hasText: 'ana' }).first()).toBeAttached();
      const seenMs = await nowMs(page);
      await expect.poll(() => nowMs(page)).toBeGreaterThan(seenMs);
      await expect(caption(page)).toHaveAttribute('aria-live', 'off');

      await page.keyboard.press('ArrowLeft');
      await expect(state(page)).toContainText('Paused');
      await expect(caption(page)).toHaveAttribute('aria-live', 'polite');
      const paused = await steps(page).allTextContents();
      take('/quiet');
      await watch.printed('stdout', /released \/quiet/);
      for (let poll = 0; poll < 2; poll++) await page.waitForResponse('**/watch/status');
      expect(await steps(page).allTextContents()).toEqual(paused);
      expect(await violations(page)).toEqual([]);

      await page.keyboard.press('End');
      await expect(state(page)).toContainText('Live');
      const lock = page.getByRole('combobox', { name: 'Lock' });
      await lock.selectOption('/quiet');
      await expect(page).toHaveURL(/lock=%2Fquiet/);
      await expect(steps(page).first()).toContainText('/quiet');
      await page.goBack();
      await expect(lock).toHaveValue('');
      await expect(steps(page).first()).toContainText('/busy');

      await detail(page, 'Processes').click();
      await expect(page.getByRole('region', { name: 'Processes' })).toHaveText(/ana is process \d+/);

      await button(page, 'Pause the picture').click();
      watch.child.stdin.end();
      await expect(state(page)).toContainText('End shows the rest');
      await button(page, 'Go live').click();
      await expect(state(page)).toHaveText(/^\s*The program has ended/);
      expect((await watch.done).exit).toBe(0);
      const downloading = page.waitForEvent('download');
      await button(page, 'Save the recording').click();
      const file = test.info().outputPath('recording.ndjson');
      await (await downloading).saveAs(file);

      await page.goto('#/trace');
      const chooser = page.waitForEvent('filechooser');
      await button(page, 'Open a trace').click();
      await (await chooser).setFiles(file);
      await expect(state(page)).toContainText('Recorded in a running program');
      await expect(steps(page).filter({ hasText: 'ana' }).first()).toBeAttached();
      expect(errors).toEqual([]);
    } finally {
      watch.child.kill();
      await zoo.close();
    }
  },
);

test('the example’s load names a false holder, and its buttons agree across tabs', async ({ page, context }) => {
  const watch = startWatch('--example', 'gate');
  const other = await context.newPage();
  try {
    await page.goto(await watch.address());
    const load = page.getByRole('region', { name: 'Load' });
    await expect(load).toContainText('2 of 2');
    await other.goto(await watch.address());
    await expect(button(other, 'Throttle the calls')).toBeVisible();
    await button(page, 'Throttle the calls').dblclick({ delay: 100 });
    await expect(button(other, 'Stop throttling')).toBeVisible();
    await other.close();
    await expect(load).toContainText('Throttled, Retry-After 2 s');
    await button(page, 'Stop throttling').click();

    // A permit may be changing hands at the moment of a press.
    await expect
      .poll(async () => {
        const answer = page.waitForResponse('**/example/freeze');
        await button(page, 'Freeze a holder').click();
        return (await answer).text();
      })
      .toContain('is frozen');
    const frozen = (await button(page, 'Wake').textContent())!.replace('Wake', '').trim();
    await expect(page.getByRole('heading', { level: 1 })).toContainText(`${frozen} wrongly believed`);
    await expect(load).toContainText(`Wrongly claimed by ${frozen}`);
    await button(page, 'Wake').click();
    await expect(load).not.toContainText('Wrongly claimed');

    await expect(page.getByText(/From \d\d:\d\d:\d\d\.\d to/)).toBeVisible();
    await button(page, 'Show that moment').press('Enter');
    await expect(state(page)).toContainText('Paused');
    await expect(load).toContainText(`Wrongly claimed by ${frozen}`);
    expect(await violations(page)).toEqual([]);
    const pausedMs = await nowMs(page);
    await view(page, 'Stage').click();
    await expect(caption(page)).toContainText(`${frozen}’s session`);
    await view(page, 'Load').click();
    expect(await nowMs(page)).toBe(pausedMs);
    await page.getByRole('slider', { name: 'Moment' }).press('End');
    await expect(state(page)).toContainText('Live');
  } finally {
    watch.child.kill();
    await watch.done;
  }
});
