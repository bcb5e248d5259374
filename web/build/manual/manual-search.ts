import type { MarkedToken, Token, Tokens } from 'marked';
import { manualTermsIn } from '../../search/manual-terms.ts';
import type { SearchedPage, SearchedSection, SearchEntry } from '../search-entry.ts';
import { askedAs } from './asked-as.ts';
import { linkTarget, type ManualPage, manualPages, partsOf } from './contents.ts';
import { allTokens, headingIds, plainText, tokensOf } from './tokens.ts';

/** Phrases that name a page. They also rank it among the lessons. */
const keywords: Readonly<Record<string, string>> = {
  manual: 'README, source code, licence, license',
  'manual-changelog': 'what is new, what changed, release notes',
  'manual-start-install': 'install, installation, npm, npx, getting started',
  'manual-embed-fences': 'embed, docs, documentation, blog, slides, wiki',
  'manual-embed-lessons': 'embed a lesson, beat, knobs',
  'manual-lessons-host': 'port or address already in use, EADDRINUSE',
  'manual-commands': 'CLI, terminal',
  'manual-embed-element': 'zootrope-figure, iframe, web component',
  'manual-scripting': 'exit code, return code',
  'manual-designs-start': `design API, sequence diagram from JavaScript or TypeScript, model checking, invariant, counterexample, TLA+,
    race condition, concurrency, test a distributed algorithm or protocol,
    draw a delayed message overtaking another`,
  'manual-designs-search': 'is my fix good, is my fix correct, check or verify or prove a fix, does my patch work',
  'manual-contributing': 'write my own lesson, new lesson',
  'manual-test-playwright':
    'test my lock code, integration test, fake ZooKeeper, mock ZooKeeper, fault injection, chaos, CI',
  'manual-test-faults': 'freeze my service in a test',
  'manual-test-http': `test my retry code, test my circuit breaker, unit test, mock server, fake timers, fault injection, axios, fetch, undici, HTTP client, SDK,
    request hangs, response body stalls, stream cut, socket hang up, connection reset or refused, Retry-After header`,
};

/** @returns an entry for each guide, to rank among the lessons. @param root the repository. */
export function guideEntries(root: string): SearchEntry[] {
  return partsOf(manualPages(root)).flatMap(({ items }) =>
    items
      // The others are found by the manual's own search.
      .filter(({ page }, at) => page.name in keywords || (at === 0 && !isReference(page)))
      .map(({ page: { name, title, href, lead, markdown } }) => ({
        kind: 'guide',
        title,
        place: 'Manual',
        href,
        keywords: keywords[name] ?? '',
        area: name === 'manual-test-http' ? 'http' : undefined,
        subjects: [...headingIds(markdown).keys()].slice(1).map(plainText).join('\n'),
        text: [lead, ...repeatedWords(markdown)].join(' '),
      })),
  );
}

const isReference = ({ file }: ManualPage): boolean => /^docs\/(api\/|commands|faults|embed\/element)/.test(file);

/** What a page is about, it says more than once. */
function repeatedWords(markdown: string): string[] {
  const words = (markdown.toLowerCase().match(/\p{L}{3,}/gu) ?? []).toSorted();
  return [...new Set(words.filter((word, at) => word === words[at + 1]))];
}

/** @returns the manual's pages, for its search. @param root the repository. */
export function searchedPages(root: string): SearchedPage[] {
  const pages = manualPages(root);
  const parts = partsOf(pages);
  const linkTexts = linkTextsOf(pages);
  return parts.flatMap((part) =>
    part.items
      .filter(({ page }) => page.name !== 'manual-contents')
      .map(({ page }) => ({
        href: page.href,
        topic: part.title ?? page.title,
        keywords: keywords[page.name] ?? '',
        otherWords: stemsOf([...(linkTexts.get(page.file) ?? []), askedAs[page.file] ?? ''], page.title),
        kind: isReference(page) ? 'reference' : part === parts.at(-1) ? 'project' : 'guide',
        sections: sectionsOf(page),
      })),
  );
}

