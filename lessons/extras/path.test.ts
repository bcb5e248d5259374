import { expect, test } from 'vitest';
import { lessons } from '../index.ts';
import { isLesson } from '../kit/lesson.ts';
import { primers } from '../primers.ts';
import { chapters, pathSteps, stepOf, storyAfter } from './path.ts';
import { reviewRules } from './review-rules.ts';

const stories = pathSteps.map(({ story }) => story);

test('the path has every lesson and every primer once, in the order of their lists', () => {
  expect(stories.filter((story) => isLesson(story))).toEqual(lessons);
  expect(stories.filter((story) => !isLesson(story))).toEqual(primers);
});

test('no two steps have the same name', () => {
  expect(new Set(stories.map(({ title }) => title)).size).toBe(stories.length);
});

test('a primer leads to its chapter’s first lesson, and the last lesson to the chapter’s rules', () => {
  for (const { primer, from } of chapters) if (primer) expect(storyAfter(primer.id).id).toBe(from);
  expect(storyAfter('stale-read').id).toBe('rules-sessions');
  expect(storyAfter(lessons.at(-1)!.id).id).toBe('rules-agreement');
});

test('every step has a rule in review-rules.ts, and every rule a step', () => {
  expect(Object.keys(reviewRules).sort()).toEqual(stories.map(({ id }) => id).sort());
});

test.each(chapters)('the design of $id is explained within that chapter', (chapter) => {
  expect(stepOf(chapter.design.lesson).chapter).toBe(chapter);
});
