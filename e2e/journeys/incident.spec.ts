/** Somebody has a lock that was lost last night, and wants the picture. */
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { packTar } from 'modern-tar';
import { expect, test, type Page } from 'playwright/test';
import { watchForTrouble } from './page.ts';
import { violations } from './violations.ts';

const fixture = join(import.meta.dirname, '../../docs/examples/incident/two-jobs');
const logs = ['ana.log', 'ben.log'].map((name) => join(fixture, name));

let folder = '';
test.beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
  mkdirSync(join(folder, 'version-2'));
  copyFileSync(join(fixture, 'log.1'), join(folder, 'version-2/log.1'));
  writeFileSync(join(folder, 'notes.pdf'), Uint8Array.of(1, 0, 2));
});
test.afterAll(() => rmSync(folder, { recursive: true }));

const answer = (page: Page) => page.getByRole('heading', { level: 1 });

async function choose(page: Page, button: string, files: string | string[]): Promise<void> {
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: button }).click();
  await (await chooser).setFiles(files);
}

test('a folder says who lost the lock; the clients’ logs, who wrote too late', { tag: '@ci' }, async ({ page }) => {
  const trouble = watchForTrouble(page);
  await page.goto('incident.html');
  await choose(page, 'Choose a folder', join(folder, 'version-2'));
  await expect(answer(page)).toContainText('Client 0000 lost /report while holding it');
  await expect(answer(page)).toBeFocused();
  await expect(page.getByText('its own log can tell')).toBeVisible();

  await choose(page, 'Add files', logs);
  await expect(answer(page)).toHaveText(
    'ana wrongly believed for 8.2 s that it held /report. Meanwhile, ben held the lock. ana wrote 25 times after the lock had passed to ben. ' +
      'ZooKeeper had not heard from ana for 4 s and ended its session.',
  );
  await expect(page.getByText('version-2, ana.log, ben.log')).toBeVisible();
  await expect(page.getByRole('link', { name: 'Two holders', exact: true })).toHaveAttribute(
    'href',
    './two-holders.html',
  );

  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save the picture' }).click();
  const saved = await saving;
  expect(saved.suggestedFilename()).toBe('report-2026-12-17.png');
  const png = readFileSync(await saved.path());
  // In the header of a PNG: twice the size of the figure.
  expect(png.readUInt32BE(16)).toBe(1600);
  expect(trouble).toEqual([]);
});

test('a folder and logs can be dropped together', async ({ page }) => {
  await page.goto('incident.html');
  const { x, y } = (await page.getByText('Drop a server’s').boundingBox())!;
  const client = await page.context().newCDPSession(page);
  const data = { items: [], files: [join(folder, 'version-2'), ...logs], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await client.send('Input.dispatchDragEvent', { type, x: x + 5, y: y + 5, data });
  await expect(answer(page)).toContainText('ana wrote 25 times');
});

test('a bundle is read as it was sent, and what can’t be read is named', { tag: '@engines' }, async ({ page }) => {
  const trouble = watchForTrouble(page);
  const read = (name: string) => readFileSync(join(fixture, name));
  const log = read('log.1');
  const bundle = zipSync({
    'zk1.tar.gz': gzipSync(await packTar([{ header: { name: 'version-2/log.1', size: log.length }, body: log }])),
    'apps/ana.log.gz': gzipSync(read('ana.log')),
    'apps/ben.log': read('ben.log'),
    'zk2.zip': Buffer.from('not found'),
  });
  writeFileSync(join(folder, 'sent.zip'), bundle);
  await page.goto('incident.html');
  await choose(page, 'Choose files', join(folder, 'sent.zip'));
  await expect(answer(page)).toContainText('ana wrote 25 times after the lock had passed to ben');
  await expect(page.getByText('sent.zip/zk2.zip was left out')).toBeVisible();
  expect(trouble).toEqual([]);
});

// Not in Firefox: over WebDriver BiDi, Playwright gets only the first file chooser of an input, even on a bare page.
test('a damaged bundle is refused, and other files can be chosen', async ({ page }) => {
  const bundle = zipSync({ 'ana.log': readFileSync(join(fixture, 'ana.log')) });
  writeFileSync(join(folder, 'half.zip'), bundle.subarray(0, bundle.length >> 1));
  await page.goto('incident.html');
  await choose(page, 'Choose files', join(folder, 'half.zip'));
  await expect(page.getByRole('status')).toContainText('half.zip is damaged or incomplete');
  await choose(page, 'Choose files', join(fixture, 'log.1'));
  await expect(answer(page)).toContainText('lost /report while holding it');
});

test('where a log names no session, its reader says which it had', { tag: '@engines' }, async ({ page }) => {
  // As kazoo logs at its usual level.
  const usual = readFileSync(join(fixture, 'ana.log'), 'utf8').replace(/^.* DEBUG .*\n/gm, '');
  writeFileSync(join(folder, 'app.log'), usual);
  await page.goto('incident.html');
  await choose(page, 'Choose files', [join(fixture, 'log.1'), join(folder, 'app.log')]);
  await expect(page.getByText('Whose log is app?')).toBeVisible();
  await page.getByRole('button', { name: '0x100000647540000' }).click();
  await expect(answer(page)).toContainText('app wrote 25 times');
});

test('the report can be pasted where people talk about it', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('incident.html');
  await page.getByRole('button', { name: 'Open this example' }).click();
  await page.getByRole('button', { name: 'Copy the report' }).click();
  await expect(page.getByRole('button', { name: 'Report copied' })).toBeVisible();
  const text = await page.evaluate(() => navigator.clipboard.readText());
  expect(text).toMatch(/^ana wrongly believed for 8\.2 s that it held \/report\..*\nWhen: 2026-12-17 21:27:52 UTC\n/);
  expect(text).toMatch(/\nWhy this happens: http.*\/two-holders\.html\n$/);
});

