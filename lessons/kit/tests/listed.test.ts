/** What refers to lessons from outside their folders. */
import { expect, test } from 'vitest';
import { incidentTopics } from '../../../core/incidents/wording.ts';
import { lessons } from '../../index.ts';

test('exactly one lesson explains each topic of an incident', () => {
  expect(lessons.flatMap(({ explains }) => explains ?? []).toSorted()).toEqual(incidentTopics.toSorted());
});
