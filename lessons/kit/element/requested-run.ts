import { choose, editionOf } from '../choose.ts';
import type { Lesson } from '../lesson.ts';
import type { Model } from '../model.ts';
import { draw, play } from '../run.ts';
import { type AttributeReader, wordsIn } from './attributes.ts';
import type { FigureRun } from './lesson-figures.ts';
import { variantTitle } from '../run-title.ts';

/**
 * Simulates the run that an element's variant, seed, knobs and decisions ask for.
 * @throws {ChoiceError} when there is no such run.
 */
export function requestedRun(lesson: Lesson, read: AttributeReader): FigureRun {
  const knobs = wordsIn(read('knobs')).map((word) => word.split('=', 2) as [string, string]);
  const variant = read('variant') ?? undefined;
  const edition = editionOf<Model>(lesson, variant, [...new Map(knobs).keys()]);
  const seed = read('seed') ?? undefined;
  const choices = choose(edition, { variant, seed, knobs, decisions: wordsIn(read('do')) });
  const title = variantTitle(edition, choices);
  return { id: choices.variant.id, title, knobs: choices.knobs, figure: draw(edition, play(edition, choices)) };
}
