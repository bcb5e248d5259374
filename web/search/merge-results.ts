import type { SearchEntry } from '../build/search-entry.ts';
import type { SearchResults } from './search.ts';

interface ManualResults extends SearchResults {
  /** Whether the query is the name of something in the reference, and can't be a symptom. */
  isName: boolean;
}

export type ManualSearch = (query: string) => ManualResults;

/** How many of the manual's pages are shown if they come first, and how many results of the kind that doesn't. */
const mostLeading = 8;
const mostTrailing = 3;

/** In the manual, its own pages come first. Elsewhere, a symptom goes to its lesson, and a name or a task to the manual. */
export function mergeResults(site: SearchResults, manual: ManualResults, isInManual: boolean): SearchResults {
  const entries = inOrder(site, manual, isInManual).filter(
    (entry, at, all) => all.findIndex((other) => placeOf(other) === placeOf(entry)) === at,
  );
  return { entries, fits: site.fits || manual.fits };
}

function inOrder(site: SearchResults, manual: ManualResults, isInManual: boolean): SearchEntry[] {
  const pages = manual.entries.slice(0, mostLeading);
  const fitting = site.fits ? site.entries : [];
  if (pages.length === 0) return site.entries;
  if (manual.isName) return joined(pages, fitting, pages.length);
  if (isInManual)
    return joined(
      pages,
      fitting.filter(({ kind }) => kind !== 'guide'),
      3,
    );
  if (manual.fits && !site.fits) return pages;
  // The manual's own search says more exactly where to look than a whole topic does.
  if (manual.fits && site.entries[0]?.kind === 'guide') return joined([pages[0]!, ...fitting], pages.slice(1), 3);
  if (!manual.fits) return joined(site.entries, pages, site.entries.length);
  // If the site's search has found the same page, the section of that page takes its place.
  const entries = site.entries.map((entry) => (placeOf(entry) === placeOf(pages[0]!) ? pages[0]! : entry));
  return joined(entries, pages, 2);
}

/** @param rivalAt the place for the best of `trailing`, which may be what was meant. */
function joined(leading: readonly SearchEntry[], trailing: readonly SearchEntry[], rivalAt: number): SearchEntry[] {
  return [
    ...leading.slice(0, rivalAt),
    ...trailing.slice(0, 1),
    ...leading.slice(rivalAt),
    ...trailing.slice(1, mostTrailing),
  ];
}

/** The sections of a manual's page are one place. In other addresses, the hash chooses what is shown. */
const placeOf = ({ kind, href }: SearchEntry): string => (kind === 'guide' ? href.replace(/#.*/, '') : href);
