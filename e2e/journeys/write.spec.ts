import { readFileSync } from 'node:fs';
import { brotliCompressSync } from 'node:zlib';
import { expect, test, type Page } from 'playwright/test';
import { lostReply, withNewKeys } from '../../core/authoring/language/own-code/fixtures/retrying.ts';
import { writeTrace } from '../../core/trace/ndjson.ts';
import { downloadLimits } from '../built/download-limits.ts';
import { loadEditor, setText } from './editor.ts';
import { watchForTrouble } from './page.ts';
import { violations } from './violations.ts';
import { centreOf, currentVerdict, expectText, field, late, open, verdict, write } from './write-page.ts';

const figure = (page: Page) => page.locator('figure');

test('the first text, its figure and its verdict are there before any script', async ({ page }) => {
  await page.route('**/*.js', (route) => route.abort());
  await page.goto('write.html');
  await expect(field(page)).toHaveValue(/2 s: pause ana for 20 s/);
  await expect(verdict(page)).toHaveText('True. Ana writes the report over Bo’s, at 22 s.');
  await expect(page.getByRole('img', { name: 'Ana: holds the lock' }).filter({ visible: true })).toHaveCount(1);
  // So is the text of a link, beside no other run.
  await open(page, 'ana takes /jobs, works 5 s');
  await page.reload();
  await expect(field(page)).toHaveValue('ana takes /jobs, works 5 s');
  await expect(figure(page)).toBeHidden();
});

for (const text of [
  late,
  'ana takes /a, takes /b\nbo takes /b, takes /a',
  'web calls payments 10 times a second\nkill payments for 5 s',
])
  test(`the figure of a link appears within the limit on first scripts: ${text.split('\n')[0]}`, async ({ page }) => {
    let bytes = 0;
    await page.route('**/*.js', async (route) => {
      const response = await route.fetch();
      const body = await response.body();
      bytes += brotliCompressSync(body).length;
      // Whatever is above that never comes.
      if (bytes <= downloadLimits.firstScripts) await route.fulfill({ response });
    });
    await open(page, text);
    await expect(figure(page).locator('svg text').first()).toBeVisible();
    // What comes after the figure may still be on its way.
    await page.unrouteAll({ behavior: 'ignoreErrors' });
  });

test('a mistake is corrected with one press, undone, and kept in the link', { tag: '@engines' }, async ({ page }) => {
  const trouble = watchForTrouble(page);
  await open(page, late);
  await expect(verdict(page)).toContainText('True.');
  await write(page, '\n12 s: freeze bo for 2 s');
  await expect(currentVerdict(page)).toHaveText('Did you mean this?');
  await expect(figure(page)).toContainText('The run before this change');
  const correction = page.getByRole('button', { name: /^pause instead of “freeze”/ });
  expect(await violations(page)).toEqual([]);
  await correction.click();
  await expect(field(page)).toContainText('12 s: pause bo for 2 s');
  await expect(verdict(page)).toContainText('True.');
  await expect(figure(page)).not.toContainText('before this change');
  await page.keyboard.press('ControlOrMeta+z');
  await expect(field(page)).toContainText('12 s: freeze bo for 2 s');
  await page.keyboard.press('ControlOrMeta+Shift+Z');
  await expect(field(page)).toContainText('12 s: pause bo for 2 s');

  await expect(page).toHaveURL(/pause\+bo/);
  // Checked before leaving: Firefox reports the modules that a worker was still loading as errors.
  expect(trouble).toEqual([]);
  await page.reload();
  await expect(field(page)).toContainText('12 s: pause bo for 2 s');
  // And without the link, it is what this browser remembers.
  await page.goto('write.html?again');
  await expect(field(page)).toContainText('12 s: pause bo for 2 s');
});

