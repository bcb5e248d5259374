import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { lessons } from '../../../lessons/index.ts';
import { beatNumbersIn } from '../../../lessons/kit/story/markdown.ts';

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

test.each(lessons.map(({ id }) => id))('%s: a heading has an anchor for every number of its beat', (id) => {
  const headings = read(`dist/site/${id}-read.html`).match(/<h2.*?<\/h2>/gs)!;
  const anchors = headings.map((html) => html.match(/(?<= id=")\d+/g)?.map(Number));
  expect(anchors).toEqual(beatNumbersIn(read(`lessons/${id}/story.md`)));
});

test.each(lessons.map(({ id }) => id))('%s: every beat that plays has a picture, and the ending’s differ', (id) => {
  const sections = read(`dist/site/${id}-read.html`).split('<h2 class="').slice(1);
  const unpictured = sections.filter((html) => !/^(fix-it|new-case)"/.test(html) && !html.includes('<figure>'));
  expect(unpictured.map((html) => html.slice(0, 80))).toEqual([]);
  const proofs = sections.at(-1)!.match(/<svg class="wide".*?<\/svg>/gs)!;
  expect(new Set(proofs).size).toBe(proofs.length);
});

test.each(lessons.map(({ id }) => id))('%s: no sentence asks for a drag, which the page doesn’t have', (id) => {
  expect(read(`dist/site/${id}.md`).match(/^.*\b(drag|show me)\b.*$/gim) ?? []).toEqual([]);
});
