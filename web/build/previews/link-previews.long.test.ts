import { expect, test } from 'vitest';
import { wrapLines } from '../../../core/pictures/shapes/shape.ts';
import { lessons } from '../../../lessons/index.ts';
import twoHolders from '../../../lessons/two-holders/lesson.ts';
import { posterOf } from '../runs.ts';
import { headTags, previewSvg } from './link-previews.ts';

const preview = (lesson: (typeof lessons)[number]) =>
  previewSvg({ heading: lesson.question, foot: lesson.title, figure: posterOf(lesson) });

test('the preview of a link asks, and does not give the answer away', () => {
  const svg = preview(twoHolders);
  expect(svg).toContain('>Bo’s numbers</text>');
  expect(svg).toContain('>?</text>');
  expect(svg).not.toMatch(/>late|Ana’s old numbers/);
});

test('a renderer needs to know no style sheet, variable or mixed colour', () => {
  for (const lesson of lessons) expect(preview(lesson)).not.toMatch(/<style|data-look|var\(|color-mix|""/);
});

test('a question wraps into as few lines as possible, of similar length', () => {
  expect(wrapLines('Volume was within quota. Why did the model throttle?', 1088, 50)).toEqual([
    'Volume was within quota.',
    'Why did the model throttle?',
  ]);
  expect(wrapLines('Running.', 1088, 50)).toEqual(['Running.']);
});

test('URLs in the head are absolute only when the site’s URL is known', () => {
  const page = { name: 'two-holders', title: 'Two holders', heading: 'Who "writes"?', description: 'One morning.' };
  const full = headTags(page, 'https://example.org/zootrope').html;
  expect(full).toContain('property="og:image" content="https://example.org/zootrope/two-holders.png"');
  expect(full).toContain('<link rel="canonical" href="https://example.org/zootrope/two-holders.html">');
  expect(full).toContain('content="Who &quot;writes&quot;?"');
  expect(full).toContain('property="og:image:width" content="1200"');
  const bare = headTags(page, undefined).html;
  expect(bare).toContain('property="og:image" content="./two-holders.png"');
  expect(bare).not.toMatch(/og:url|canonical|undefined/);
});
