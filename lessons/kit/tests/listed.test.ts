/** What refers to lessons from outside their folders. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { incidentTopics } from '../../../core/incident/wording.ts';
import { lessons } from '../../index.ts';

const pathOf = (file: string) => fileURLToPath(new URL(`../../../${file}`, import.meta.url));
const read = (file: string) => readFileSync(pathOf(file), 'utf8');

/** Padded as the formatter would pad it. */
function markdownTable([head = [], ...rows]: readonly string[][]): string {
  const widths = head.map((_, column) => Math.max(...[head, ...rows].map((row) => row[column]!.length)));
  const line = (cells: string[]) => `| ${cells.map((cell, column) => cell.padEnd(widths[column]!)).join(' | ')} |\n`;
  return [head, widths.map((width) => '-'.repeat(width)), ...rows].map(line).join('');
}

test('the manual lists every lesson with its name and question, in order (else: npm run update-lesson ID)', async () => {
  const table = /^\| lesson +\|.*\n(\|.*\n)+/m;
  const rows = lessons.map(({ id, title, question }) => [`\`${id}\``, title, question.replaceAll('|', '\\|')]);
  const page = read('docs/lessons.md');
  expect(page).toMatch(table);
  const updated = page.replace(table, () => markdownTable([['lesson', 'name', 'its question'], ...rows]));
  await expect(updated).toMatchFileSnapshot(pathOf('docs/lessons.md'));
});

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
