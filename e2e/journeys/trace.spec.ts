/** The trace of a real run, opened from a file. */
import { readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, type Page, test } from 'playwright/test';
import { zootropeVersion } from '../../core/trace/record.ts';
import { detail, heading, nowMs, openRun, steps, view, watchForTrouble } from './page.ts';
import { violations } from './violations.ts';

const unpacked = (file: string) => gunzipSync(readFileSync(file)).toString();
const lesson = unpacked('core/embedding/fence/fixtures/real-lesson.ndjson.gz');
const released = unpacked('e2e/fixtures/kept/d9826ab/traces/recorded.two-holders.corrected.ndjson.gz');
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const realLabel = (page: Page) => page.getByRole('status').filter({ hasText: 'Recorded on a real ZooKeeper' });

function saved(content: string | Buffer): string {
  const file = test.info().outputPath('run.ndjson');
  writeFileSync(file, content);
  return file;
}

async function choose(page: Page, file: string): Promise<void> {
  const chooser = page.waitForEvent('filechooser');
  await button(page, 'Open a trace').focus();
  await page.keyboard.press('Enter');
  await (await chooser).setFiles(file);
}

test('Explore opens a real run beside its simulation, and keeps it for a reload and the Back button', async ({
  page,
}) => {
  const trouble = watchForTrouble(page);
  await openRun(page, 'two-holders/as-written', 0);
  await choose(page, saved(`\uFEFF${lesson.replaceAll('\n', '\r\n')}`));
  await expect(realLabel(page)).toBeVisible();
  await expect(heading(page)).toHaveText('Ana writes over Bo, at 20 s.');
  await expect(page.getByRole('heading', { level: 2 })).toHaveText(['On a real ZooKeeper', 'Simulated']);
  expect(await violations(page)).toEqual([]);

  const recordedMs = [...lesson.matchAll(/"atMs":([\d.]+)/g)].map(([, atMs]) => Number(atMs));
  await button(page, /Step through it.*real ZooKeeper/).click();
  await steps(page).filter({ hasText: 'although Bo has taken over' }).first().click();
  expect(recordedMs).toContain(await nowMs(page));
  await button(page, 'Why?').click();
  await expect(page.getByRole('region', { name: 'Steps' })).toContainText(/freezes|frozen/);
  await page.keyboard.press('w');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(button(page, 'Share')).toHaveCount(0);

  await button(page, 'Switch to the simulation').click();
  await expect(realLabel(page)).toHaveCount(0);
  await steps(page).filter({ hasText: 'although Bo has taken over' }).first().click();
  expect(recordedMs).not.toContain(await nowMs(page));

  await choose(page, saved(released));
  await expect(heading(page)).toContainText('No harm done.');
  await page.reload();
  await expect(heading(page)).toContainText('No harm done.');
  await page.goBack();
  await expect(heading(page)).toHaveText('Ana writes over Bo, at 20 s.');
  await page.getByRole('link', { name: 'change its simulation' }).click();
  await expect(detail(page, 'Change')).toBeVisible();
  await expect(heading(page)).toContainText('Ana writes over Bo, at 20 s.');
  expect(trouble).toEqual([]);
});

test(
  'a text’s real run says where it differs from the simulation, and has statecharts',
  { tag: '@ci' },
  async ({ page }) => {
    await page.goto('explore.html#/trace');
    await choose(page, saved(unpacked('core/embedding/fence/fixtures/real-text.ndjson.gz')));
    await expect(heading(page)).toContainText('Only by luck.');
    await expect(page.getByText('The real run differs from the simulation')).toBeVisible();
    const results = page.getByRole('region', { name: 'Results' });
    await expect(results).toContainText('granted a session timeout of 4 s');
    await expect(results.getByRole('row', { name: 'Late write' })).toContainText('not seen');
    await button(page, /Step through it.*real ZooKeeper/).click();
    await steps(page).filter({ hasText: 'session expires' }).click();
    expect(await nowMs(page)).toBe(6660.938);
    await button(page, 'Bo: show the state machine').click();
    await expect(page.getByRole('group', { name: 'Statechart of the lock' })).toContainText(
      '“waits for the lock”: Bo.',
    );
  },
);

for (const address of ['index.html', 'write.html', 'incident.html', 'explore.html#/playground'])
  test(`a trace that is dropped on ${address} opens in the debugger`, async ({ page, context }) => {
    await page.goto(address, { waitUntil: 'networkidle' });
    const title = await page.title();
    const session = await context.newCDPSession(page);
    const data = { items: [], files: [saved(lesson)], dragOperationsMask: 1 };
    for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
      await session.send('Input.dispatchDragEvent', { type, x: 200, y: 250, data });
    await expect(realLabel(page)).toBeVisible();
    await expect(view(page, 'Stage')).toBeVisible();
    await page.goBack();
    await expect(page).toHaveTitle(title);
  });

test('a trace that doesn’t replay is shown as recorded, unless this version wrote it', async ({ page }) => {
  const altered = lesson.replace('"type":"queued"', '"type":"lined-up"');
  await page.goto('explore.html#/trace');
  await choose(page, saved(altered));
  await expect(heading(page)).toHaveText('Ana writes over Bo, at 20 s.');
  await expect(page.getByRole('note')).toContainText('shown and judged as recorded');
  await choose(page, saved(altered.replace('"lesson":', `"writtenBy":"${zootropeVersion}",$&`)));
  await expect(page.getByRole('alert')).toContainText('the trace was altered');
});

test('says what is wrong with a file or a link, and takes another file', async ({ page }) => {
  await page.goto('explore.html#/trace/1');
  const alert = page.getByRole('alert');
  await expect(alert).toContainText('a link can’t carry one');
  const cases = [
    ['', 'this is not a trace'],
    [lesson.slice(0, 5000), 'was cut short'],
    [lesson.replace('"seq":3,', '"seq":'), 'line 5: this is not JSON'],
    [lesson.replace('two-holders', '<b>new</b>'), 'has no lesson "<b>new</b>"'],
  ] as const;
  for (const [content, problem] of cases) {
    await choose(page, saved(content));
    await expect(alert).toContainText(problem);
  }
  const large = saved(lesson);
  truncateSync(large, 100_000_001);
  await choose(page, large);
  await expect(alert).toContainText('larger than 100 MB');
  await choose(page, saved(Buffer.from(`\uFEFF${lesson}`, 'utf16le')));
  await expect(realLabel(page)).toBeVisible();
});
