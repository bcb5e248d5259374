import MiniSearch from 'minisearch';
import type { SearchedPage, SearchedSection, SearchEntry } from '../build/search-entry.ts';
import { createNameSearch, isCodeLike, type ManualPlace } from './find-name.ts';
import { manualTermsIn } from './manual-terms.ts';
import type { ManualSearch } from './merge-results.ts';
import { synonymsOf } from './synonyms.ts';

const kindWeights: Readonly<Record<SearchedPage['kind'], number>> = {
  guide: 1,
  reference: 0.75,
  project: 0.85,
};
/** How many times a word counts, by where it is. In a section's text, it counts once. */
const counts = { title: 10, keywords: 4, heading: 2, intro: 3, otherWords: 4, topic: 1 };
/** `k` is high, so that a word's count in a title isn't saturated. */
const bm25 = { k: 5, b: 0.7, d: 0 };
/** A question's rarest word is often incidental, so rarity counts for less than in BM25. */
const rarityDamping = 0.3;
/** What a synonym and a guess earn, of the score of the word itself. */
const synonymShare = 0.8;
const guessShare = 0.5;
/** What a page gains if one section has all of the query. */
const sectionBoost = 0.8;
/** A page is about a query if its best section has this share of it. */
const fittingShare = 0.6;
/** Only the best pages are ranked again by their sections. */
const mostCandidates = 30;
/** A longer query is a pasted log. */
const longest = 300;

/** A word of the query. */
interface Word {
  /** The stems that stand for it, and the share of its score that each earns. */
  stems: Map<string, number>;
  /** Its score in each page that has it, by the page's index. */
  scores: Map<number, number>;
  rarity: number;
}

interface Match extends ManualPlace {
  score: number;
  /** How much of the query its section has, from 0 to 1. */
  share: number;
}

/**
 * Ranks whole pages by BM25, with any of the query's words or their synonyms. A heading that the query names comes before them.
 *
 * @returns a search that gives each page once, at its best section.
 */
export function createManualSearch(pages: readonly SearchedPage[]): ManualSearch {
  const findName = createNameSearch(pages);
  const lookUp = createLookUp(pages);
  return (whole) => {
    const query = whole.slice(0, longest);
    const terms = manualTermsIn(query);
    const named = findName(query);
    const ranked = rank(pages, [...new Set(terms)].map(lookUp));
    const places = [...named, ...ranked].filter(
      ({ page }, at, all) => all.findIndex((other) => other.page === page) === at,
    );
    return {
      entries: places.map(entryOf),
      fits: named.length > 0 || (ranked[0]?.share ?? 0) >= fittingShare,
      isName: named.length > 0 && isCodeLike(query),
    };
  };
}

/** @returns a function that finds a stem in the pages. One that no page has is taken for an unfinished word, or a typo. */
function createLookUp(pages: readonly SearchedPage[]): (term: string) => Word {
  const index = new MiniSearch({
    fields: ['stems'],
    tokenize: (stems) => stems.split(' '),
    processTerm: (stem) => stem,
    searchOptions: { bm25 },
  });
  index.addAll(pages.map((page, id) => ({ id, stems: weightedStems(page).join(' ') })));

  return (term) => {
    const count = index.search(term).length;
    const rarity = rarityOf(count, pages.length);
    const stems = new Map([...synonymsOf(term).map((stem) => [stem, synonymShare] as const), [term, 1]]);
    if (count === 0 && stems.size === 1 && term.length > 2)
      for (const { terms } of index.search(term, { prefix: true, fuzzy: term.length > 4 && 1 }))
        for (const stem of terms) stems.set(stem, guessShare);
    const scores = new Map<number, number>();
    for (const [stem, share] of stems) {
      const results = index.search(stem);
      // A rare synonym of a common word says no more than the word does.
      const weight = share * Math.min(1, rarity / rarityOf(results.length, pages.length));
      for (const { id, score } of results as { id: number; score: number }[])
        scores.set(id, Math.max(scores.get(id) ?? 0, (weight * score) / rarity ** rarityDamping));
    }
    return { stems, scores, rarity: count > 0 ? rarity : rarityOf(scores.size, pages.length) };
  };
}

