import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { copyCheckout } from '../../../e2e/suite/copy-checkout.ts';
import type { Placeholders } from '../target.ts';
import { createGenerator } from './generator.ts';

const root = copyCheckout();
const cache = join(root, 'cache');
const entries = () =>
  readdirSync(cache, { recursive: true, encoding: 'utf8' }).filter((file) => /[\\/]\w+$/.test(file));

/** Makes two lessons' pages as a new build would. @returns their stories, and how many results weren't in the cache. */
async function build() {
  const generator = createGenerator(root, cache);
  try {
    await generator.list();
    const before = entries().length;
    const [lease, clocks] = await Promise.all(
      ['lease.html', 'clocks.html'].map((name) => generator.make<Placeholders>(name)),
    );
    return { lease: lease!['story']!, clocks: clocks!['story']!, made: entries().length - before };
  } finally {
    await generator.close();
  }
}

function edit(file: string, from: string | RegExp, to: string) {
  const text = readFileSync(join(root, file), 'utf8');
  expect(text).toMatch(from);
  writeFileSync(join(root, file), text.replace(from, to));
}

/** Its story and its stills. */
const resultsPerLesson = 2;

beforeAll(async () => expect((await build()).made).toBe(2 * resultsPerLesson));
afterAll(() => rmSync(root, { recursive: true }));

test('an edited story is made again, and no other', async () => {
  edit('lessons/lease/story.md', /^## /m, '## Edited. ');
  const { lease, made } = await build();
  expect(lease).toContain('Edited. ');
  expect(made).toBe(1);
});

test('an edited module of one lesson is run again, and no other lesson is', async () => {
  edit('lessons/clocks/lesson.ts', /summary: '/g, "summary: 'Edited ");
  const { clocks, made } = await build();
  expect(clocks).toContain('"cost":"Edited ');
  expect(made).toBe(resultsPerLesson);
});

test('after an edit to what all lessons share, all are run again', async () => {
  edit(
    'lessons/kit/story/markdown.ts',
    'body = { text: paragraphs.trim(),',
    "body = { text: paragraphs.trim().replace('.', ', edited.'),",
  );
  const { lease, clocks, made } = await build();
  for (const story of [lease, clocks]) expect(story).toContain(', edited.');
  expect(made).toBe(2 * resultsPerLesson);
});

test('a mistake in a story is reported with its file and line', async () => {
  edit('lessons/lease/story.md', /^rest: .*/m, 'rest: pigs-fly');
  await expect(build()).rejects.toThrow(/^lessons\/lease\/story\.md:\d+: .*pigs-fly/);
});
