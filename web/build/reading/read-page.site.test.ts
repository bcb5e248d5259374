import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { lessons } from '../../../lessons/index.ts';
import { isReleased } from '../../../lessons/kit/fixtures/released.ts';
import { beatNumbersIn } from '../../../lessons/kit/story/markdown.ts';

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

test.each(lessons.map(({ id }) => id))('%s: a heading has an anchor for every number of its beat', (id) => {
  const headings = read(`dist/site/${id}-read.html`).match(/<h2.*?<\/h2>/gs)!;
  const anchors = headings.map((html) => html.match(/(?<= id=")\d+/g)?.map(Number));
  expect(anchors).toEqual(beatNumbersIn(read(`lessons/${id}/story.md`)));
});

test.each(lessons.map(({ id }) => id))('%s: no picture of the stage is shown twice', (id) => {
  const pictures = read(`dist/site/${id}-read.html`).match(/<figure><svg.*?<\/svg>/gs)!;
  expect(pictures.length).toBeGreaterThanOrEqual(isReleased(id) ? 3 : 1);
  expect(new Set(pictures).size).toBe(pictures.length);
});