test('the example is there without any script', async ({ browser }) => {
  const page = await browser.newPage({ javaScriptEnabled: false });
  await page.goto('incident.html');
  await expect(page.getByRole('img', { name: /ana still writes/ })).toBeVisible();
  await expect(page.getByText('Nothing leaves your browser')).toBeVisible();
  await page.close();
});

test('a link opens the example, which gives way to one’s own files', async ({ page }) => {
  await page.goto('incident.html#example');
  await expect(answer(page)).toContainText('ana wrote 25 times');
  await page.getByRole('button', { name: 'Open your own files' }).click();
  await expect(answer(page)).toHaveText('What happened to our lock last night?');
});

test('Back leads from the lesson to the answer, and from there to the question', async ({ page }) => {
  await page.goto('incident.html');
  await choose(page, 'Choose files', [join(fixture, 'log.1'), ...logs]);
  await page.getByRole('link', { name: 'Two holders', exact: true }).click();
  await expect(page).toHaveURL(/two-holders\.html/);
  await page.goBack();
  await expect(answer(page)).toContainText('ana wrote 25 times');
  await page.reload();
  await expect(answer(page)).toContainText('ana wrote 25 times');
  await expect(page.getByText('These files are closed now')).toBeVisible();
  await page.goBack();
  await expect(answer(page)).toHaveText('What happened to our lock last night?');
  await page.goForward();
  await expect(answer(page)).toContainText('ana wrote 25 times');
});

test('pasted lines of a client say whose silence it was', async ({ page }) => {
  await page.goto('incident.html');
  const lines = page.getByLabel('Or paste lines of a log');
  await lines.fill('Client session timed out, have not heard from server in 6667ms for sessionid 0x1000');
  await page.getByRole('button', { name: 'Read these lines' }).click();
  await expect(answer(page)).toContainText('6.7 s is two thirds of 10 s');
});

test('a log that says nothing by itself is kept until the server’s files are there', async ({ page }) => {
  writeFileSync(join(folder, 'ben.log'), '2026-12-17 21:27:46,816 INFO report waiting\n');
  await page.goto('incident.html');
  await choose(page, 'Choose files', join(folder, 'ben.log'));
  await expect(answer(page)).toContainText('recognises none of these lines');
  await choose(page, 'Add files', [join(fixture, 'log.1'), join(fixture, 'ana.log')]);
  await expect(answer(page)).toContainText('ana wrote 25 times');
  await expect(page.getByText('ben.log, log.1, ana.log')).toBeVisible();
});

test('what cannot be read is answered in one line', async ({ page }) => {
  await page.goto('incident.html');
  await choose(page, 'Choose files', join(folder, 'notes.pdf'));
  await expect(page.getByRole('status')).toContainText(
    'no transaction log in notes.pdf; a server keeps them in version-2/',
  );
  await page.getByLabel('Or paste lines of a log').fill('all is well');
  await page.getByRole('button', { name: 'Read these lines' }).click();
  await expect(answer(page)).toContainText('recognises none of these lines');
});

for (const look of [
  { width: 360, height: 740, colorScheme: 'light' },
  { width: 1280, height: 800, colorScheme: 'dark' },
] as const)
  test(`for everybody, ${look.colorScheme}, ${look.width} px`, async ({ browser }) => {
    const { width, height, colorScheme } = look;
    const page = await browser.newPage({ viewport: { width, height }, colorScheme, reducedMotion: 'reduce' });
    await page.goto('incident.html');
    const wider = () =>
      page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
    expect(await violations(page)).toEqual([]);
    expect(await wider()).toBe(0);
    await page.getByRole('button', { name: 'Open this example' }).press('Enter');
    await expect(answer(page)).toContainText('ana wrote 25 times');
    expect(await violations(page)).toEqual([]);
    expect(await wider()).toBe(0);
    await page.close();
  });
