import { stillOf } from '../../../lessons/kit/element/figure-text.ts';
import { embeddedStage } from '../../../lessons/kit/embedded-stage.ts';
import { isLesson, type Lesson } from '../../../lessons/kit/lesson.ts';
import { missedDecisions } from '../../../lessons/kit/missed-decisions.ts';
import type { Model } from '../../../lessons/kit/model.ts';
import { whatHappened } from '../../../lessons/kit/outcome/outcome.ts';
import { changesOf, runTitle } from '../../../lessons/kit/run-title.ts';
import type { Choices } from '../../../lessons/kit/run.ts';
import { sequenceFor, stageFor } from '../../../lessons/kit/stage.ts';
import { drawOnce } from '../../../lessons/kit/story/draw-once.ts';
import type { Sequence } from '../../pictures/sequence/sequence.ts';
import type { Stage } from '../../pictures/stage/stage.ts';
import { formatList } from '../../text/sentence.ts';
import type { Gap } from '../../text/verdict.ts';
import type { Trace } from '../../trace/record.ts';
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
  let gaps: Gap[] | undefined;
  return {
    title: rename(runTitle(model, choices)),
    // A primer's question is a general one.
    lead: rename(catalog.primerModels.includes(model) ? model.question : leadOf(model, choices, trace)),
    trace,
    // The check compares runs with and without each fault, and no two real runs are the same.
    gaps: () => (gaps ??= trace.header.world === 'sim' ? rename(missedDecisions(model, choices, trace)) : []),
    lesson: { model, choices },
    ...(isLesson(model) && storyFields(catalog, model, trace, rename)),
    figure: rename(drawOnce(model, trace)),
    stage: () => (stage ??= rename(stageFor(model, trace))),
    sequence: () => (sequence ??= rename(sequenceFor(model, trace))),
  };
}

/** The lesson's question states the facts of its own run. Any other run is introduced by its outcome. */
function leadOf(model: Model, choices: Choices, trace: Trace): string {
  const changes = changesOf(model, choices);
  const { says } = whatHappened(model, trace);
  if (changes.length > 0) return `${says} Run with ${formatList(changes)}.`;
  return choices.variant === model.variants[0] && trace.header.world === 'sim' ? model.question : says;
}

function storyFields(
  catalog: Catalog,
  lesson: Lesson,
  trace: Trace,
  rename: <T>(data: T) => T,
): Pick<ResolvedRun, 'scene' | 'inLesson' | 'beatMs'> {
  const { scene } = lesson;
  let stage: Stage | undefined;
  return {
    scene,
    inLesson(builder, painter) {
      stage ??= renamedStage(embeddedStage(lesson, trace, builder), rename);
      return stage && { stage, painter, hidden: scene?.hides ?? [] };
    },
    beatMs: (beat) => stillOf(lesson, catalog.figureText(lesson), trace, beat),
  };
}

/** A lesson's layout assumes short names with distinct initials, so a stage must be told when it has other names. */
function renamedStage(original: Stage | undefined, rename: (stage: Stage) => Stage): Stage | undefined {
  if (!original) return undefined;
  const stage = rename(original);
  return stage === original ? stage : { ...stage, keepsNames: true };
}
