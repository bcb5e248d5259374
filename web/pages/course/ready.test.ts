import { expect, test } from 'vitest';
import { readyCourses, workshopMinutes } from '../../../lessons/extras/courses.ts';
import { lessons } from '../../../lessons/index.ts';
import { findLesson } from '../../../lessons/kit/choose.ts';
import { courseOf, readyCourseIn } from './ready.ts';

test.each(readyCourses)('$id leaves time to discuss each lesson, and five minutes for the team’s own code', (ready) => {
  for (const { id, minutes } of ready.lessons) expect(minutes, id).toBeGreaterThan(findLesson(lessons, id).minutes);
  const planned = ready.lessons.reduce((sum, { minutes, gameMinutes = 0 }) => sum + minutes + gameMinutes, 0);
  expect(workshopMinutes - planned).toBe(5);
});

test.each(readyCourses)(
  '$id keeps its plan when it is renamed, extended or without its primers, but not without one of its lessons',
  (ready) => {
    const { name, steps } = courseOf(ready);
    expect(readyCourseIn({ name: 'Ours', steps: [{ to: 'https://wiki.example/' }, ...steps] })).toBe(ready);
    expect(readyCourseIn({ name, steps: steps.slice(ready.primers.length) })).toBe(ready);
    expect(readyCourseIn({ name, steps: steps.filter(({ to }) => to !== ready.lessons.at(-1)!.id) })).toBeUndefined();
  },
);

test('a course ends with its follow-ups, and a link without them keeps its plan', () => {
  const steps = ['did-it-happen', 'idempotency', 'partial-failure'].map((to) => ({ to }));
  const ready = readyCourseIn({ name: 'Charge once, ship once', steps })!;
  expect(courseOf(ready).steps.slice(-4)).toEqual([...steps, { to: findLesson(lessons, 'quorum-write').id }]);
});
