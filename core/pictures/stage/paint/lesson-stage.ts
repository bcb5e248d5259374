/** A lesson's own stage for static pages, in the proportions that it has in the lesson. */
import type { DrawingSize, PageDrawing } from '../../shapes/in-page.ts';
import { drawLegend, legendOf } from '../../shapes/legend.ts';
import { pinned } from '../../shapes/shape.ts';
import { describeStage } from './describe.ts';
import { cardInFocus, codePicture, pictureOf } from './picture.ts';
import { codeGroupsApart, planCode } from './listings/plan-code.ts';
import { planStage, type StageSize } from './plan.ts';
import { momentOf, type StagePosition } from './playback.ts';
import type { DrawingPainter } from './scene.ts';
import { stageMentions } from './stage-legend.ts';
import { tight } from './sizes.ts';
import type { Stage } from '../stage.ts';
import { rules } from './rules.ts';

export interface LessonStage {
  stage: Stage;
  /** Of the stage's drawing, if it has one. */
  painter: DrawingPainter | undefined;
}

export const lessonRooms: Readonly<Record<DrawingSize, StageSize>> = {
  wide: { width: 680, height: 360 },
  narrow: { width: 336, height: 290 },
};
/** In a narrower column, the wide drawing's labels would be under 10 px. */
export const minWideColumn = 560;
/** The labels to give a fixed width. A lesson sets even short amounts, such as −$20, in type that fills their box. */
export const fittedLabel = /^[ -ſ‘-”…−–]{2,}$/;
const gapAboveCode = 8;

/** @returns the system, with its code under it. */
export function lessonStageDrawing(
  { stage, painter }: LessonStage,
  position: StagePosition,
  size: DrawingSize,
): PageDrawing {
  const plan = planStage(stage, lessonRooms[size], { code: false, painter });
  const { width } = plan;
  const code = planCode(codeGroupsApart(stage), width, false);
  const codeRoom = { x: 0, y: plan.height + gapAboveCode, width, height: code.height };
  const bottom = codeRoom.y + codeRoom.height;
  const codePlan = { ...plan, sizes: { ...plan.sizes, code: tight.code }, listings: code.place(codeRoom) };
  const open = cardInFocus(stage, position.step);
  const shapes = [...pictureOf(stage, plan, position, open).shapes, ...codePicture(stage, codePlan, position, open)];
  drawLegend({ shapes }, legendOf(stageMentions(stage, shapes), width), bottom);
  return {
    view: { x: 0, y: 0, width, height: bottom + legendOf(stageMentions(stage), width).height },
    shapes: pinned(shapes, fittedLabel),
    rules,
    description: describeStage(stage, momentOf(stage, position).now, painter).join(' '),
    minWideColumn,
  };
}
