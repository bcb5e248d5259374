/** Renders the pages' own components, so that there is something to read before any script has loaded. */
import { type PageParts, partsToHtml } from '../html.ts';
import type { Placeholders } from './target.ts';

const prerenderers = import.meta.glob<(parts: Placeholders) => PageParts>('../pages/*/prerender.ts', {
  eager: true,
  import: 'prerender',
});

/** @returns more placeholders, made from those of the page's target. */
export function prerenderPage(folder: string, given: Placeholders): Placeholders {
  const render = prerenderers[`../pages/${folder}/prerender.ts`];
  if (!render) throw new Error(`web/pages/${folder} is marked as prerendered, but has no prerender.ts`);
  return partsToHtml(render(given));
}
