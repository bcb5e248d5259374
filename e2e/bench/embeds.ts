import { join } from 'node:path';
import type { Browser } from 'playwright';
import { downloadsOf, embedKinds } from '../embed-downloads.ts';
import { root, withBrowser, withServer } from './site.ts';

/** Sizes don't vary, so there is one round. */
export function benchEmbeds(
  _rounds: number,
  report: (line: string) => void,
  against?: string,
): Promise<{ summary: string[] }> {
  return withBrowser(async (browser) => {
    const summary: string[] = [];
    for (const [kind, html] of Object.entries(embedKinds)) {
      report(`  ${kind}`);
      const other = against ? `, against ${await measure(browser, against, html)}` : '';
      summary.push(`${kind.padEnd(18)} ${await measure(browser, root, html)}${other}`);
    }
    return { summary };
  });
}

function measure(browser: Browser, checkout: string, html: string): Promise<string> {
  return withServer(checkout, async (origin) => {
    const page = await browser.newPage();
    const { files, bytes } = await downloadsOf(page, origin, join(checkout, 'dist/site'), html);
    await page.close();
    return `${(bytes / 1000).toFixed(1)} kB in ${files.length} files`;
  });
}
