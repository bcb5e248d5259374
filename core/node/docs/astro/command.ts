/** What Astro is doing in this process. A Markdown plugin isn't told, and gets no hook into the build. */
import { writeErr } from '../../wire/terminal.ts';
import { isDevServer, wordsAfter } from '../dev-server.ts';
import { FenceError } from '../fence-figure.ts';

const words = wordsAfter('astro');

let isAstro = words !== undefined;

export const astroRuns = (): boolean => isAstro;

/** For a function that Astro calls before it renders. That is how we learn that a script has started Astro through its API. */
export function noticeAstroCaller(): void {
  isAstro ||= /[\\/]astro[\\/]dist[\\/]/.test(new Error().stack ?? '');
}

/**
 * Ends the process, unless it is a server or a watcher. Astro 5, 6 and early versions of 7 only log an error in a content
 * collection's Markdown, and then cache and publish the page without its content. An error in MDX does stop them.
 */
export function stopAstroBuild(error: unknown, page: string): void {
  if (page.endsWith('.mdx') || isDevServer() || words?.includes('--watch')) return;
  writeErr(`${error instanceof FenceError ? error.message : `${page}: ${(error as Error).stack}`}\n`);
  process.exit(1);
}
