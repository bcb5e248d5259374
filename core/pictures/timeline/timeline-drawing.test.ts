import { expect, test } from 'vitest';
import type { Timeline } from './timeline.ts';
import { timelineDrawing } from './timeline-drawing.ts';
import { type DrawingSize, svgInPage } from '../shapes/in-page.ts';
import { paintOf, type Theme } from '../shapes/colours.ts';
import { markupOf } from '../shapes/svg.ts';

const figure: Timeline = {
  endMs: 10_000,
  lanes: [
    {
      id: 'ana',
      name: 'Ana',
      rows: 1,
      marks: [],
      wedges: [],
      stairs: [],
      spans: [{ fromMs: 0, toMs: 9000, look: 'bar', tone: 'holds', says: 'holds' }],
    },
  ],
  bands: [],
  arrows: [],
  told: [{ atMs: 100, text: 'Ana takes the lock.' }],
};

const drawn = (size: DrawingSize, theme?: Theme) =>
  markupOf(svgInPage(timelineDrawing(figure, size), size, { title: 'Who?', theme }));

test('a drawing for another site needs no style sheet, class or id, and follows the page’s theme', () => {
  const [wide, narrow] = [drawn('wide'), drawn('narrow')];
  expect(wide).toContain('<title>Who?</title><desc>Ana takes the lock.</desc>');
  expect(wide).toMatch(/stroke="#009e73"[^>]*stroke:light-dark\(#009e73,#2fbf95\)/);
  expect(narrow).toContain('aria-hidden="true"');
  expect(wide + narrow).not.toMatch(/<style|data-look|var\(| (id|class)=|undefined|NaN/);
});

test('a fixed theme ignores the page’s', () => {
  const dark = drawn('wide', 'dark');
  expect(dark).toContain('stroke="#2fbf95"');
  expect(dark).not.toContain('light-dark');
});

test.each([
  ['rect', 'ground holds', { fill: '#d9f0ea', stroke: '#009e73', 'stroke-width': '1.5' }],
  ['text', 'holds', { fill: '#007a59', 'font-weight': '500' }],
  // What is said of letters wins over what is said of all shapes, as in a style sheet.
  ['text', 'fill harm strong', { fill: '#b34a00', 'font-weight': '700' }],
])('a %s that looks “%s” is painted as the style sheet would', (is, look, paint) => {
  expect(paintOf(is, look, 'light')).toEqual(paint);
});
