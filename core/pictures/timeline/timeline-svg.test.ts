import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Timeline } from './timeline.ts';
import { looks } from '../shapes/looks.ts';
import { allColours } from '../shapes/colours.ts';
import { svgOf } from './timeline-svg.ts';

const figure: Timeline = {
  endMs: 10_000,
  lanes: [
    {
      id: 'ana',
      name: 'Ana & Bo',
      rows: 1,
      marks: [],
      wedges: [],
      stairs: [],
      spans: [{ fromMs: 0, toMs: 9000, look: 'bar', tone: 'holds', says: 'holds' }],
    },
  ],
  bands: [],
  arrows: [],
  told: [
    { atMs: 100, text: 'Ana takes the lock.' },
    { atMs: 9000, text: 'Ana lets go.' },
  ],
};

test('a picture has a title, and describes only what it shows', () => {
  const svg = svgOf(figure, { width: 600, height: 200, nowMs: 5000, title: 'Who writes?' });
  expect(svg).toContain('<title>Who writes?</title><desc>Ana takes the lock.</desc>');
  expect(svg).toContain('>Ana &amp; Bo</text>');
});

test('its colours are those of the site, in light and in dark', () => {
  const css = readFileSync(join(import.meta.dirname, '../../../web/style/tokens.css'), 'utf8');
  const pictures = (['light', 'dark'] as const).map((theme) =>
    svgOf(figure, { width: 600, height: 200, theme, title: '' }),
  );
  const names = new Set([...looks.matchAll(/var\((--[a-z-]{2,})\)/g)].map(([, name]) => name!));
  expect(css).toContain(`--wash: light-dark(${allColours.light['wash']}, ${allColours.dark['wash']})`);
  names.delete('--sans');
  expect(names.size).toBeGreaterThan(10);
  for (const name of names) {
    const values = new RegExp(`${name}: light-dark\\((.*?), (.*?)\\)`).exec(css)!.slice(1);
    for (const [i, picture] of pictures.entries()) expect(picture).toMatch(new RegExp(`${name}:${values[i]}[;}]`));
  }
});
