import type { MarkedToken, Tokens } from 'marked';
import { flagsIn, isMeaningful, wordsIn } from '../../search/words.ts';
import type { SearchedPage, SearchedSection, SearchEntry } from '../search-entry.ts';
import { inReadingOrder, type ManualPage, manualPages, partsOf } from './contents.ts';
import { allTokens, headingIds, plainText, tokensOf } from './tokens.ts';

/** What people ask for in words that a page doesn't use. */
const keywords: Readonly<Record<string, string>> = {
  manual: 'README, source code, licence, license',
  'manual-start-install': 'install, installation, npm, npx, getting started',
  'manual-embedding': 'embed, docs, documentation, blog, slides, wiki, iframe, web component',
  'manual-command-line': 'CLI, terminal',
  'manual-reference-commands-exit-status': 'exit code, return code',
  'manual-your-design': `design API, sequence diagram from JavaScript or TypeScript, model checking, invariant, counterexample, TLA+,
    race condition, concurrency, test a distributed algorithm or protocol,
    draw a delayed message overtaking another`,
  'manual-your-design-checking-a-fix':
    'is my fix good, is my fix correct, check or verify or prove a fix, does my patch work',
  'manual-testing': 'test my lock code, integration test, fake ZooKeeper, mock ZooKeeper, fault injection, chaos, CI',
  'manual-testing-faults': 'freeze my service in a test',
  'manual-testing-calls': `test my retry code, unit test, mock server, fake timers, fault injection, axios, fetch, undici, HTTP client, SDK,
    request hangs, response body stalls, stream cut, socket hang up, connection reset or refused, Retry-After header`,
};

/** @returns an entry for each topic, to rank among the lessons. It stands for its guides too. @param root the repository. */
export function guideEntries(root: string): SearchEntry[] {
  const topics = partsOf(manualPages(root)).flatMap(({ topics }) => topics);
  const withKeywords = inReadingOrder(topics).filter(({ page }) => page.name in keywords);
  // The reference is found by its sections.
  return [...new Set([...topics, ...withKeywords])]
    .filter(({ page }) => !isReference(page) && page.name !== 'manual-contents')
    .map((topic) => {
      const { name, title, href, lead, markdown } = topic.page;
      const [, ...guides] = inReadingOrder([topic]);
      const headings = [...headingIds(markdown).keys()].slice(1).map(plainText);
      return {
        kind: 'guide',
        title,
        place: 'Manual',
        href,
        keywords: keywords[name] ?? '',
        area: name === 'manual-testing-calls' ? 'http' : undefined,
        subjects: [...headings, ...guides.map(({ label }) => label)].join('\n'),
        text: [lead, ...repeatedWords(markdown)].join(' '),
      };
    });
}

const isReference = ({ file }: ManualPage): boolean => file.startsWith('docs/reference/');

/** What a page is about, it says more than once. */
function repeatedWords(markdown: string): string[] {
  const words = (markdown.toLowerCase().match(/\p{L}{3,}/gu) ?? []).toSorted();
  return [...new Set(words.filter((word, at) => word === words[at + 1]))];
}

/** They mention many things, and explain none. */
const unsearched = new Set(['manual', 'manual-changelog', 'manual-contents']);

/** @returns the manual's pages, for the search by section. @param root the repository. */
export function searchedPages(root: string): SearchedPage[] {
  const parts = partsOf(manualPages(root));
  return parts.flatMap((part) =>
    part.topics.flatMap((topic) =>
      inReadingOrder([topic])
        .filter(({ page }) => !unsearched.has(page.name))
        .map(({ page }) => ({
          href: page.href,
          topic: topic.label,
          keywords: keywords[page.name] ?? '',
          kind: isReference(page) ? 'reference' : part === parts.at(-1) ? 'project' : 'guide',
          // That section only links to other pages.
          sections: sectionsOf(page).filter(([id]) => id !== 'next'),
        })),
    ),
  );
}

function sectionsOf({ markdown, title }: ManualPage): SearchedSection[] {
  const ids = headingIds(markdown);
  const blocks = tokensOf(markdown) as MarkedToken[];
  const starts = blocks.flatMap((block, at) => (block.type === 'heading' ? { heading: block, at } : []));
  return starts.map(({ heading, at }, index) => {
    const body = allTokens(blocks.slice(at + 1, starts[index + 1]?.at));
    const paragraph = body.find(({ type }) => type === 'paragraph');
    const lead = paragraph ? beginningOf(plainText(paragraph)) : '';
    const words = new Set(body.flatMap(searchedWords));
    for (const word of wordsIn(lead)) words.delete(word);
    const [id, name] = index === 0 ? ['', title] : [ids.get(heading)!, plainText(heading)];
    return [id, name, lead, [...words].sort().join(' '), ...new Set(body.flatMap(declaredMembers))];
  });
}

const isSignature = ({ lang = '' }: Tokens.Code): boolean => /^ts (signature|outline)/.test(lang);

/** Only names in camel case, since a query such as `path` is more likely a word. */
function declaredMembers(token: MarkedToken): string[] {
  if (token.type !== 'code' || !isSignature(token)) return [];
  return token.text.match(/(?<=^ +(?:readonly )?)[a-z]+[A-Z]\w*(?=\??:)/gm) ?? [];
}

/** Examples use many names that their section isn't about. Signatures have the options, and consoles the messages. */
function searchedWords(token: MarkedToken): string[] {
  const isProse = token.type === 'codespan' || (token.type === 'text' && !token.tokens);
  const isTelling = token.type === 'code' && (isSignature(token) || /^console/.test(token.lang ?? ''));
  return isProse || isTelling ? [...wordsIn(token.text).filter(isMeaningful), ...flagsIn(token.text)] : [];
}

const longestLead = 120;

function beginningOf(paragraph: string): string {
  const [sentence = ''] = paragraph.trim().split(/(?<=[.?!]) (?=\p{Lu})/u);
  return sentence.length <= longestLead ? sentence : `${sentence.slice(0, sentence.lastIndexOf(' ', longestLead))} …`;
}
