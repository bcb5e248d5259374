/** Every kind of beat, played with normal motion by mouse (also in Firefox), by finger on a small phone, and by keyboard. */
import { expect, type Locator, type Page, test } from 'playwright/test';
import { isSampled } from '../suite/sampled.ts';
import { watchForTrouble } from './page.ts';
import { atRest, beatHeading, button, reply, sentences, stageMs } from './story-page.ts';
import { violations } from './violations.ts';

interface Input {
  press: (target: Locator) => Promise<void>;
  /** Moves a slider's handle to its far end. */
  stretch: (handle: Locator) => Promise<void>;
}

interface BeatKind {
  link: string;
  /** The play doesn't meet every goal, so the beat's rule is still unseen. */
  leavesGoals?: boolean;
  /** @returns what shows the result. */
  play: (page: Page, input: Input) => Promise<Locator>;
}

/** From the middle of the handle to the right edge of the window. */
async function dragPathOf(handle: Locator) {
  const { x, y, width, height } = (await handle.boundingBox())!;
  const from = { x: x + width / 2, y: y + height / 2 };
  return { from, to: { ...from, x: handle.page().viewportSize()!.width - 2 } };
}

const mouse: Input = {
  press: (target) => target.click(),
  async stretch(handle) {
    const { to } = await dragPathOf(handle);
    await handle.hover();
    await handle.page().mouse.down();
    await handle.page().mouse.move(to.x, to.y, { steps: 3 });
    await handle.page().mouse.up();
  },
};

const finger: Input = {
  press: (target) => target.tap(),
  async stretch(handle) {
    const { from, to } = await dragPathOf(handle);
    const screen = await handle.page().context().newCDPSession(handle.page());
    // The finger rests before it lifts. Otherwise Chromium sees a fling, and uses the next tap to stop it.
    const now = Date.now() / 1000;
    await screen.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from], timestamp: now - 0.6 });
    await screen.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [to], timestamp: now - 0.3 });
    await screen.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [], timestamp: now });
  },
};

const keyboard: Input = {
  press: (target) => target.press('Enter'),
  stretch: (handle) => handle.press('End'),
};

const freeze = (page: Page) => page.getByRole('slider', { name: 'Ana is frozen' });
const choice = (page: Page, name: string) => page.getByRole('main').getByRole('button', { name });
const replySaying = (page: Page, text: string) => reply(page).filter({ hasText: text });

const kinds: Record<string, BeatKind> = {
  'an opening': {
    link: 'two-holders.html#0',
    async play(page, { press }) {
      await press(button(page, 'Show moment 2'));
      const atMs = await stageMs(page);
      await press(button(page, 'Step'));
      await expect.poll(() => stageMs(page)).toBeGreaterThan(atMs);
      return sentences(page).filter({ hasText: 'heartbeat' });
    },
  },
  'a question': {
    link: 'two-holders.html#1',
    async play(page, { press }) {
      await press(button(page, 'Only Bo'));
      await press(button(page, 'Faster'));
      return replySaying(page, 'Your guess');
    },
  },
  'a fault that the reader times': {
    link: 'two-holders.html#5',
    async play(page, { press, stretch }) {
      await press(button(page, 'Freeze Ana'));
      await press(button(page, 'Wake her'));
      await expect(reply(page)).toBeVisible();
      await stretch(freeze(page));
      return replySaying(page, 'Frozen 22 s: Bo’s work is lost');
    },
  },
  'a choice of remedies': {
    link: 'two-holders.html#13',
    async play(page, { press }) {
      await press(choice(page, 'Give each holder a token'));
      await press(button(page, 'Faster'));
      return replySaying(page, 'Bo’s work is safe');
    },
  },
  'an attack on a remedy': {
    link: 'two-holders.html#17',
    leavesGoals: true,
    async play(page, { stretch }) {
      await stretch(freeze(page));
      return replySaying(page, 'The same accident, only later');
    },
  },
  'an exercise': {
    link: 'two-holders.html#14',
    async play(page, { press }) {
      await press(button(page, 'Send a token'));
      return page.getByRole('status').filter({ hasText: 'It held through' });
    },
  },
  'a new case': {
    link: 'two-holders.html#15',
    async play(page, { press }) {
      await press(choice(page, 's3.put'));
      return replySaying(page, 'Line 5.');
    },
  },
  'a primer’s goal': {
    link: 'how-retries-work.html',
    async play(page, { press }) {
      await press(page.locator('[data-control=send]'));
      return page.getByText('Now take the service down');
    },
  },
};

const readers = [
  { name: 'by mouse', input: mouse, tag: '@engines', options: {} },
  { name: 'by finger', input: finger, tag: [], options: { viewport: { width: 360, height: 660 }, hasTouch: true } },
  { name: 'by keyboard, in the dark', input: keyboard, tag: [], options: { colorScheme: 'dark' } },
] as const;

for (const [at, { name, input, tag, options }] of readers.entries())
  test.describe(name, { tag }, () => {
    test.use(options);

    // In a sample, the readers share the kinds between them.
    const played = Object.entries(kinds).filter((_, index) => !isSampled || index % readers.length === at);

    for (const [kind, { link, play, leavesGoals }] of played)
      test(`${kind} shows its result, and leads on`, async ({ page }) => {
        const trouble = watchForTrouble(page);
        await page.goto(link);
        await expect(page.locator('#first')).toHaveCount(0);
        await expect(await play(page, input)).toBeInViewport();
        expect(await violations(page)).toEqual([]);
        const heading = await beatHeading(page).innerText();
        if (leavesGoals) await input.press(button(page, 'Show the rule'));
        await input.press(button(page, 'Go on'));
        await expect(beatHeading(page)).not.toHaveText(heading);
        expect(trouble).toEqual([]);
      });

    test('an ending reruns both runs, and shows the code and a recording', async ({ page }) => {
      const trouble = watchForTrouble(page);
      await page.goto('two-holders.html#9');
      await atRest(page);
      await input.stretch(freeze(page));
      await expect(page.getByText(/^frozen (for )?22\ss$/).first()).toBeInViewport();
      await input.press(button(page, 'Tested code'));
      await expect(page.getByRole('region', { name: 'The fix in kazoo' })).toBeInViewport();
      await input.press(button(page, 'On a real ZooKeeper'));
      await expect(page.getByRole('heading', { name: /^Recorded on/ })).toBeInViewport();
      expect([...trouble, ...(await violations(page))]).toEqual([]);
    });
  });
