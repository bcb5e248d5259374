import MiniSearch, { type SearchOptions, type SearchResult } from 'minisearch';
import type { SearchedPage, SearchEntry } from '../build/search-entry.ts';
import type { ManualSearch } from './merge-results.ts';
import { termsIn } from './terms.ts';
import { flagsIn } from './words.ts';

interface Section {
  id: number;
  heading: string;
  /** Only the top of a page has them. */
  keywords: string;
  weight: number;
  /** The titles of its page and topic. */
  within: string;
  lead: string;
  words: string;
  members: readonly string[];
  kind: SearchedPage['kind'];
  entry: SearchEntry;
}

const weights: Readonly<Record<SearchedPage['kind'], number>> = { guide: 1, reference: 0.8, project: 0.4 };
/** A whole page about the query is better than a section. */
const pageBoost = 1.5;
/** A longer query is a pasted log. */
const longest = 300;

/** `withRetry`, `fault.kill`, `zootrope run` or `--seed`, as opposed to a word that could be a symptom. */
const codeLike = /^(\S*(\p{Ll}\p{Lu}|\w\.\w|\w\/\w)\S*|(npx )?zootrope \w+|--[\w-]+|\w+\(\))$/u;

/** @returns a search for the sections that have all of a query's words. A heading that is the query comes first. */
export function createManualSearch(pages: readonly SearchedPage[]): ManualSearch {
  const sections = pages.flatMap(sectionsOf).map((section, id) => ({ ...section, id }));
  const index = new MiniSearch<Section>({
    fields: ['heading', 'keywords', 'within', 'lead', 'words'],
    tokenize: (text) => [...termsIn(text), ...flagsIn(text)],
    processTerm: (term) => term,
  });
  index.addAll(sections);
  const options: SearchOptions = {
    boost: { heading: 4, keywords: 2, within: 1.5, lead: 1.2, words: 0.6 },
    boostDocument: (id: number) => sections[id]!.weight,
    prefix: (term) => term.length > 2 && index.search(term, { tokenize: () => [term] }).length === 0,
    // Otherwise a page's title would find all its sections.
    filter: ({ match }) =>
      Object.values(match)
        .flat()
        .some((field) => field !== 'within'),
    weights: { prefix: 0.2, fuzzy: 0.2 },
  };
  const entryOf = ({ id }: Pick<SearchResult, 'id'>): SearchEntry => sections[id as number]!.entry;

  return (whole) => {
    const query = whole.slice(0, longest);
    const named = sectionsNamed(query, sections);
    const complete = index.search(query, { ...options, combineWith: 'AND' });
    const titled = complete.filter((result) => isTitled(result) && sections[result.id as number]!.kind !== 'project');
    const isCode = codeLike.test(query);
    const defining = isCode ? complete.filter((result) => sections[result.id as number]!.kind === 'reference') : [];
    return {
      entries: [...new Set([...named, ...titled, ...defining.slice(0, 2), ...complete].map(entryOf))],
      near: complete.length > 0 ? [] : index.search(query, { ...options, fuzzy: 0.2 }).map(entryOf),
      fits: named.length > 0 || titled.length > 0 || (isCode && complete.length > 0),
      isName: isCode && (query.startsWith('--') ? complete : named).length > 0,
    };
  };
}

function sectionsOf({ href, topic, keywords, kind, sections }: SearchedPage): Omit<Section, 'id'>[] {
  const title = sections[0]?.[1] ?? topic;
  return sections.map(([id, heading, lead, words, ...members]) => {
    const place = id ? title : topic === title ? 'Manual' : topic;
    const entry: SearchEntry = {
      kind: 'guide',
      title: heading,
      question: lead,
      place,
      href: id ? `${href}#${id}` : href,
      keywords: '',
      text: '',
    };
    const weight = weights[kind] * (id ? 1 : pageBoost);
    const within = `${title} ${topic}`;
    return { heading, keywords: id ? '' : keywords, within, lead, words, members, kind, weight, entry };
  });
}

/** Whether its heading or keywords have some of the query, and the titles above it have the rest. */
function isTitled({ match, queryTerms }: SearchResult): boolean {
  const fieldsOf = (term: string): string[] =>
    Object.entries(match).flatMap(([found, fields]) => (found.startsWith(term) ? fields : []));
  const fields = queryTerms.map(fieldsOf);
  const isOwn = (field: string): boolean => field === 'heading' || field === 'keywords';
  return fields.flat().some(isOwn) && fields.every((found) => found.some(isOwn) || found.includes('within'));
}

/**
 * @returns the sections whose name or keyword is the query. Then the names that it ends (`kill` of `fault.kill`), the signatures that
 * have it as an option (types before functions), and the names that it begins.
 */
function sectionsNamed(query: string, sections: readonly Section[]): Section[] {
  const name = query.replace(/^npx |`|\(\)$/g, '');
  const lower = name.toLowerCase();
  const reference = sections.filter(({ kind }) => kind === 'reference');
  const declaring = reference.filter(({ members }) => members.includes(name));
  return [
    ...reference.filter(({ heading }) => heading === name),
    ...reference.filter(({ heading }) => heading.toLowerCase() === lower),
    ...sections.filter(({ keywords }) => keywords !== '' && keywords.toLowerCase().split(/,\s*/).includes(lower)),
    ...reference.filter(({ heading }) => heading.endsWith(`.${name}`) || heading === `zootrope ${name}`),
    ...declaring.filter(({ heading }) => /^\p{Lu}/u.test(heading)),
    ...declaring,
    ...reference.filter(({ heading }) => codeLike.test(query) && heading.startsWith(name)),
  ];
}