test('the stage opens where an expectation fails, and a press on it writes a sentence', async ({ page }) => {
  const player = page.getByRole('group', { name: 'The run, step by step' });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, late.replace('a late', 'no late'));
  await page.getByRole('button', { name: 'See where it fails' }).click();
  await expect(player.getByRole('slider')).toHaveAttribute('aria-valuetext', '22.0 s');
  const step = (await player.getAttribute('data-step'))!;
  await player
    .getByRole('button', { name: /drop or delay it/ })
    .first()
    .click();
  await page.getByRole('button', { name: 'Drop it' }).click();
  await expect(field(page)).toContainText('22 s: drop the next message from ana to the report');
  await expect(verdict(page)).toContainText('True.');
  await page.keyboard.press('ControlOrMeta+z');
  await expect(verdict(page)).toContainText('Not true.');
  await expect(player).toHaveAttribute('data-step', step);
  await page.keyboard.press('Home');
  await page.keyboard.press('ArrowRight');
  await expect(player).toHaveAttribute('data-step', '1');
  await expect(page).toHaveURL(new RegExp(`write&at=${(await player.getAttribute('data-at-ms'))!}&record=`));
  await page.reload();
  await expect(player).toHaveAttribute('data-step', '1');
});

test('a link opens its instant, and one with a step’s number gets the instant of its release', async ({ page }) => {
  const player = page.getByRole('group', { name: 'The run, step by step' });
  await page.goto('write.html#text=ana+takes+/lock,+works+5+s&at=1234.5');
  await expect(player).toHaveAttribute('data-at-ms', '1234.5');
  for (const [place, atMs, record] of [
    ['step=14', 22_000.001, 171],
    ['step=15', 22_000.001, 179],
    ['step=99', 22_258.395, 230],
    // No step ends with this record.
    ['at=12000&record=121', 12_000, 121],
  ]) {
    await page.goto(`write.html#${new URLSearchParams({ text: late }).toString()}&${place}`);
    await expect(player).toHaveAttribute('data-at-ms', String(atMs));
    await expect(page).toHaveURL(new RegExp(`write&at=${atMs}&record=${record}$`));
  }
});

test('nothing that was written is lost by pressing something', { tag: '@ci' }, async ({ page }) => {
  const pasted = 'slidingWindowSize: 10';
  await open(page, pasted);
  await expect(verdict(page)).toContainText('Was it like this?');
  await expect(figure(page)).not.toContainText('Ana');
  await page.getByRole('button', { name: 'Use these sentences' }).click();
  await expect(field(page)).toContainText('the breaker opens at 50 % of the last 10 calls');
  await expect(verdict(page)).toContainText('Nothing goes wrong.');
  await page.keyboard.press('ControlOrMeta+z');
  await expectText(page, pasted);

  await page.getByRole('button', { name: 'A semaphore' }).click();
  await expect(field(page)).toContainText('/db-slots has 2 permits');
  await expect(page).toHaveTitle('Five importers, two at a time · Zootrope');
  // A phone has no Ctrl+Z.
  await page.getByRole('button', { name: 'Undo' }).click();
  await expectText(page, pasted);
  await page.getByRole('button', { name: 'A semaphore' }).click();
  await expect(field(page)).toContainText('/db-slots has 2 permits');
  await page.goBack();
  await expectText(page, pasted);
});

test('it is written by keyboard, with sentences that complete themselves', { tag: '@engines' }, async ({ page }) => {
  await open(page, '');
  await expect(verdict(page)).toHaveText('Write who does what, or start with an example.');
  expect(await violations(page)).toEqual([]);
  await loadEditor(field(page));
  await field(page).focus();
  await page.keyboard.type('ana and bo ta');
  await expect(page.getByRole('option').first()).toContainText('take /lock');
  await page.keyboard.type('ke /lock, work 5 s, wr');
  await expect(page.getByRole('option').first()).toContainText('write the report');
  await page.keyboard.press('Tab');
  await expectText(page, 'ana and bo take /lock, work 5 s, write the report');
  await expect(verdict(page)).toHaveText('Nothing goes wrong.');
  await expect(page.getByRole('status')).toContainText('Nothing goes wrong.');
  // With nothing to complete, Tab leaves the field.
  await page.keyboard.press('Tab');
  await expect(field(page)).not.toBeFocused();
});

test('lines that an input method inserts at once stay lines', { tag: '@engines' }, async ({ page }) => {
  await open(page, 'ana takes /jobs, works 5 s');
  await expect(verdict(page)).toHaveText('Nothing goes wrong.');
  await loadEditor(field(page));
  await setText(field(page), late);
  await expect(verdict(page)).toHaveText('True. Ana writes the report over Bo’s, at 22 s.');
});

