import { oncePerTrace } from '../../../core/analysis/facts/steps.ts';
import type { Timeline } from '../../../core/pictures/timeline/timeline.ts';
import type { Trace } from '../../../core/trace/record.ts';
import type { Model } from '../model.ts';
import { draw } from '../run.ts';

const figuresOf = oncePerTrace(() => new Map<Model, Timeline>());

/** A story, its text and its poster show the same runs. @returns the run's figure, which callers must not change. */
export function drawOnce(lesson: Model, trace: Trace): Timeline {
  const figures = figuresOf(trace);
  const figure = figures.get(lesson) ?? draw(lesson, trace);
  figures.set(lesson, figure);
  return figure;
}
