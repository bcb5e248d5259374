/** Every public name leads to its own place in the reference. */
import { expect, test } from 'vitest';
import { commandNames } from '../../core/node/cli/commands.ts';
import { flagsOf } from '../../core/node/cli/flags.ts';
import { flatName } from '../../web/build/manual/contents.ts';
import { searchedPages } from '../../web/build/manual/manual-search.ts';
import { createManualSearch } from '../../web/search/search-manual.ts';
import { root } from './read-page.ts';
import { entriesOf, referencePages } from './reference.ts';

const search = createManualSearch(searchedPages(root));

test('every export, fixture and command finds its heading first, and its own page if others share the name', () => {
  const exported = referencePages().flatMap((page) => entriesOf(page).map(({ name }) => ({ name, file: page.file })));
  const commands = commandNames.map((name) => ({ name: `zootrope ${name}`, file: `docs/commands/${name}.md` }));
  expect(exported.map(({ name }) => name)).toEqual(expect.arrayContaining(['withLock', 'fault.kill']));
  for (const { name, file } of [...exported, ...commands]) {
    const { entries } = search(name);
    const page = `./${flatName(file).replace(/md$/, 'html')}`;
    const own = entries.find(({ title, href }) => title === name && href.startsWith(page));
    expect.soft(entries[0]?.title.toLowerCase(), name).toBe(name.toLowerCase());
    expect.soft(entries.slice(0, 3), name).toContain(own);
  }
});

test.each([
  ['knobs', /^.\/manual-embed-/],
  ['cut-short', /^.\/manual-verdicts/],
  ['POST /heal', /^.\/manual-test-any-language/],
  ['tryTimeoutMs', /^.\/manual-api-machines.html#retrypolicy/],
  ['zooServiceOptions', /^.\/manual-api-playwright/],
])('%s, which has no heading, finds the page that defines it first', (name, page) => {
  expect(search(name).entries[0]?.href).toMatch(page);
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