test('a late write leads to what would prevent it', async ({ page }) => {
  await open(page, late);
  await page.getByRole('button', { name: 'What would prevent it?' }).click();
  await expect(field(page)).toContainText('the report checks tokens');
  await expect(verdict(page)).toContainText('True. There is no late write');
  await expect(page.getByRole('button', { name: 'What breaks it?' })).toBeVisible();
});

test('what breaks a run in which all goes well becomes a line of it', async ({ page }) => {
  await open(page, 'ana and bo take /lock, work 4.5 s, write the report');
  await expect(verdict(page)).toHaveText('Nothing goes wrong.');
  await page.getByRole('button', { name: 'What breaks it?' }).click();
  await expect(field(page)).toContainText('0.28 s: pause ana for 11.8 s');
  await expect(verdict(page)).toContainText('Ana writes the report over Bo’s');
});

test('a search that is stopped gives the best so far', async ({ page }) => {
  // The page never hears that the search is over, however fast the machine is.
  await page.addInitScript(() => {
    window.Worker = class extends Worker {
      constructor(...all: ConstructorParameters<typeof Worker>) {
        super(...all);
        this.addEventListener(
          'message',
          (event: MessageEvent<{ kind: string; reply?: { runs?: number; text?: string } }>) => {
            const { kind, reply } = event.data;
            if (kind === 'done') event.stopImmediatePropagation();
            else if (reply?.runs && reply.text) document.body.dataset['found'] = '';
          },
        );
      }
    };
  });
  await open(page, 'ana and bo take /lock, work 4.5 s, write the report');
  await page.getByRole('button', { name: 'What breaks it?' }).click();
  await expect(page.locator('body')).toHaveAttribute('data-found');
  await page.getByRole('button', { name: 'Stop looking' }).click();
  await expect(verdict(page)).toContainText('writes the report over');
});

test('a search that is stopped before it finds anything says so', async ({ page }) => {
  await open(page, 'ana and bo take /lock, work 4.5 s, write the report');
  await expect(page.getByRole('button', { name: 'What breaks it?' })).toBeVisible();
  // The search's worker never arrives, however fast the machine is.
  await page.context().route('**/break.worker*', () => {});
  await page.getByRole('button', { name: 'What breaks it?' }).click();
  await page.getByRole('button', { name: 'Stop looking' }).click();
  await expect(page.getByText(/^Stopped after \d+ runs?, before anything broke it/)).toBeVisible();
});

test('a claim that isn’t understood is said under the text, beside the run', async ({ page }) => {
  await open(page, `${late}\nexpect a rainy day`);
  await expect(verdict(page)).toHaveText('Ana writes the report over Bo’s, at 22 s.');
  await expect(figure(page)).toContainText('Bo’s report');
  await expect(figure(page)).not.toContainText('before this change');
  await expect(page.getByText('Line 4: “a rainy day” isn’t understood')).toBeVisible();
  expect(await violations(page)).toEqual([]);
});

