import { expect, test } from 'vitest';
import { element } from '../../pictures/shapes/svg.ts';
import { steppablePage } from './steppable-page.ts';

test('a page of a long run is small, says that it skips steps, and keeps text as text', () => {
  const stops = Array.from({ length: 50_000 }, (_, atMs) => ({ atMs, time: `${atMs} ms`, text: `<b>${atMs}` }));
  const page = steppablePage({ title: '<b>', stops, initial: 777, draw: () => element('svg', {}) }, '<b>lead');
  expect(page.length).toBeLessThan(50_000);
  expect(page).toContain('of the 50000 steps');
  expect(page).toContain('<time>777 ms</time>');
  expect(page).not.toContain('<b>');
});

test('a page doesn’t repeat its heading as its first paragraph', () => {
  const view = {
    title: 'True.',
    stops: [{ atMs: 0, time: '0 s', text: '' }],
    initial: 0,
    draw: () => element('svg', {}),
  };
  expect(steppablePage(view, 'True.')).not.toContain('<p>');
  expect(steppablePage(view, 'Who writes?')).toContain('<p>Who writes?</p>');
});
