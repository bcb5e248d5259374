import { oncePerTrace } from '../../../core/analysis/facts/steps.ts';
import { memoizeByKey } from '../../../core/collections/memoize-by-key.ts';
import type { Timeline } from '../../../core/pictures/timeline/timeline.ts';
import type { Trace } from '../../../core/trace/record.ts';
import type { Model } from '../model.ts';
import { draw } from '../run.ts';

const figuresOf = oncePerTrace((trace) =>
  memoizeByKey((lesson: Model) => memoizeByKey((axisMs: number | undefined) => draw(lesson, trace, axisMs))),
);

/**
 * A story, its stages, its text and its poster show the same runs.
 *
 * @param axisMs as in `draw`.
 * @returns the run's figure, which callers must not change.
 */
export function drawOnce(lesson: Model, trace: Trace, axisMs?: number): Timeline {
  return figuresOf(trace)(lesson)(axisMs);
}
