import type { AttributeReader } from '../../lessons/kit/element/attributes.ts';

/** The least height of an element that shows a primer, in pixels. Its picture has the same, so that nothing moves. */
export const primerHeight = 780;

/**
 * The target of “Open the lesson”: the `href` attribute, the lesson next to a script from another origin, or the site
 * that a self-hosted script was built for.
 * @param from the script's URL. @param page the URL of the embedding page.
 * @returns null if there is no target, or if it is unsafe, such as a `javascript:` URL.
 */
export function lessonLink(
  read: AttributeReader,
  lesson: string,
  from: string,
  page: string,
  site?: string,
): string | null {
  const href = read('href');
  const [path, base] = href === null ? [`../${lesson}.html`, from] : [href, page];
  const published = href === null && site !== undefined ? `${site}${lesson}.html` : null;
  if (!URL.canParse(path, base)) return published;
  const url = new URL(path, base);
  if (!/^(https?|file):$/.test(url.protocol)) return published;
  const isElsewhere = url.protocol !== 'file:' && url.origin !== new URL(page).origin;
  return href !== null || isElsewhere ? url.href : published;
}

/**
 * Rewrites the site's design tokens for a shadow root. The embedding page can override `--NAME` with `--zootrope-NAME`.
 * The colour scheme and fonts are inherited from that page.
 */
export function shadowTokens(css: string): string {
  const [, rules = ''] = /:root\s*\{([^}]*)\}/.exec(css) ?? [];
  const tokens = [...rules.matchAll(/--([\w-]+):\s*([^;]+)/g)]
    .filter(([, name]) => !['serif', 'sans', 'mono'].includes(name ?? ''))
    .map(([, name = '', value = '']) => `--${name}:var(--zootrope-${name},${value})`);
  return `:host{${tokens.join(';')}}`;
}
