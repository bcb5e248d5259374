import { type Course, parseCourse, stepAfter, stepLink } from './course.ts';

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
  const { name, steps } = parseCourse(link);
  return { name, steps, label: name === '' ? 'your course' : name, href: `./course.html#${link}` };
}

/** @returns the link with which a reader who came from a course continues it, after this lesson or primer. */
export function nextInCourse(id: string): { href: string; text: string } | undefined {
  const course = currentCourse();
  const step = course && stepAfter(course, id);
  if (!course || step === undefined) return undefined;
  if (step === null) return { href: course.href, text: `Back to ${course.label}` };
  return { href: stepLink(step, course), text: `Next in ${course.label}` };
}
