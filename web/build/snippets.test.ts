import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readSnippets } from './snippets.ts';

const root = join(import.meta.dirname, '../..');

test('a snippet is the region of its file, dedented, with what snippets.md says of it', () => {
  const [, curator] = readSnippets(root, 'two-holders');
  expect(curator).toMatchObject({ library: 'Curator', ranWith: ['Curator 5.4.0', 'ZooKeeper 3.8.0'] });
  expect(curator?.lines[0]).toMatch(/^var lock = /);
  expect(curator?.lines.at(-1)).toBe('}');
});

const folders = readdirSync(join(root, 'e2e', 'snippets'));

describe.each(folders.filter((id) => readSnippets(root, id).length > 0))('%s', (lesson) => {
  test.each(readSnippets(root, lesson))(
    '$library fits the page and names its versions',
    ({ lines, summary, ranWith }) => {
      expect(lines.length).toBeLessThanOrEqual(24);
      expect(lines.filter((line) => line.length > 64)).toEqual([]);
      expect(summary.length).toBeLessThanOrEqual(170);
      expect(ranWith.filter((library) => !/ \d/.test(library))).toEqual([]);
    },
  );
});
