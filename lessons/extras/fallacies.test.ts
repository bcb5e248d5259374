import { expect, test } from 'vitest';
import { lessons } from '../index.ts';
import { fallacies } from './fallacies.ts';

test('each fallacy links to a lesson that exists', () => {
  expect(lessons.map(({ id }) => id)).toEqual(expect.arrayContaining(fallacies.map(({ lesson }) => lesson)));
});
