import { join } from 'node:path';
import type { Browser } from 'playwright';
import { downloadsOf, embedKinds } from '../../journeys/embed-downloads.ts';
import { root, withBrowser, withServer } from './site.ts';

/** Sizes don't vary, so there is one round. */
export function benchEmbeds(_rounds: number, _report: unknown, against?: string): Promise<{ summary: string[] }> {
  return withBrowser(async (browser) => {
    const ours = await sizesIn(browser, root);
    const theirs = against ? await sizesIn(browser, against) : undefined;
    const summary = Object.keys(embedKinds).map(
      (kind, at) => `${kind.padEnd(18)} ${ours[at]}${theirs ? `, against ${theirs[at]}` : ''}`,
    );
    return { summary };
  });
}

function sizesIn(browser: Browser, checkout: string): Promise<string[]> {
  return withServer(checkout, async (origin) => {
    const sizes: string[] = [];
    for (const html of Object.values(embedKinds)) {
      const page = await browser.newPage();
      const { files, bytes, isDrawn } = await downloadsOf(page, origin, join(checkout, 'dist/site'), html);
      await page.close();
      sizes.push(isDrawn ? `${(bytes / 1000).toFixed(1)} kB in ${files.length} files` : 'not supported');
    }
    return sizes;
  });
}
