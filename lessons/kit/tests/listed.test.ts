/** What refers to lessons from outside their folders. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { incidentTopics } from '../../../core/incident/wording.ts';
import { lessons } from '../../index.ts';

const pathOf = (file: string) => fileURLToPath(new URL(`../../../${file}`, import.meta.url));
const read = (file: string) => readFileSync(pathOf(file), 'utf8');

test('exactly one lesson explains each topic of an incident', () => {
  expect(lessons.flatMap(({ explains }) => explains ?? []).toSorted()).toEqual(incidentTopics.toSorted());
});