/** BM25's inverse document frequency. */
const rarityOf = (count: number, total: number): number => Math.log(1 + (total - count + 0.5) / (count + 0.5));

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

/** One field with repeated words, because MiniSearch would count a word's rarity in each field separately. */
function weightedStems({ topic, keywords, otherWords, sections }: SearchedPage): string[] {
  const repeated = (stems: readonly string[], count: number): string[] =>
    [...new Set(stems)].flatMap((stem) => Array<string>(count).fill(stem));
  return [
    ...repeated(manualTermsIn(topic), counts.topic),
    ...repeated(manualTermsIn(keywords), counts.keywords),
    ...repeated(otherWords.split(' '), counts.otherWords),
    ...sections.flatMap(([id, heading, lead, stems]) => [
      ...repeated(manualTermsIn(heading), id ? counts.heading : counts.title),
      ...repeated([...manualTermsIn(lead), ...stems.split(' ')], id ? 1 : counts.intro),
    ]),
  ];
}

function rank(pages: readonly SearchedPage[], words: readonly Word[]): Match[] {
  const byScore = (a: { score: number }, b: { score: number }): number => b.score - a.score;
  return pages
    .map((page, id) => ({ page, score: kindWeights[page.kind] * sum(words.map(({ scores }) => scores.get(id) ?? 0)) }))
    .filter(({ score }) => score > 0)
    .sort(byScore)
    .slice(0, mostCandidates)
    .map(({ page, score }) => {
      const shares = page.sections.map((section) => shareIn({ page, section }, words));
      const share = Math.max(...shares);
      const section = narrowest(
        page.sections.filter((_, at) => shares[at] === share),
        words,
      );
      return { page, section, share, score: score * (1 + sectionBoost * share) };
    })
    .sort(byScore);
}

/** Where a title lists several subjects, the shortest heading that has a word of the query fits best. */
function narrowest(sections: readonly SearchedSection[], words: readonly Word[]): SearchedSection {
  const headed = sections.filter(([, heading]) => words.some((word) => bestIn(manualTermsIn(heading), word) > 0));
  return headed.toSorted(([, a], [, b]) => a.length - b.length)[0] ?? sections[0]!;
}

/** What a word is worth in the parts of a section, and in what its page is called. */
const worth = { heading: 1, lead: 0.8, text: 0.6, page: 0.7 };

/** @returns how much of the query a section has, from 0 to 1. */
function shareIn({ page, section: [id, heading, lead, stems] }: ManualPlace, words: readonly Word[]): number {
  const parts: [string[], number][] = [
    [manualTermsIn(id ? heading : `${heading} ${page.keywords}`), worth.heading],
    [manualTermsIn(lead), worth.lead],
    [stems.split(' '), worth.text],
    [[...manualTermsIn(`${titleOf(page)} ${page.topic}`), ...page.otherWords.split(' ')], worth.page],
  ];
  const found = words.map(
    (word) => word.rarity * Math.max(...parts.map(([part, value]) => value * bestIn(part, word))),
  );
  return sum(found) / sum(words.map(({ rarity }) => rarity));
}

const bestIn = (stems: readonly string[], word: Word): number =>
  Math.max(0, ...stems.map((stem) => word.stems.get(stem) ?? 0));

const titleOf = ({ sections }: SearchedPage): string => sections[0]![1];

function entryOf({ page, section: [id, heading, lead] }: ManualPlace): SearchEntry {
  const topic = page.topic === heading ? 'Manual' : page.topic;
  return {
    kind: 'guide',
    title: heading,
    question: lead,
    place: id ? titleOf(page) : topic,
    href: id ? `${page.href}#${id}` : page.href,
    keywords: '',
    text: '',
  };
}
