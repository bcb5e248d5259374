import type { Timeline } from '../timeline/timeline.ts';
import { type DrawingSize, type PageDrawing, pageRooms } from '../shapes/in-page.ts';
import { drawLegend, legendOf } from '../shapes/legend.ts';
import { pinned } from '../shapes/shape.ts';
import { describeStage } from '../stage/paint/describe.ts';
import { pictureOf } from '../stage/paint/picture.ts';
import { planStage } from '../stage/paint/plan.ts';
import { momentOf, positionAt, type StagePosition } from '../stage/paint/playback.ts';
import { stageMentions } from '../stage/paint/stage-legend.ts';
import type { Stage } from '../stage/stage.ts';
import { withFootnote } from '../shapes/footnote.ts';
import { type LessonStage, lessonStageDrawing } from '../stage/paint/lesson-stage.ts';
import { rules } from '../stage/paint/rules.ts';
import { askedPosition, everyMoment, steppedView } from './stops.ts';
import type { AskedTime, ViewSteps } from './view.ts';
import { formatList } from '../../text/sentence.ts';

interface StageInput {
  figure: Timeline;
  /** It has plain boxes, and a step for everything that happens. */
  stage: Stage;
  /** The same run as its lesson draws it. */
  inLesson?: LessonPicture | undefined;
}

export interface LessonPicture extends LessonStage {
  /** The ids of the participants that the lesson leaves out. */
  hidden: readonly string[];
}

export function showStage(input: StageInput, at?: AskedTime): ViewSteps {
  const { stage, inLesson } = input;
  return steppedView(input, askedPosition(input, at), {
    ...everyMoment(stage),
    draw: (position, size) =>
      inLesson ? drawingInLesson(stage, inLesson, position, size) : stageDrawing(stage, position, size),
  });
}

/** @param position in the plain stage, whose sentences may mention participants that the lesson leaves out. */
function drawingInLesson(
  plain: Stage,
  inLesson: LessonPicture,
  position: StagePosition,
  size: DrawingSize,
): PageDrawing {
  const { step, now } = momentOf(plain, position);
  const shown = positionAt(inLesson.stage, now.atMs, now.seq);
  const isLabelled = inLesson.stage.steps[shown.step]!.seq === step.seq;
  const picture = lessonStageDrawing(inLesson, { ...shown, isStill: true, isLabelled }, size);
  const drawing = { ...picture, description: `${step.text} ${picture.description}` };
  const names = plain.boxes.flatMap(({ id, name }) => (inLesson.hidden.includes(id) ? name : []));
  return names.length === 0 ? drawing : withFootnote(drawing, `Not drawn: ${formatList(names, 'and')}.`);
}

export function stageDrawing(stage: Stage, position: StagePosition, size: DrawingSize): PageDrawing {
  const width = pageRooms[size].width + 20;
  // With no height, a plan has the shortest wires, which leave no room for several messages.
  const height = planStage(stage, { width, height: 0 }).height + 90;
  const plan = planStage(stage, { width, height });
  const top = plan.isAcross ? 0 : Math.min(...[...plan.frames.values()].map(({ y }) => y));
  const { step, now } = momentOf(stage, position);
  const canvas = { shapes: [...pictureOf(stage, plan, position).shapes] };
  drawLegend(canvas, legendOf(stageMentions(stage, canvas.shapes), width), plan.height - top);
  return {
    view: { x: 0, y: top, width, height: plan.height - 2 * top + legendOf(stageMentions(stage), width).height },
    shapes: pinned(canvas.shapes),
    rules,
    description: [step.text, ...describeStage(stage, now)].join(' '),
  };
}
