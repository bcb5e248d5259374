import type { Lesson } from '../../lessons/kit/lesson.ts';

const lessons = import.meta.glob<Lesson>(['../../lessons/*/lesson.ts', '!**/kit/*'], { import: 'default' });

/** Loads one lesson into a worker. @returns undefined if there is no such lesson. */
export async function loadLesson(id: string): Promise<Lesson | undefined> {
  return lessons[`../../lessons/${id}/lesson.ts`]?.();
}
