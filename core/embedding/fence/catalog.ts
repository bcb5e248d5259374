import { isSet } from '../../../lessons/extras/playground/set.ts';
import { editionOf, findLesson, type RunRequest } from '../../../lessons/kit/choose.ts';
import type { FigureText } from '../../../lessons/kit/element/figure-text.ts';
import type { Lesson } from '../../../lessons/kit/lesson.ts';
import type { Model } from '../../../lessons/kit/model.ts';
import type { Primer } from '../../../lessons/kit/source/open/primer.ts';
import type { LiveBeat } from '../../../lessons/kit/story/live-beats.ts';

/** What a figure can name. Node has all of it, and the element loads the part that its figure needs. */
export interface Catalog {
  lessons: readonly Lesson[];
  primers: readonly Primer[];
  primerModels: readonly Model[];
  allSets: readonly Model[];
  figureText: (lesson: Lesson) => FigureText;
  storyBeats: (primer: Primer) => LiveBeat[];
}

/** @returns the edition of a lesson or a playground set that has this variant and these knobs. */
export function findModel(catalog: Catalog, id: string, { variant, knobs }: RunRequest): Model {
  const { allSets, lessons, primerModels } = catalog;
  return editionOf(findLesson<Model>(isSet({ id }) ? allSets : [...lessons, ...primerModels], id), variant, [
    ...new Map(knobs).keys(),
  ]);
}
