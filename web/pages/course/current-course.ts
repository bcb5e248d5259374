import { route } from '../../../lessons/extras/route.ts';
import { type Course, lessonOfStep, parseCourse, placeIn, stepAfter, stepLink } from './course.ts';

export interface CurrentCourse extends Course {
  /** Its name, or `your course`. */
  label: string;
  /** Its page. */
  href: string;
}

/** @returns the course from which the reader opened this page, if any. */
export function currentCourse(): CurrentCourse | undefined {
  const link = new URLSearchParams(location.search).get('course');
  if (link === null) return undefined;
  const course = parseCourse(link);
  return { ...course, label: course.name === '' ? 'your course' : course.name, href: `./course.html#${link}` };
}

/** Makes a plain link to another lesson of the course carry the course along. Call it as the link is pressed. */
export function keepCourseIn(link: HTMLAnchorElement | null, course: Course): void {
  const lesson = /^(?:\.\/)?([\w-]+)\.html(#|$)/.exec(link?.getAttribute('href') ?? '')?.[1];
  // `unfolded` applies only to the lesson that an `ID-read.html` link opened.
  if (link && lesson && placeIn(course, lesson)) link.search = location.search.replace(/&unfolded$/, '');
}

/**
 * @param titles of the stories, by id.
 * @returns the link with which a reader who came from a course continues it, after this lesson or primer.
 */
export function nextInCourse(
  id: string,
  titles: Readonly<Record<string, string>> = {},
): { href: string; text: string; place?: string } | undefined {
  const course = currentCourse();
  const step = course && stepAfter(course, id);
  if (!course || step === undefined) return undefined;
  if (!step && course.isRoute) return { href: `./${route.closing.id}.html`, text: `Next: ${route.closing.title}` };
  const title = step && titles[lessonOfStep(step.to)!];
  if (!step || !title) return { href: course.href, text: `Back to ${course.label}` };
  const { number, count } = placeIn(course, lessonOfStep(step.to)!)!;
  return { href: stepLink(step, course), text: `Next: ${title}`, place: `Lesson ${number} of ${count}` };
}
