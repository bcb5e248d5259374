import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { manualPages } from './contents.ts';
import { examplePages } from './examples.ts';
import released from './fixtures/released-anchors.json' with { type: 'json' };
import { redirects } from './redirects.ts';
import { headingIds } from './tokens.ts';

const root = join(import.meta.dirname, '../../..');
const anchorsOf = new Map(
  [...manualPages(root), ...examplePages(root)].map(({ name, markdown }) => [name, [...headingIds(markdown).values()]]),
);

function exists(place: string): boolean {
  const [name = '', anchor] = place.split('#');
  return anchor ? (anchorsOf.get(name)?.includes(anchor) ?? false) : anchorsOf.has(name);
}

const entries = Object.entries(redirects).flatMap(([name, places]) =>
  Object.entries(places).map(([anchor, to]) => ({ from: `${name}#${anchor}`, to })),
);

test('every redirect leads straight to a page or a heading of today’s manual', () => {
  expect(entries.filter(({ to }) => !exists(to))).toEqual([]);
});

test('no redirect hides a page or a heading of today’s manual', () => {
  expect(entries.filter(({ from }) => exists(from))).toEqual([]);
});

describe.each(Object.entries(released))('links into the manual of %s', (_release, pages) => {
  test('all lead somewhere', () => {
    const lost = Object.entries(pages).flatMap(([file, anchors]) => {
      const name = file.replace(/\.html$/, '');
      const isLost = (anchor: string) =>
        !exists(`${name}#${anchor}`) && !(redirects[name]?.[anchor] ?? redirects[name]?.['']);
      return ['', ...anchors.split(' ')].filter(isLost).map((anchor) => `${file}#${anchor}`);
    });
    expect(lost).toEqual([]);
  });
});
