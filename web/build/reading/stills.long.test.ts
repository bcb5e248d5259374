import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { lessons } from '../../../lessons/index.ts';
import { beatNumbersIn } from '../../../lessons/kit/story/markdown.ts';

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
const ids = lessons.map(({ id }) => id);

test.each(ids)('%s: without scripts, every beat has its old anchors, and every figure a still', (id) => {
  const whole = /<noscript.*<\/noscript>/s.exec(read(`dist/site/${id}.html`))![0];
  const beats = whole.split('<figure class="retold ').slice(1);
  const anchors = beats.map(
    (html) =>
      html
        .split('</figcaption>')[0]!
        .match(/(?<= id=")\d+(?=")/g)
        ?.map(Number) ?? [],
  );
  expect(anchors.toSorted()).toEqual(beatNumbersIn(read(`lessons/${id}/story.md`)).toSorted());
  const pictures = read(`dist/site/${id}-stills.svg`);
  for (const html of beats.filter((each) => !/^say (fix-it|new-case)"/.test(each)))
    expect(pictures).toContain(`<svg id="${/-stills\.svg#([\w-]+)/.exec(html)?.[1]}"`);
});
