/** What Astro is doing in this process. A Markdown plugin isn't told, and gets no hook into the build. */
import { writeErr } from '../../wire/terminal.ts';
import { FenceError, isDevServer, type FenceOptions } from '../fence-figure.ts';

const [, program = '', ...words] = process.argv;
const command = /(^|[\\/])astro(\.m?js)?$/.test(program)
  ? words.find((word) => ['dev', 'build', 'sync', 'check'].includes(word))
  : undefined;

let isAstro = command !== undefined;

export const astroRuns = (): boolean => isAstro;

/** For a function that Astro calls before it renders. That is how we learn that a script has started Astro through its API. */
export function noticeAstroCaller(): void {
  isAstro ||= /[\\/]astro[\\/]dist[\\/]/.test(new Error().stack ?? '');
}

export const isAstroDev = (): boolean => (command ? command === 'dev' : isDevServer());

/** Astro's command is surer than NODE_ENV, which a shell may have set for another purpose. */
export function withAstroDefaults(options?: FenceOptions): FenceOptions {
  return { ...options, strict: options?.strict ?? !isAstroDev() };
}

/**
 * Ends the process, unless it is a server or a watcher. Astro 5, 6 and early versions of 7 only log an error in a content
 * collection's Markdown, and then cache and publish the page without its content. An error in MDX does stop them.
 */
export function stopAstroBuild(error: unknown, page: string): void {
  if (page.endsWith('.mdx') || isAstroDev() || words.includes('--watch')) return;
  writeErr(`${error instanceof FenceError ? error.message : `${page}: ${(error as Error).stack}`}\n`);
  process.exit(1);
}
