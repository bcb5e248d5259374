import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { choose, findLesson } from '../../lessons/kit/choose.ts';
import { lessons } from '../../lessons/index.ts';
import { dataOf } from '../../lessons/kit/lesson-data.ts';
import { draw, play } from '../../lessons/kit/run.ts';
import { snippetOf } from './snippet.ts';

const lesson = findLesson(lessons, 'two-holders');
const data = dataOf(lesson);
const snippet = (variant?: string, ...knobs: [string, string][]) => {
  const run = { lesson: data, ...choose(data, { variant, knobs }), atMs: 16_000, beside: null };
  const trace = play(lesson, choose(lesson, { variant, knobs }));
  return snippetOf(run, draw(lesson, trace), 'https://zootrope.example/explore.html?x#/y');
};

test('the snippet spells out the whole run, including defaults, and has a picture', () => {
  const code = snippet();
  expect(code).toMatch(
    /^<script type="module" src="https:\/\/zootrope.example\/embed\/zootrope-figure.js"><\/script>\n/,
  );
  expect(code).toMatch(
    /<zootrope-figure lesson="two-holders" variant="as-written" seed="7" at="16s" knobs="[^"]*" href="[^"]*">\n<svg [^]*<\/svg>\n<\/zootrope-figure>\n$/,
  );
  expect(snippet('corrected', ['silenceMs', '5000'])).toContain(
    ' variant="corrected" seed="7" at="16s" knobs="sessionTimeoutMs=10000 silentFromMs=2000 silenceMs=5000 ',
  );
});

test('the picture in it needs no style, which the page around may forbid', () => {
  expect(snippet()).not.toMatch(/style|class=|var\(/);
});

test('the manual’s frame has a size, without which a browser crops it to 300 × 150', () => {
  const manual = readFileSync(new URL('../../docs/embed/lessons.md', import.meta.url), 'utf8');
  expect(manual).toMatch(/<iframe[^>]*width="100%"\s+height="520"/);
});