test('a link, a block for docs and the picture can be taken along, and each says that it was', async ({ page }) => {
  await page.addInitScript(() => {
    Object.defineProperty(navigator, 'clipboard', {
      value: { writeText: (text: string) => Promise.resolve(void (document.documentElement.dataset['copied'] = text)) },
    });
  });
  const copied = () => page.evaluate(() => document.documentElement.dataset['copied'] ?? '');
  await open(page, late);
  await page.getByRole('button', { name: 'Copy link' }).click();
  await expect(page.getByRole('button', { name: 'Link copied' })).toBeVisible();
  expect(await copied()).toBe(page.url());
  await page.getByRole('button', { name: 'Copy for docs' }).click();
  await expect(page.getByRole('status')).toHaveText('Copied for docs');
  expect(await copied()).toBe(`\`\`\`zootrope\n${late}\n\`\`\`\n`);
  const downloading = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save picture' }).click();
  const download = await downloading;
  expect(download.suggestedFilename()).toBe('run.svg');
  expect(readFileSync(await download.path(), 'utf8')).toMatch(/^<svg .*Bo/s);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 360, height: 740 } });

  test(
    'the text comes first, what can be pressed is big enough, and the verdict stays in sight',
    { tag: '@engines' },
    async ({ page }) => {
      await open(page, late.replace('pause', 'freeze'));
      const correction = page.getByRole('button', { name: /^pause instead/ });
      await expect(correction).toBeVisible();
      const size = await correction.evaluate((button) => {
        const { height, top } = getComputedStyle(button, '::after');
        return { height: parseFloat(height), top: parseFloat(top) };
      });
      expect(size.height).toBeGreaterThanOrEqual(40);
      await correction.click();
      await expect(verdict(page)).toContainText('True.');
      const tops = [field(page), verdict(page), figure(page)].map(async (part) => (await part.boundingBox())!.y);
      const [text, says, picture] = await Promise.all(tops);
      expect(text).toBeLessThan(says!);
      expect(says).toBeLessThan(picture!);
      expect(await violations(page)).toEqual([]);
      await open(page, `${'# a note\n'.repeat(25)}${late}`);
      await page.reload();
      await expect(verdict(page)).toContainText('True.');
      await expect(verdict(page)).toBeInViewport({ ratio: 1 });
      // With a keyboard on the screen there is little room, and the line that is written isn’t behind the verdict.
      await page.setViewportSize({ width: 360, height: 440 });
      const last = page.locator('.cm-line').last();
      const isAbove = async () => (await last.boundingBox())!.y + 30 < (await verdict(page).boundingBox())!.y;
      await write(page, '');
      await expect.poll(isAbove).toBe(true);
      await write(page, '\nexpect bo holds the lock');
      await expect.poll(isAbove).toBe(true);
      await expect(verdict(page)).toBeInViewport({ ratio: 1 });
    },
  );
});

test('a fault that hits nothing is not tested, until it comes in time', async ({ page }) => {
  await open(
    page,
    'ana and bo take /lock, work 4.5 s, write the report\nexpect no late write\n30 s: pause ana for 20 s',
  );
  await expect(verdict(page)).toHaveText('Not tested. The fault at 30 s hits nothing: Ana is done at 4.8 s.');
  await expect(page.getByText('hits nothing in this run')).toBeVisible();
  expect(await violations(page)).toEqual([]);
  await setText(
    field(page),
    'ana and bo take /lock, work 4.5 s, write the report\nexpect no late write\n2 s: pause ana for 20 s',
  );
  await expect(verdict(page)).toContainText('Not true.');
});

test('a worker that is stuck is replaced, and the next text gets its answer', async ({ page }) => {
  await open(page, late);
  await expect(verdict(page)).toContainText('True.');
  // Every job from now on meets an endless loop.
  await page.workers()[0]!.evaluate(() => {
    addEventListener('message', () => {
      for (;;);
    });
  });
  await page.getByRole('button', { name: 'Two leaders' }).click();
  await expect(field(page)).toContainText('stand for leader');
  await page.getByRole('button', { name: 'Two locks' }).click();
  await expect(verdict(page)).toContainText('True. Ana waits for /accounts/2');
});

test(
  'words, numbers and assumptions are controls, and each change is one undo',
  { tag: '@engines' },
  async ({ page }) => {
    const trouble = watchForTrouble(page);
    await open(page, late);
    const { x, y } = await centreOf(page, /^20/);
    await page.mouse.move(x, y);
    await page.mouse.down();
    await page.mouse.move(x - 12, y);
    await expect(field(page)).not.toContainText('for 20 s');
    await page.mouse.move(x - 125, y);
    await page.mouse.up();
    await expect(verdict(page)).toContainText('Not true.');
    await page.keyboard.press('ControlOrMeta+z');
    await expectText(page, late);

    const word = await centreOf(page, /^pause/);
    await page.mouse.click(word.x, word.y);
    await expect(page.getByRole('listbox')).toBeVisible();
    expect(await violations(page)).toEqual([]);
    await page
      .getByRole('option', { name: /^partition/ })
      .first()
      .click();
    await expect(field(page)).toContainText('2 s: partition ana');
    await page.getByRole('group', { name: 'Assumed' }).getByRole('button', { name: 'on ZooKeeper' }).click();
    await expect(field(page)).toContainText('on ZooKeeper');
    await page.keyboard.press('ControlOrMeta+z');
    await page.keyboard.press('ControlOrMeta+z');
    await expectText(page, late);
    expect(trouble).toEqual([]);
  },
);

