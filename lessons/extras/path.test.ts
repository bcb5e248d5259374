import { expect, test } from 'vitest';
import { lessons } from '../index.ts';
import { isLesson } from '../kit/lesson.ts';
import { primers } from '../primers.ts';
import { chapters, pathSteps, storyAfter } from './path.ts';

const stories = pathSteps.map(({ story }) => story);

test('the path has every lesson and every primer once, in the order of their lists', () => {
  expect(stories.filter((story) => isLesson(story))).toEqual(lessons);
  expect(stories.filter((story) => !isLesson(story))).toEqual(primers);
});

test('no two steps have the same name', () => {
  expect(new Set(stories.map(({ title }) => title)).size).toBe(stories.length);
});

test('a primer leads to its chapter’s first lesson, a chapter to the next one, and the last lesson to the game', () => {
  for (const { primer, from } of chapters) if (primer) expect(storyAfter(primer.id).id).toBe(from);
  expect(storyAfter('stale-read').id).toBe('how-locks-work');
  expect(storyAfter(lessons.at(-1)!.id).id).toBe('gateway');
});
