import type { Browser, Locator, Page } from 'playwright';
import { atRest, beatHeading, button, mainButton, reply, stageMs } from '../../journeys/story-page.ts';
import { measured, repeated } from './rounds.ts';
import { handleOf, openPage, withSite } from './site.ts';

interface Press {
  target: (page: Page) => Locator;
  /** By default it is a click. */
  key?: string;
  /** The element whose change acknowledges it; the target by default. */
  shows?: (page: Page) => Locator;
}

const answer: Press = { target: (page) => page.locator('.words ol button').first() };
const fault: Press = { target: (page) => page.locator('button[data-control]').last() };
const remedy = (nth: number): Press => ({ target: (page) => page.locator('.options button').nth(nth) });
const nudge: Press = { target: handleOf, key: 'ArrowRight' };
const goOn: Press = { target: mainButton, shows: beatHeading };
const play: Press = { target: (page) => button(page, 'Play') };
const stepBack: Press = { target: (page) => button(page, 'Step back') };
const times = (count: number, press: Press): Press[] => Array.from({ length: count }, () => press);

/** By beat. Each press follows the last one's acknowledgement, so some arrive during a simulation. */
const timedPresses: Record<string, Record<string, Press>> = {
  'two-holders.html#1': { answer, 'go on': goOn, fault },
  'timing-not-load.html#4': { remedy: remedy(3), 'another remedy': remedy(4), 'go on': goOn },
  'retry-storm.html#5': { fault, handle: nudge },
  'how-retries-work.html#storm': { play, fault },
};

/** By beat. Without any one of its presses, a series would end elsewhere. */
const series: Record<string, Press[]> = {
  'two-holders.html#17': [remedy(1), ...times(6, nudge), ...times(3, stepBack)],
  'timing-not-load.html#19': [...times(6, nudge), stepBack],
  // The third press shows a rule.
  'circuit-breaker.html#0': times(4, goOn),
};

const slowdown = 4;
const giveUpMs = 10_000;

/** @throws if a press is lost. */
export function benchPress(rounds: number, progress: (line: string) => void) {
  return withSite(async (browser, origin) => {
    const results: Record<string, unknown> = { unit: 'ms until acknowledged' };
    for (const [beat, presses] of Object.entries(timedPresses))
      results[beat] = await repeated(() => timePresses(browser, `${origin}/${beat}`, presses), rounds, progress);
    let kept = 0;
    for (const [beat, presses] of Object.entries(series)) {
      const expected = await endOfSeries(browser, `${origin}/${beat}`, presses, 'patient');
      const found = await endOfSeries(browser, `${origin}/${beat}`, presses, 'hurried');
      if (found !== expected) throw new Error(`a press was lost in ${beat}: expected ${expected}, but found ${found}`);
      progress(`  ${beat} ends at ${found}`);
      kept += presses.length;
    }
    return { ...results, [`slowed ${slowdown} times`]: { 'presses, none lost': measured([kept]) } };
  });
}

async function timePresses(browser: Browser, url: string, presses: Record<string, Press>) {
  const page = await openPage(browser, url);
  const found: Record<string, number> = {};
  for (const [name, press] of Object.entries(presses)) {
    const watch = await (press.shows ?? press.target)(page).evaluateHandle(watchForChange, giveUpMs);
    await send(page, press);
    found[name] = await watch.evaluate(({ tookMs }) => tookMs);
    if (found[name] >= giveUpMs) throw new Error(`"${name}" was not acknowledged in ${url}`);
  }
  await page.close();
  return found;
}

/** Real time from the next input to the end of the first frame in which the element is changed or gone. */
function watchForChange(element: Element, giveUpMs: number): { tookMs: Promise<number> } {
  async function timeFrom({ timeStamp }: Event): Promise<number> {
    const before = element.outerHTML;
    do await new Promise(requestAnimationFrame);
    while (element.isConnected && element.outerHTML === before && performance.now() < timeStamp + giveUpMs);
    await new Promise((painted) => setTimeout(painted));
    return performance.now() - timeStamp;
  }
  const input = new Promise<Event>((resolve) => {
    for (const type of ['click', 'keydown']) addEventListener(type, resolve, { capture: true, once: true });
  });
  return { tookMs: input.then(timeFrom) };
}

/**
 * A patient reader waits for the result of each press. A hurried one doesn't, and has a slow processor.
 * Limitation: Chromium slows only the page's thread, and not the worker that simulates.
 */
async function endOfSeries(browser: Browser, url: string, presses: Press[], reader: 'patient' | 'hurried') {
  const page = await openPage(browser, url, 'reduce');
  const client = await page.context().newCDPSession(page);
  if (reader === 'hurried') await client.send('Emulation.setCPUThrottlingRate', { rate: slowdown });
  for (const press of presses) {
    await send(page, press);
    if (reader === 'patient') await atRest(page);
  }
  await atRest(page);
  const end = {
    beat: await beatHeading(page).textContent(),
    value: await handleOf(page).evaluateAll((handles) => handles[0]?.ariaValueNow),
    atMs: await stageMs(page),
    reply: await reply(page).locator('p:first-child').allTextContents(),
  };
  await page.close();
  return JSON.stringify(end);
}

/** Unlike Playwright's usual click, it doesn't wait for the page to settle. */
function send(page: Page, { target, key }: Press): Promise<void> {
  return key === undefined ? target(page).click({ force: true }) : target(page).press(key);
}