/** @returns for each file, the texts of the links to it. A list item that begins with a link describes that page. */
function linkTextsOf(pages: readonly ManualPage[]): Map<string, string[]> {
  const texts = new Map<string, string[]>();
  for (const { file, markdown } of pages.filter((page) => !isChangelog(page)))
    for (const token of allTokens(tokensOf(markdown))) {
      const isDescription = token.type === 'list_item' && token.text.startsWith('[');
      if (token.type !== 'link' && !isDescription) continue;
      const link = allTokens([token]).find((inner) => inner.type === 'link');
      if (!link) continue;
      const { path } = linkTarget(file, link.href);
      texts.set(path, [...(texts.get(path) ?? []), plainText(token)]);
    }
  return texts;
}

/** @returns the stems of `texts` that `known` doesn't have, each once. */
function stemsOf(texts: readonly string[], known: string): string {
  const stems = new Set(texts.flatMap(manualTermsIn));
  for (const stem of manualTermsIn(known)) stems.delete(stem);
  return [...stems].sort().join(' ');
}

const isChangelog = ({ name }: ManualPage): boolean => name === 'manual-changelog';

function sectionsOf(page: ManualPage): SearchedSection[] {
  const ids = headingIds(page.markdown);
  const blocks = tokensOf(page.markdown) as MarkedToken[];
  const starts = blocks.flatMap((block, at) => (block.type === 'heading' ? { heading: block, at } : []));
  const sections = starts.map(({ heading, at }, index): SearchedSection => {
    const body = allTokens(blocks.slice(at + 1, starts[index + 1]?.at));
    const paragraph = body.find(({ type }) => type === 'paragraph');
    const lead = paragraph ? beginningOf(plainText(paragraph)) : '';
    const [id, name] = index === 0 ? ['', page.title] : [ids.get(heading)!, plainText(heading)];
    const section = [id, name, lead, stemsOf(body.flatMap(searchedText), lead)] as const;
    const members = [...new Set(body.flatMap(declaredMembers))];
    const names = isReference(page) ? namesOf(heading, page).filter((other) => other !== name) : [];
    if (names.length > 0) return [...section, members, names];
    return members.length > 0 ? [...section, members] : [...section];
  });
  // The changelog's items mention everything and explain nothing, and a section called Next only links to other pages.
  return isChangelog(page) ? sections.slice(0, 1) : sections.filter(([id]) => id !== 'next');
}

/** A heading may list several names. The headings of faults are prose, such as “Kill or terminate”. */
function namesOf(heading: Tokens.Heading, { name }: ManualPage): string[] {
  if (name === 'manual-faults') return heading.text.toLowerCase().split(/, | or /);
  return heading.text.startsWith('`') ? codeIn(heading.tokens) : [];
}

const codeIn = (tokens: readonly Token[]): string[] =>
  allTokens(tokens).flatMap((token) => (token.type === 'codespan' ? token.text : []));

const isSignature = ({ lang = '' }: Tokens.Code): boolean => lang === 'ts signature';

/** A flag, a route, or a name with a hyphen or a capital. A query such as `path` is more likely a word. */
const memberName = /^(--[a-z-]+|[A-Z]+ \/\w*|[a-z]+(-[a-z]+)+$|\w*[A-Z]\w*)/;

/** @returns the names that begin a list's items or a table's rows. */
function declaredMembers(token: MarkedToken): string[] {
  const isItem = token.type === 'list_item' && token.text.startsWith('`');
  const names =
    token.type === 'table'
      ? token.rows.flatMap(([first]) => codeIn(first!.tokens))
      : isItem
        ? codeIn([token]).slice(0, 1)
        : [];
  return names.flatMap((code) => memberName.exec(code)?.[0] ?? []);
}

/** Examples use many names that their section isn't about. Signatures have the options, and consoles the messages. */
function searchedText(token: MarkedToken): string[] {
  const isProse = token.type === 'codespan' || (token.type === 'text' && !token.tokens);
  const isTelling = token.type === 'code' && (isSignature(token) || /^console/.test(token.lang ?? ''));
  return isProse || isTelling ? [token.text] : [];
}

const longestLead = 120;

function beginningOf(paragraph: string): string {
  const [sentence = ''] = paragraph.trim().split(/(?<=[.?!]) (?=\p{Lu})/u);
  return sentence.length <= longestLead ? sentence : `${sentence.slice(0, sentence.lastIndexOf(' ', longestLead))} …`;
}
