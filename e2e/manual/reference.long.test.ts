/** The pages in docs/api say what the built package's declarations and doc comments say. */
import { describe, expect, test } from 'vitest';
import { readPage } from './read-page.ts';
import { entriesOf, gapsIn, generatedPage, referencePages } from './reference.ts';

const pages = referencePages();
const machines = pages.find(({ file }) => file === 'docs/api/machines.md')!;

/** @returns the page about machines with one change, and the whole reference around it. */
function edited(before: string, after: string) {
  expect(machines.markdown).toContain(before);
  const page = readPage(machines.file, machines.markdown.replace(before, after));
  return { page, all: pages.map((other) => (other === machines ? page : other)) };
}

describe.each(pages)('$file', (page) => {
  test('is what "npm run manual -- --update" would write', async () => {
    expect(page.markdown).toBe(await generatedPage(page, pages));
  });

  test('has a heading and a doc comment for every export', () => {
    expect(gapsIn(pages, [page])).toEqual([]);
  });
});

test('a page that differs from a doc comment is written anew, and keeps its introduction', async () => {
  const { page, all } = edited('The default is 3.', 'The default is 4.');
  expect(await generatedPage(page, all)).toBe(machines.markdown);
});

test('an export without a heading is reported', () => {
  const { page, all } = edited('### `hedge`', '### Hedging');
  expect(gapsIn(all, [page])).toEqual(['zootrope/machines exports hedge, which has no heading in docs/api']);
});

test('a heading whose name has no doc comment is reported', () => {
  const { page, all } = edited('## Errors', '### `StateChange.from`\n\n## Errors');
  expect(gapsIn(all, [page])).toEqual(['docs/api/machines.md: StateChange.from has no doc comment']);
});

test("a heading for a name that the package doesn't declare is refused", () => {
  expect(() => entriesOf(edited('### `hedge`', '### `hedgehog`').page)).toThrow('the package declares no hedgehog');
});

test('a link to a name that has lost its heading is refused', async () => {
  const { page, all } = edited('### `WorkArgs`', '### Arguments');
  await expect(generatedPage(page, all)).rejects.toThrow('links to WorkArgs, which has no entry');
});
