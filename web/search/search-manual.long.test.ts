import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { askedAs } from '../build/manual/asked-as.ts';
import { searchedPages } from '../build/manual/manual-search.ts';
import questions from './fixtures/manual-questions.json' with { type: 'json' };
import { createManualSearch } from './search-manual.ts';

const root = join(import.meta.dirname, '../..');
const search = createManualSearch(searchedPages(root));
const found = (query: string): string[] =>
  search(query).entries.map(({ href }) => href.replace(/^\.\/(manual-)?|\.html/g, ''));
const pagesFor = (query: string): string[] => found(query).map((place) => place.replace(/#.*/, ''));

// A model wrote these questions, and the search was tuned with them. New questions do less well.
test('nine questions in ten have a page that answers them among the first three', { tags: 'nightly' }, () => {
  const all = Object.entries(questions);
  const missed = all.filter(([query, pages]) => !pagesFor(query).some((page, at) => at < 3 && pages.includes(page)));
  expect(missed.length, missed.map(([query]) => query).join('\n')).toBeLessThanOrEqual(all.length / 10);
});

test('every page that has readers’ words exists', () => {
  expect(Object.keys(askedAs).filter((file) => !existsSync(join(root, file)))).toEqual([]);
});

test('no page is found twice', () => {
  for (const query of ['retry', '--json', 'lock timeout'])
    expect(pagesFor(query)).toEqual([...new Set(pagesFor(query))]);
});

test.each([
  ['a page at its best section', 'publish the site on github pages', 'lessons-host#publish-it-on-github-pages'],
  ['a page at its top, if all of it is about the query', 'gallery', 'gallery'],
  ['one of the subjects that a title lists', 'vitepress', 'embed-generators#vitepress'],
  ['a word with a typo', 'docusaurs', 'embed-generators#docusaurus'],
  ['an unfinished word', 'vitepr', 'embed-generators#vitepress'],
  ['a synonym', 'ssl', 'client-connect#connect-with-tls'],
  ['a fault before a key of the same name', 'kill', 'faults#kill-or-terminate'],
  ['a fault that shares its heading', 'crash', 'faults#restart-crash-or-fail-over'],
  ['an error of ZooKeeper', 'BadVersion', 'api-client#error-names-and-codes'],
  ['an environment variable', 'ZOOTROPE_AUTH', 'commands#environment-variables'],
  ['a flag with its value', '--longer=2', 'commands-break#options'],
  ['the live view, in a user’s words', 'see my program running live', 'start-watch'],
  ['the element by its tag', '<zootrope-figure>', 'embed-element'],
])('it finds %s', (_what, query, first) => {
  expect(found(query)[0]).toBe(first);
});
