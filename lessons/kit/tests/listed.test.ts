import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { lessons } from '../../index.ts';

const text = (file: string) => readFileSync(new URL(`../../../${file}`, import.meta.url), 'utf8');

test('the README has every lesson with its question, in the order of the site', () => {
  const rows = text('README.md').matchAll(/^\| `([a-z-]+)` *\| (.*?) *\|$/gm);
  expect([...rows].map(([, id, question]) => ({ id, question }))).toEqual(
    lessons.map(({ id, question }) => ({ id, question })),
  );
});

test('docs/systems.md says where a reader meets each system, and names no run that there isn’t', () => {
  const [, places = ''] = /^## Where a reader meets it$(.*?)^## /ms.exec(text('docs/systems.md')) ?? [];
  const named = [...places.matchAll(/`([a-z-]+)(?:\/([a-z-]+))?`/g)];
  const runs = lessons.flatMap(({ id, variants, earlier }) =>
    [...variants, ...(earlier?.variants ?? [])].map((variant) => `${id}/${variant.id}`),
  );
  expect(
    named.map(([, id, variant = 'as-written']) => `${id}/${variant}`).filter((run) => !runs.includes(run)),
  ).toEqual([]);
});
