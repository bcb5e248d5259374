import { wordsOf } from '../../core/cast/words.ts';
import { viewOf } from '../../core/frame/figure/run.ts';
import type { Stage } from '../../core/frame/stage/stage.ts';
import { stageOf } from '../../core/stage/stage-of.ts';
import type { Trace } from '../../core/trace/record.ts';
import { baseline, type Model } from './model.ts';
import { actorsIn, draw } from './run.ts';

/** @returns the stage for any run of a lesson. */
export function stageFor(lesson: Model, trace: Trace): Stage {
  const { variant, knobs, servers = 1 } = trace.header;
  const actors = actorsIn(lesson, trace);
  const run = viewOf(trace, wordsOf(actors));
  const original = variant === baseline ? undefined : lesson.variants.find(({ id }) => id === baseline);
  // A figure leaves out what happens at its very end.
  const figure = draw(lesson, trace, run.endMs + 1, run.words);
  return stageOf({ ...run, actors, figure, baseline: original?.scenario(knobs, { servers }).actors });
}
