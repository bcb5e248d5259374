/** What refers to lessons from outside their folders. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { incidentTopics } from '../../../core/incident/wording.ts';
import { lessons } from '../../index.ts';

const pathOf = (file: string) => fileURLToPath(new URL(`../../../${file}`, import.meta.url));
const read = (file: string) => readFileSync(pathOf(file), 'utf8');

test('the table of lessons in docs/machines.md names only runs that exist', () => {
  const [, section = ''] = /^## Where a reader meets it$(.*?)^## /ms.exec(read('docs/machines.md')) ?? [];
  const table = section.split('\n').filter((line) => line.startsWith('|'));
  const named = [...table.join().matchAll(/`([a-z-]+)(?:\/([a-z-]+))?`/g)].map(
    ([, id, variant = 'as-written']) => `${id}/${variant}`,
  );
  const runs = lessons.flatMap(({ id, variants, earlier }) =>
    [...variants, ...(earlier?.variants ?? [])].map((variant) => `${id}/${variant.id}`),
  );
  expect(named.length, 'the section is missing, or names no run').toBeGreaterThan(0);
  expect(named.filter((run) => !runs.includes(run))).toEqual([]);
});

test('exactly one lesson explains each topic of an incident', () => {
  expect(lessons.flatMap(({ explains }) => explains ?? []).toSorted()).toEqual(incidentTopics.toSorted());
});
