/** The ready courses as ordinary courses, and their pages. */
import { type ReadyCourse, readyCourses } from '../../../lessons/extras/courses.ts';
import { type Course, gamePage } from './course.ts';

export function courseOf({ name, primers, lessons, followUps = [] }: ReadyCourse): Course {
  const played = lessons.flatMap(({ id, gameMinutes }) => (gameMinutes ? [id, gamePage] : [id]));
  return { name, steps: [...primers, ...played, ...followUps].map((to) => ({ to })) };
}

/** @returns the first ready course whose lessons are all in this one. A team that renames or extends one keeps its plan. */
export function readyCourseIn({ steps }: Course): ReadyCourse | undefined {
  return readyCourses.find(({ lessons }) => lessons.every(({ id }) => steps.some(({ to }) => to === id)));
}

export const planName = ({ id }: ReadyCourse): string => `workshop-${id}`;

export const summaryName = ({ id }: ReadyCourse): string => `summary-${id}`;
