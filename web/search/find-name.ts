import type { SearchedPage, SearchedSection } from '../build/search-entry.ts';
import { manualTermsIn } from './manual-terms.ts';

export interface ManualPlace {
  page: SearchedPage;
  section: SearchedSection;
}

/** `withRetry`, `fault.kill`, `zootrope run`, `ZK_CONNECT` or `--seed`, as opposed to a word that could be a symptom. */
export const isCodeLike = (query: string): boolean =>
  /^(\S*(\p{Ll}\p{Lu}|\w[./_]\w)\S*|(npx )?zootrope \w+|--[\w-]+|\w+\(\)|<[\w-]+>|`.+`)$/u.test(query);

const phraseOf = (text: string): string => manualTermsIn(text).join(' ');

/**
 * @returns a search for the headings that a query names. First come those that are the query. Then the pages that have it as their title
 * or as a keyword, the names that it ends (`kill` of `fault.kill`), the sections that declare it (types first), and the names that it begins.
 */
export function createNameSearch(pages: readonly SearchedPage[]): (query: string) => ManualPlace[] {
  const places = pages.flatMap((page) => page.sections.map((section) => ({ page, section })));
  const reference = places.filter(({ page }) => page.kind === 'reference');
  const referenceFirst = [...new Set([...reference, ...places])];
  const tops = pages
    .filter(({ sections }) => !isCodeLike(sections[0]![1]))
    .map((page) => {
      const section = page.sections[0]!;
      return { page, section, phrases: [section[1], ...page.keywords.split(',')].map(phraseOf) };
    });
  const headed = (isMatch: (heading: string) => boolean, among = reference): ManualPlace[] =>
    among.filter(({ section: [, heading] }) => isMatch(heading));

  return (query) => {
    const name = query.replace(/^npx |[`<>]|\(\)$|(?<=^--[\w-]+)[= ]\S+$/g, '');
    const lower = name.toLowerCase();
    const declaring = referenceFirst.filter(({ section: [, , , , members] }) =>
      members?.some((member) => member.toLowerCase() === lower),
    );
    const members = [
      ...headed((heading) => heading.endsWith(`.${name}`)),
      ...headed((heading) => /^\p{Lu}\p{Ll}+\p{Lu}\w*$/u.test(heading), declaring),
      ...declaring,
    ];
    const phrase = phraseOf(name);
    const titled = tops.filter(({ phrases }) => phrase !== '' && phrases.includes(phrase));
    return [
      ...headed((heading) => heading === `zootrope ${name}`),
      ...reference.filter(({ section: [, heading, , , , names] }) => heading === name || names?.includes(name)),
      ...headed((heading) => isCodeLike(heading) && heading.toLowerCase() === lower),
      ...(isCodeLike(query) ? [...members, ...titled] : [...titled, ...members]),
      ...headed(
        (heading) =>
          isCodeLike(query) &&
          heading
            .split('.')
            .concat(heading)
            .some((part) => part.startsWith(name)),
      ),
      // A reader types the name of a variable, as in `zk.create`, where the heading has that of its type.
      ...headed((heading) => /^\w+\.\w+$/.test(name) && heading.endsWith(name.replace(/^\w+/, ''))),
    ];
  };
}
