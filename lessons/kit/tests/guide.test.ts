/** Keeps lessons/README.md and FORMAT.md true. `e2e/scripts/new-lesson.nightly.test.ts` follows their steps. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { commonEvents } from '../story/events.ts';
import { legendMarks } from '../story/links.ts';
import { beatKinds } from '../story/markdown.ts';

const read = (file: string) => readFileSync(new URL(`../../../${file}`, import.meta.url), 'utf8');
const guide = read('lessons/README.md') + read('lessons/FORMAT.md');
const squeezed = (text: string) => text.replace(/\s/g, '');

test.each([
  ['The syntax of a story', 'story.md'],
  ['Describe the run', 'lesson.ts'],
])('the code under “%s” is in the template’s %s', (heading, file) => {
  const section = guide.split(/^## /m).find((text) => text.startsWith(heading))!;
  const blocks = [...section.matchAll(/```\w.*([^]+?)```/g)].map(([, code]) => squeezed(code!));
  expect(blocks).not.toEqual([]);
  for (const block of blocks) expect(squeezed(read(`lessons/kit/fixtures/template/${file}`))).toContain(block);
});

test('it lists every kind of beat, setting, mark and common event', () => {
  const names = [
    ...Object.keys(beatKinds),
    ...Object.values(beatKinds).flat(),
    ...legendMarks,
    ...Object.keys(commonEvents).map((event) => `NAME-${event}`),
  ];
  expect(names.filter((name) => !new RegExp(`\`${name}( \\w+)?[:\`]`).test(guide))).toEqual([]);
});

test('each cast, layer, lane, event and check is exported by its file, and is shown with all its arguments', async () => {
  const rows = [...guide.matchAll(/^\| (`.+?) +\| `((?:core|lessons)\/\S+\.ts)` /gm)];
  expect(rows.length).toBeGreaterThan(40);
  for (const [, calls, file] of rows) {
    const exported = (await import(/* @vite-ignore */ `../../../${file}`)) as Record<string, () => unknown>;
    for (const [, name, written] of calls!.matchAll(/`(\w+)(?:\((.*?)\))?`/g)) {
      expect(exported[name!], `${name} in ${file}`).toBeTypeOf('function');
      const given = written?.replace(/\{.*?\}|\[.*?\]/g, 'value').split(',');
      if (given) expect.soft(given.length, `the arguments of ${name}`).toBeGreaterThanOrEqual(exported[name!]!.length);
    }
  }
});
