/** Plays every lesson with “Show me”, and measures each beat on a laptop and on a phone. `-g ID` picks one. */
import { expect, test, type Page } from 'playwright/test';
import { lessons } from '../lessons/index.ts';
import { defectsOn, readScreen } from './labels.ts';
import { useOurFonts, watchForTrouble } from './page.ts';
import { atRest, beatLinks, button, openBeat, playBeat } from './story-page.ts';

const [laptop, phone] = [
  { width: 1280, height: 800 },
  { width: 360, height: 660 },
];
const mostWords = 70;
const mostBeats = (lesson: string) => (lesson === 'build-a-lock' ? 12 : 9);

test.use({ viewport: laptop, reducedMotion: 'reduce' });

for (const { id } of lessons)
  test(`${id} is short, in the reader’s hands, and legible in every beat`, async ({ page }) => {
    const trouble = watchForTrouble(page);
    /** Each defect, and where it first shows. */
    const defects = new Map<string, string>();

    /** Resizing is slow, so a stop on the way is measured only at the size that the window has. */
    async function measure(stop: number | string, isOnTheWay = false): Promise<void> {
      const [current, other] = page.viewportSize()!.width === laptop.width ? [laptop, phone] : [phone, laptop];
      for (const size of isOnTheWay ? [current] : [current, other]) {
        if (size !== current) await page.setViewportSize(size);
        for (const defect of defectsOn(await readScreen(page)).map((found) => `${size.width} px: ${found}`))
          if (!defects.has(defect)) defects.set(defect, `${new URL(page.url()).hash || '#0'} stop ${stop}, ${defect}`);
      }
    }

    await openBeat(page, `${id}.html`);
    await useOurFonts(page);
    const { words } = await readScreen(page);
    expect.soft(words.length, words.join(' ')).toBeLessThanOrEqual(mostWords);
    const beats = await beatLinks(page).count();
    expect.soft(beats).toBeLessThanOrEqual(mostBeats(id));
    for (let at = 0; at < beats; at++) {
      if (at > 0) await button(page, 'Go on').dispatchEvent('click');
      if (at === 1) await answer(page, measure);
      await playBeat(page, measure);
      await expect(page.getByRole('alert')).toHaveCount(0);
    }
    expect([...defects.values(), ...trouble]).toEqual([]);
  });

/** The link to Explore names the run on the stage. */
async function runOn(page: Page): Promise<string> {
  await atRest(page);
  return (await page.locator('header .explore').getAttribute('href'))!.replace(/&at=\d+/, '');
}

async function answer(page: Page, measure: (stop: string) => Promise<void>): Promise<void> {
  const healthy = await runOn(page);
  await measure('asked');
  await page.keyboard.press('1');
  expect(await runOn(page), 'the reader changes the run on the second screen').not.toBe(healthy);
}

test('the measure finds overlapping and clipped labels, and a page that scrolls', async ({ page }) => {
  await page.setContent(`<!doctype html><svg width="99" height="900">
    <text y="20">one</text><text y="24">two</text><text y="40">apart</text><text x="90" y="60">three</text></svg>`);
  expect(defectsOn(await readScreen(page))).toEqual(['the page scrolls', '“two” is on “one”', '“three” is clipped']);
});
