/** How an exercise stands on its lesson's stage. */

import type { Timeline } from '../../../core/pictures/timeline/timeline.ts';
import { whoIs } from '../../../core/text/names.ts';
import type { Exercise } from './exercise.ts';
import type { ExerciseRun } from './play.ts';

/** @param id of an exercise. */
export const lessonIdOf = (id: string): string => id.replace(/-\d+$/, '');

/** @returns a participant as the lesson calls it within a sentence. */
export function nameIn({ staging }: Exercise, participant: string): string {
  return staging?.names?.[participant] ?? whoIs(participant);
}

/** @returns those whom the timeline leaves out, because the verdict isn't about them. A crowd has no lanes by name, and stays. */
export function bystandersOf({ people }: ExerciseRun, { lanes }: Timeline): string[] {
  const leftOut = people.filter((who) => !lanes.some(({ id }) => id === who));
  return leftOut.length < people.length ? leftOut : [];
}
