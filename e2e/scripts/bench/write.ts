import type { Page } from 'playwright';
import { interleaved, measured } from './rounds.ts';
import { withSite } from './site.ts';

/** Each ends in the number that is changed. */
const texts = {
  lock: 'ana and bo take /lock, work 4.5 s, write the report\nexpect a late write\n2 s: pause ana for 20 s',
  breaker:
    'web calls payments 10 times a second, gives up after 1 s\nthe breaker opens after 5 failures for 30 s\n20 s: kill payments for 5 s',
  storm:
    'web calls api 4 times a second, gives up after 2 s, tries 3 times\napi serves 2 calls at a time, takes 400 ms, queues the rest\n5 s: pause api for 15 s',
};
const changes = [1, 2, 3, 4, 5];

/** Elapsed time on write.html from an input event until the changed figure is painted. Needs an idle machine. */
export async function benchWrite(rounds: number, progress: (line: string) => void) {
  const results: Record<string, unknown> = { unit: 'ms' };
  await withSite(async (browser, origin) => {
    for (const [name, text] of Object.entries(texts)) {
      const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, serviceWorkers: 'block' });
      await page.goto(`${origin}/write.html#${new URLSearchParams({ text }).toString()}`);
      results[name] = await interleaved({ keystroke: () => type(page), drag: () => drag(page) }, rounds, progress);
      await page.close();
    }
  });
  return results;
}

const lastNumber = (page: Page) => page.locator('.control.number').last();

async function type(page: Page): Promise<number> {
  const times: number[] = [];
  for (const digit of changes) {
    await lastNumber(page).click();
    times.push(await untilPaintedMs(page, 'keydown', () => page.keyboard.press(String(digit))));
  }
  return measured(times).median;
}

async function drag(page: Page): Promise<number> {
  const { x, y } = (await lastNumber(page).boundingBox())!;
  const moveTo = (step: number) => page.mouse.move(x + 5 + 11 * step, y + 20);
  const times: number[] = [];
  await moveTo(0);
  await page.mouse.down();
  for (const step of changes) times.push(await untilPaintedMs(page, 'pointermove', () => moveTo(step)));
  await page.mouse.up();
  return measured(times).median;
}

async function untilPaintedMs(page: Page, eventType: string, act: () => Promise<void>): Promise<number> {
  const meter = await page.evaluateHandle((name) => {
    let startMs = 0;
    addEventListener(name, ({ timeStamp }) => (startMs = timeStamp), { once: true, capture: true });
    const tookMs = new Promise<number>((resolve, reject) => {
      setTimeout(() => reject(new Error('the figure did not change')), 30_000);
      new MutationObserver((_, observer) => {
        if (startMs === 0) return;
        observer.disconnect();
        requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - startMs)));
      }).observe(document.querySelector('.drawing svg')!, { subtree: true, childList: true, attributes: true });
    });
    return { tookMs };
  }, eventType);
  await act();
  return meter.evaluate(({ tookMs }) => tookMs);
}
