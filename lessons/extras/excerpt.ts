import type { Figure } from '../../core/frame/figure/figure.ts';
import type { Knobs } from '../../core/trace/record.ts';
import { choose, findLesson } from '../kit/choose.ts';
import { lessons } from '../index.ts';
import type { Model } from '../kit/model.ts';
import type { Choices } from '../kit/run.ts';
import { allSets } from './playground/sets.ts';

/** A run of a lesson or of a playground set, and the part of its figure that makes a point. */
export interface Excerpt {
  lesson: string;
  /** The lesson's first by default. */
  variant?: string;
  knobs?: Knobs;
  /** All of them by default. */
  lanes?: readonly string[];
  /** Where the time axis ends; the lesson's by default. */
  toMs?: number;
}

/** @throws {ChoiceError} for a lesson, variant or knob that doesn't exist. */
export function chosenBy({ lesson: id, variant, knobs = {} }: Excerpt): [Model, Choices] {
  const lesson = findLesson<Model>([...lessons, ...allSets], id);
  const overrides = Object.entries(knobs).map(([knob, value]): [string, string] => [knob, String(value)]);
  return [lesson, choose(lesson, { variant, knobs: overrides })];
}

/** @returns these lanes, and what is drawn between them. @throws {RangeError} for a lane that the figure doesn't have. */
export function withLanes(figure: Figure, ids: readonly string[] | undefined): Figure {
  if (!ids) return figure;
  const missing = ids.find((id) => !figure.lanes.some((lane) => lane.id === id));
  if (missing !== undefined) throw new RangeError(`the figure has no lane "${missing}"`);
  return {
    ...figure,
    lanes: figure.lanes.filter(({ id }) => ids.includes(id)),
    bands: figure.bands.filter(({ between }) => between.every((id) => ids.includes(id))),
    arrows: figure.arrows.filter(({ from, to }) => ids.includes(from) && ids.includes(to)),
  };
}
