import { isSet } from '../../lessons/extras/playground/set.ts';
import type { Model } from '../../lessons/kit/model.ts';
import { loadLesson } from './load-lesson.ts';

/** Loads only what a run of this lesson, set or primer needs. */
export async function loadModels(id: string): Promise<readonly Model[]> {
  const lesson = await loadLesson(id);
  if (lesson) return [lesson];
  if (isSet({ id })) return (await import('../../lessons/extras/playground/sets.ts')).allSets;
  return (await import('../../lessons/primer-models.ts')).primerModels;
}
