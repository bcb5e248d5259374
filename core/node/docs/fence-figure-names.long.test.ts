import { expect, test } from 'vitest';
import { fenceMarkup } from './fence-figure.ts';

// The site's build lays out the statecharts.
test.each(['timeline', 'stage', 'messages', 'statechart'])('the view %s uses the names that a fence gives', (view) => {
  const text = `lesson: two-holders\nview: ${view}\nnames: ana=billing-1, bo=<b>`;
  const html = fenceMarkup(text, { file: 'page.md', firstLine: 11 }, { seeds: 1, strict: true, steps: false });
  expect(html).toContain('billing-1 writes over');
  expect(html).not.toMatch(/\b(Ana|Bo)\b|<b>/);
});
