import type { Figure } from '../frame/figure/figure.ts';
import { type DrawingSize, type PageDrawing, pageRooms } from '../frame/figure/in-page.ts';
import { drawLegend, legendOf } from '../frame/figure/legend.ts';
import { pinned } from '../frame/figure/shape.ts';
import { describeStage } from '../frame/stage/describe.ts';
import { pictureOf } from '../frame/stage/picture.ts';
import { planStage } from '../frame/stage/plan.ts';
import { momentOf, type StagePosition } from '../frame/stage/playback.ts';
import { stageMentions } from '../frame/stage/stage-legend.ts';
import type { Stage } from '../frame/stage/stage.ts';
import { rules } from '../frame/views/rules.ts';
import { askedPosition, everyMoment, steppedView } from '../frame/views/stops.ts';
import type { AskedTime, ViewSteps } from '../frame/views/view.ts';

interface StageInput {
  figure: Figure;
  stage: Stage;
}

export function showStage(input: StageInput, at?: AskedTime): ViewSteps {
  const { stage } = input;
  return steppedView(input, askedPosition(input, at), {
    ...everyMoment(stage),
    draw: (position, size) => stageDrawing(stage, position, size),
  });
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