test('the controls work by keyboard, and a number doesn’t trap the caret', { tag: '@engines' }, async ({ page }) => {
  const press = async (...keys: string[]) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await open(page, late);
  await page.getByRole('button', { name: '+ fault' }).press('Enter');
  await expect(page.getByRole('listbox')).toBeFocused();
  await press('ArrowDown', 'Enter');
  await expect(page.locator('.cm-line')).toHaveCount(4);
  await press('ControlOrMeta+z');
  await expect(verdict(page)).toContainText('True.');
  await press('ControlOrMeta+Home', 'ArrowDown', 'ArrowDown', 'End', 'Alt+ArrowDown');
  await expect(page.getByRole('listbox', { name: /late write/ })).toBeVisible();
  await expectText(page, late);
  await press('Escape', 'Home', 'ArrowUp', 'ArrowRight', 'ArrowUp');
  await expect(field(page)).toContainText(/(2\.\d|3) s: pause/);
});

test('an outage in one’s own words gets the nearest example, and a verdict only once that is adopted', async ({
  page,
}) => {
  const own = 'Our worker held the Redis lock during a 45 s GC pause.\nThen pgbouncer restarted.';
  await open(page, own);
  const nearest = page.getByRole('region', { name: 'Not your scenario' });
  await expect(nearest).toContainText('take the lock on Redis');
  await expect(nearest).toContainText('What can’t be simulated');
  await expect(nearest.locator('svg text').first()).toBeVisible();
  await expect(page.locator('main')).not.toContainText(/true\./i);
  await expect(verdict(page)).toContainText('isn’t understood');
  expect(await violations(page)).toEqual([]);
  await nearest.getByRole('button', { name: 'Use this example' }).click();
  await expect(verdict(page)).toContainText('writes the report over');
  await page.getByRole('button', { name: 'Undo' }).click();
  await expectText(page, own);
});

test('a corrected typo is shown as the reader’s own text', async ({ page }) => {
  await open(page, late.replace('pause', 'puase'));
  await expect(page.getByRole('region', { name: /^Your scenario, changed/ })).toContainText('2 s: pause ana for 20 s');
  await page.getByRole('button', { name: 'Use this scenario' }).click();
  await expectText(page, late);
});

test('an assumption that something is absent offers to add it', async ({ page }) => {
  await open(page, 'shop pays the bank, tries 2 times\nlose a reply to shop\nexpect more than 1 charge');
  await expect(verdict(page)).toContainText('True.');
  await page.getByRole('button', { name: 'no idempotency key' }).click();
  await page.getByRole('option', { name: 'use a key' }).click();
  await expect(field(page)).toContainText('shop uses a key');
  await expect(verdict(page)).toContainText('Not true.');
});

test('the debugger opens a trace of the reader’s own code, and offers no faults', async ({ page }) => {
  const trace = writeTrace((await withNewKeys(lostReply)).run!.trace);
  const main = page.getByRole('main');
  const choose = async (text: string) => {
    const chooser = page.waitForEvent('filechooser');
    await page.getByRole('button', { name: 'A trace of your code' }).click();
    await (await chooser).setFiles({ name: 'run.ndjson', mimeType: 'text/plain', buffer: Buffer.from(text) });
  };
  await open(page, late);
  await expect(page.locator('.control').first()).toBeAttached();
  await choose('hello');
  await expect(main).toContainText('can’t be opened');
  await page.goBack();
  await expect(page.locator('.control').first()).toBeAttached();
  await choose(trace);
  await expect(main.getByRole('button', { name: 'Next step' })).toBeFocused();
  await page.keyboard.press('End');
  await expect(main).toContainText('2 charges for 1 order');
  await page.keyboard.press('w');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await main.getByRole('button', { name: 'Help' }).click();
  await expect(page.getByRole('dialog', { name: 'Keys and colours' })).not.toContainText(/what if|freeze|undo/);
});
