/** Takes the screenshots of the debugger in docs/lessons/debugger.md, by following that guide. */
import { writeFileSync } from 'node:fs';
import { expect } from 'playwright/test';
import { withSite } from '../bench/site.ts';
import { smallPng } from '../small-png.ts';

await withSite(async (browser, origin) => {
  const page = await browser.newPage({
    viewport: { width: 1280, height: 800 },
    reducedMotion: 'reduce',
    serviceWorkers: 'block',
  });
  await page.goto(`${origin}/explore.html#/two-holders/corrected`);
  const steps = page.getByRole('region', { name: 'Steps' });
  await steps.getByText('12.04').click();
  await steps.getByText('12.01').scrollIntoViewIfNeeded();
  const before = (await steps.getByText('12.01').boundingBox())!;
  writeFileSync(
    'docs/lessons/steps.png',
    smallPng(await page.screenshot({ clip: { x: 24, y: before.y - 8, width: 364, height: 164 } })),
  );

  await page.getByRole('button', { name: /^Bo\b/ }).first().click();
  const kill = page.getByRole('menuitem', { name: 'Kill' });
  await kill.waitFor();
  writeFileSync(
    'docs/lessons/fault-menu.png',
    smallPng(await page.screenshot({ clip: { x: 664, y: 264, width: 540, height: 286 } })),
  );

  await kill.click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Only Ana writes.', { timeout: 60_000 });
});
