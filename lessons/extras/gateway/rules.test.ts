import { expect, test } from 'vitest';
import { lessons } from '../../index.ts';
import { incidents } from './rules.ts';

test.each(incidents)('“$title” leads to a lesson, by its question', ({ lesson }) => {
  expect(lessons.find(({ id }) => id === lesson.id)?.question).toBe(lesson.question);
});
