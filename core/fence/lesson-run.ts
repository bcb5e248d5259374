import { stillOf } from '../../lessons/kit/element/figure-text.ts';
import { isLesson } from '../../lessons/kit/lesson.ts';
import type { Model } from '../../lessons/kit/model.ts';
import { type Choices, draw } from '../../lessons/kit/run.ts';
import { sequenceFor, stageFor } from '../../lessons/kit/stage.ts';
import type { Sequence } from '../frame/sequence/sequence.ts';
import type { Stage } from '../frame/stage/stage.ts';
import type { Trace } from '../trace/record.ts';
import type { Catalog } from './catalog.ts';
import type { ResolvedRun } from './resolved-run.ts';

/** @param rename is applied to all that the run shows. */
export function lessonRun(
  catalog: Catalog,
  model: Model,
  choices: Choices,
  trace: Trace,
  rename = <T>(data: T): T => data,
): ResolvedRun {
  let stage: Stage | undefined;
  let sequence: Sequence | undefined;
  return {
    title: rename(`${model.title}: ${choices.variant.title}`),
    lead: rename(model.question),
    trace,
    lesson: { model, choices },
    ...(isLesson(model) && { beatMs: (beat: number) => stillOf(model, catalog.figureText(model), trace, beat) }),
    figure: rename(draw(model, trace)),
    stage: () => (stage ??= rename(stageFor(model, trace))),
    sequence: () => (sequence ??= rename(sequenceFor(model, trace))),
  };
}
