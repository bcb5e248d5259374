/** How an exercise stands on its lesson's stage. */

import type { StoryScene } from '../../../core/stage/cast.ts';
import { whoIs } from '../../../core/text/names.ts';
import type { Exercise } from './exercise.ts';
import type { ExerciseRun } from './play.ts';

/** @param id of an exercise. */
export const lessonIdOf = (id: string): string => id.replace(/-\d+$/, '');

/** @returns a participant as the lesson calls it within a sentence. */
export function nameIn({ staging }: Exercise, participant: string): string {
  return staging?.names?.[participant] ?? whoIs(participant);
}

/** The lesson's scene, with the exercise's own boxes. Those who start after `endMs` get none. */
export function sceneFor({ staging }: Exercise, run: ExerciseRun, scene: StoryScene, endMs: number): StoryScene {
  const absent = run.people.filter((who) => run.scene.starts[who]! > endMs);
  return { ...scene, ...staging?.scene, hides: [...(scene.hides ?? []), ...absent] };
}
