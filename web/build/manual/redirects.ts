/** Keeps links into earlier releases' manuals working, on any static host. */
import { type Markup, markup, trusted } from '../../html.ts';
import table from './redirects.json' with { type: 'json' };

/**
 * For each page that is gone or has lost a heading, where its anchors lead now, as `manual-NAME#ANCHOR`. The empty anchor
 * stands for a page that is gone, and for those of its anchors that have no place of their own.
 */
export const redirects: Readonly<Record<string, Readonly<Record<string, string>>>> = table;

const hrefOf = (place: string): string => `./${place.replace(/#|$/, '.html$&')}`;

/** @returns a script that forwards the page's moved anchors. It leaves nothing in the history for the back button to stop at. */
export function forwardingScript(name: string): Markup | undefined {
  const places = redirects[name];
  if (!places) return undefined;
  const hrefs = Object.entries(places).map(([anchor, place]) => [anchor, hrefOf(place)]);
  return trusted(`<script>{
    const hrefs = new Map(${JSON.stringify(hrefs)});
    const forward = () => {
      const href = hrefs.get(location.hash.slice(1)) ?? hrefs.get('');
      if (href) location.replace(href);
    };
    forward();
    addEventListener('hashchange', forward);
  }</script>`);
}

/** @returns the file at the address of a page that is gone. */
export function redirectPage(name: string): string {
  const href = hrefOf(redirects[name]!['']!);
  return markup`<!doctype html><html lang="en"><meta charset="utf-8"><title>This page has moved</title>
    ${forwardingScript(name)}
    <noscript><meta http-equiv="refresh" content="0;url=${href}"></noscript>
    <a href="${href}">This page has moved.</a></html>`.html;
}
