/** Every public name leads to its own place in the reference. */
import { expect, test } from 'vitest';
import { commandNames } from '../../core/node/cli/commands.ts';
import { flagsOf } from '../../core/node/cli/flags.ts';
import { flatName } from '../../web/build/manual/contents.ts';
import { searchedPages } from '../../web/build/manual/manual-search.ts';
import { createManualSearch } from '../../web/search/search-manual.ts';
import { pageFiles, readPage, root } from './read-page.ts';
import { requiredEntries } from './reference.ts';

const search = createManualSearch(searchedPages(root));

test('every export, fixture and command finds its heading first, and its own page if others share the name', () => {
  for (const { name, page } of requiredEntries()) {
    const { entries } = search(name);
    const own = entries.find(({ title, href }) => title === name && href.startsWith(`./${flatName(page)}`));
    expect.soft(entries[0]?.title.toLowerCase(), name).toBe(name.toLowerCase());
    expect.soft(entries.slice(0, 3), name).toContain(own);
  }
});

test('every name in a heading of the reference finds a heading with that name first', () => {
  const pages = pageFiles().filter((file) => file.startsWith('docs/reference/'));
  const headings = pages.flatMap((file) => readPage(file).sections.map(({ heading }) => heading));
  const names = headings.flatMap((heading) => heading.match(/(?<=^`|, `)[^`]+(?=`$|`,)/g) ?? []);
  expect(names).toEqual(expect.arrayContaining(['withLock', 'knobs', 'cut-short', 'POST /heal']));
  for (const name of names) {
    const [first] = search(name).entries;
    expect.soft(first?.href, name).toContain('manual-reference-');
    expect.soft(first?.title.toLowerCase(), name).toContain(name.toLowerCase());
  }
});

test('every flag finds the commands that take it before any other page', () => {
  const options = new Set(commandNames.flatMap(flagsOf));
  for (const option of options) {
    const takers = commandNames.filter((name) => flagsOf(name).includes(option));
    const first = search(`--${option}`).entries.slice(0, takers.length);
    const found = first.map(({ href }) => /manual-commands-(\w+)\.html#/.exec(href)?.[1]);
    expect.soft(new Set(found), option).toEqual(new Set(takers));
  }
});
