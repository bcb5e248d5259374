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
