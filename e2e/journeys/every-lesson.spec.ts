/**
 * Plays every lesson and primer, and looks for text that is cut, covered or crossed, in each figure, option and recording at
 * rest. No listing may be clipped or empty, in a figure or in the prose.
 * Each figure also has to fit the screen, axe has to find nothing, and the keyboard has to reach the end.
 * `-g ID` picks one story. With `SCREENSHOTS=1`, each screen that has a new defect is saved with the test's results.
 */
import { expect, test, type Page } from 'playwright/test';
import { lessons } from '../../lessons/index.ts';
import { primers } from '../../lessons/primers.ts';
import { sampleOf } from '../suite/sampled.ts';
import { codeDefects } from './code-defects.ts';
import { card, goToTheEnd, inEachUnit, openWhole, optionsIn, playFigure, untilAtRest } from './column-page.ts';
import { illegibleText } from './labels.ts';
import { useOurFonts, watchForTrouble } from './page.ts';
import { storiesOn } from './stories-on-screens.ts';
import { violations } from './violations.ts';

const laptop = { width: 1280, height: 800 };
const screens = { 'small phone': { width: 360, height: 740 }, phone: { width: 390, height: 760 }, laptop };

test.use({ reducedMotion: 'reduce' });

for (const { id, name, viewport } of storiesOn(screens))
  test(`on a ${name}, every figure of ${id} fits, is legible, and is accessible`, async ({ page }) => {
    test.slow();
    const trouble = watchForTrouble(page);
    await page.setViewportSize(viewport);
    await openWhole(page, id);
    await useOurFonts(page);
    expect.soft(await defectsInColumn(page, id)).toEqual([]);
    // The labels are measured in the light theme, so axe takes the dark one on one of the screens.
    if (viewport === laptop) await page.emulateMedia({ colorScheme: 'dark' });
    expect(await violations(page)).toEqual([]);
    expect(trouble).toEqual([]);
  });

for (const { id } of sampleOf([...primers, ...lessons], 1))
  test(`${id} is finished by keyboard`, async ({ page }) => {
    const trouble = watchForTrouble(page);
    await page.setViewportSize(screens['small phone']);
    await page.goto(`${id}.html`);
    await goToTheEnd(page);
    await page.goto('index.html');
    await expect(card(page, id)).toHaveClass(/finished/);
    expect(trouble).toEqual([]);
  });

/** @returns each defect, and where it first shows. */
async function defectsInColumn(page: Page, lesson: string): Promise<string[]> {
  const defects = new Map<string, string>();
  async function note(found: string[], id: string, stop: string): Promise<void> {
    const fresh = found.filter((defect) => !defects.has(`${id} ${defect}`));
    for (const defect of fresh) defects.set(`${id} ${defect}`, `${lesson}#${id} ${stop}: ${defect}`);
    if (fresh.length > 0 && process.env['SCREENSHOTS'])
      await page.screenshot({ path: test.info().outputPath(`${id}-${stop.replace(' ', '-')}.png`) });
  }

  if (await page.locator('#app .incident').count())
    await note(await illegibleText(page, '#app .incident'), 'top', 'at rest');
  await inEachUnit(page, async (figure, id) => {
    // The new case, the exercise and the ending may be longer than the screen.
    const hasToFit = (await figure.locator('> .figure').count()) > 0;
    async function measure(stop: string): Promise<void> {
      const found = [...(await illegibleText(page, `#app #${id}`)), ...(await codeDefects(figure))];
      const excess = Math.floor((await figure.boundingBox())!.height - page.viewportSize()!.height);
      await note(hasToFit && excess > 0 ? [`it is ${excess} px too tall`, ...found] : found, id, stop);
    }
    await untilAtRest(figure);
    await measure('as read');
    await playFigure(figure, (stop) => measure(`stop ${stop}`));
    for (const [at, option] of (await optionsIn(figure).all()).entries()) {
      if ((await option.getAttribute('aria-pressed')) === 'true') continue;
      await option.dispatchEvent('click');
      await untilAtRest(figure);
      await measure(`option ${at + 1}`);
    }
    const recordings = figure.getByRole('button', { name: 'On a real ZooKeeper' });
    if ((await recordings.count()) === 0) return;
    await recordings.dispatchEvent('click');
    await expect(figure.getByText(/^Recorded on /).first()).toBeVisible();
    await untilAtRest(figure);
    await measure('recordings');
  });
  for (const block of await page.locator('#app :is(.program, .tested-code, pre):not(figure *, .tested-code *)').all())
    await note(await codeDefects(block), 'prose', 'at rest');
  return [...defects.values()];
}

test('the measure finds each kind of defect, and passes a label whose backdrop hides a line', async ({ page }) => {
  await page.setContent(`<!doctype html><svg width="99" height="900">
    <text y="20">one</text><text y="24">two</text><text y="40">Paying…</text><text x="90" y="60">three</text>
    <text y="80">The ba…</text>
    <path d="M9 85v40" stroke="black"/><text y="100">struck</text>
    <rect y="105" width="99" height="20" fill="white"/><text y="120">backed</text>
    <text y="140">hidden</text><rect y="125" width="99" height="20" fill="white"/>
    <text y="200">pressed</text></svg>
    <button style="position: absolute; left: 0; top: 190px; width: 30px; height: 30px"></button>`);
  expect(await illegibleText(page)).toEqual([
    'the page scrolls',
    '“two” is on “one”',
    '“three” is clipped',
    '“The ba…” is shortened (page)',
    '“struck” is crossed (page)',
    '“hidden” is covered (page)',
    '“pressed” is covered (page)',
  ]);
});

test('the measure finds a listing that is empty, and code that is clipped, scrolled away or small', async ({
  page,
}) => {
  const line = (text: string) => `<div class="code-text"><code style="font: inherit">${text}</code></div>`;
  await page.setContent(`<!doctype html><div class="lines">${line('whole()')}</div>
    <div tabindex="0" style="height: 20px; overflow: auto">${line('first()')}${line('below()')}</div>
    <div style="width: 30px; overflow: hidden">${line('farTooWide()')}</div>
    <div style="font-size: 12px">${line('small()')}</div>
    <div class="code-panel">${line('')}</div>`);
  expect(await codeDefects(page.locator('body'))).toEqual([
    'a listing is empty',
    '“below()” is clipped',
    '“farTooWide()” is clipped',
    '“small()” is 12 px',
  ]);
});

test('a label that goes while it is measured is not covered by what takes its place', async ({ page }) => {
  await page.setContent('<!doctype html><div id="old">old</div><div style="height: 40px; background: grey"></div>');
  // The page changes right after its labels have been read.
  await page.locator('#old').evaluate((old) => {
    old.checkVisibility = () => {
      queueMicrotask(() => old.remove());
      return true;
    };
  });
  expect(await illegibleText(page)).toEqual([]);
});

test('axe judges the colours at which a transition ends', async ({ page }) => {
  await page.setContent('<!doctype html><p style="color: #eee">Dawn</p>');
  await page.locator('p').evaluate((text) => {
    text.getAnimations();
    text.style.cssText = 'color: black; transition: color 3s step-end';
  });
  expect((await violations(page)).join()).not.toContain('color-contrast');
});
