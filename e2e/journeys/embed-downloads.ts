import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright';

const figure = (attributes: string, text = ''): string => `<zootrope-figure ${attributes}>${text}</zootrope-figure>`;
const sentences = 'ana and bo take /lock, work 4.5 s, write the report\n2 s: pause ana for 20 s\nexpect a late write';

export const embedKinds = {
  lesson: figure('lesson="two-holders"'),
  timeline: figure('lesson="two-holders" view="timeline"'),
  machine: figure('machine="session"'),
  ending: figure('lesson="two-holders" view="ending"'),
  'changed run': figure('lesson="two-holders" seed="3"'),
  stage: figure('lesson="two-holders" view="stage"'),
  messages: figure('lesson="two-holders" view="messages"'),
  statechart: figure('lesson="two-holders" machine="session"'),
  text: figure('', sentences),
  'text as messages': figure('view="messages"', sentences),
  primer: figure('lesson="how-retries-work"'),
};

/**
 * Puts an element on an empty page, and waits until it is drawn or shows an error.
 * @param origin serves the folder `site`.
 * @returns the scripts that it requested, and their total size when gzipped.
 */
export async function downloadsOf(
  page: Page,
  origin: string,
  site: string,
  html: string,
): Promise<{ files: string[]; bytes: number; isDrawn: boolean }> {
  const files = new Set<string>();
  page.on('request', (request) => request.url().includes('/embed/') && files.add(basename(request.url())));
  const body = `<!doctype html><script type="module" src="/embed/zootrope-figure.js"></script>${html}`;
  await page.route('**/elsewhere.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(new URL('/elsewhere.html', origin).href);
  await page.locator('zootrope-figure').locator('figure, [role=figure], .wrong').first().waitFor();
  const isDrawn = (await page.locator('zootrope-figure .wrong').count()) === 0;
  const sizes = [...files].map((file) => gzipSync(readFileSync(join(site, 'embed', file))).length);
  return { files: [...files], bytes: sizes.reduce((sum, size) => sum + size, 0), isDrawn };
}
