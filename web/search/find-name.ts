import type { SearchedPage, SearchedSection } from '../build/search-entry.ts';

export interface Place {
  page: SearchedPage;
  section: SearchedSection;
}

/** `withRetry`, `fault.kill`, `zootrope run`, `ZK_CONNECT` or `--seed`, as opposed to a word that could be a symptom. */
export const isCodeLike = (query: string): boolean =>
  /^(\S*(\p{Ll}\p{Lu}|\w[./_]\w)\S*|(npx )?zootrope \w+|--[\w-]+|\w+\(\)|<[\w-]+>|`.+`)$/u.test(query);

/**
 * @returns a search for the headings that a query names. First come those that are the query, and the pages that have it as a keyword.
 * Then the names that it ends (`kill` of `fault.kill`), the sections that declare it (types before functions), and the names that it begins.
 */
export function createNameSearch(pages: readonly SearchedPage[]): (query: string) => Place[] {
  const places = pages.flatMap((page) => page.sections.map((section) => ({ page, section })));
  const reference = places.filter(({ page }) => page.kind === 'reference');
  const tops = places.filter(({ section: [id] }) => id === '');
  const headed = (isMatch: (heading: string) => boolean, among = reference): Place[] =>
    among.filter(({ section: [, heading] }) => isMatch(heading));

  return (query) => {
    const name = query.replace(/^npx |[`<>]|\(\)$|(?<=^--[\w-]+)[= ]\S+$/g, '');
    const lower = name.toLowerCase();
    const declaring = reference.filter(({ section: [, , , , members] }) =>
      members?.some((member) => member.toLowerCase() === lower),
    );
    return [
      ...headed((heading) => heading === `zootrope ${name}`),
      ...reference.filter(({ section: [, heading, , , , names] }) => heading === name || names?.includes(name)),
      ...headed((heading) => heading.toLowerCase() === lower, tops),
      ...tops.filter(({ page }) => page.keywords !== '' && page.keywords.toLowerCase().split(/,\s*/).includes(lower)),
      ...headed((heading) => isCodeLike(heading) && heading.toLowerCase() === lower),
      ...headed((heading) => heading.endsWith(`.${name}`)),
      ...headed((heading) => /^\p{Lu}\w*$/u.test(heading), declaring),
      ...declaring,
      ...headed((heading) => isCodeLike(query) && heading.startsWith(name)),
    ];
  };
}
