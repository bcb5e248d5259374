/** The site's views as drawings of a fixed width, for static pages. A drawing has the same size at every step. */
import { type DrawingSize, type PageDrawing, pageRooms } from '../figure/in-page.ts';
import { drawLegend, legendOf } from '../figure/legend.ts';
import { styleRules } from '../figure/looks.ts';
import { wrapLines, pinned, breakLine } from '../figure/shape.ts';
import { placeText } from '../figure/sheet.ts';
import { drawSequence, sequenceRules } from '../sequence/draw-sequence.ts';
import { describeSequence, type Sequence } from '../sequence/sequence.ts';
import { describeStage } from '../stage/describe.ts';
import { stageRules } from '../stage/looks.ts';
import { pictureOf } from '../stage/picture.ts';
import { planStage } from '../stage/plan.ts';
import { momentOf, type StagePosition } from '../stage/playback.ts';
import { stageMentions } from '../stage/stage-legend.ts';
import type { Stage } from '../stage/stage.ts';

export const rules = [...styleRules, ...stageRules];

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

/** @param marked the first and the last row to highlight. */
export function sequenceDrawing(
  sequence: Sequence,
  size: DrawingSize,
  marked?: readonly [number, number],
): PageDrawing {
  const { width } = pageRooms[size];
  const { height, highlight, shapes } = drawSequence(sequence, width, marked);
  const drawing: PageDrawing = {
    view: { x: 0, y: 0, width, height },
    shapes: pinned(shapes),
    highlight,
    rules: [...rules, ...sequenceRules],
    description: describeSequence(sequence),
  };
  return sequence.omitted === undefined ? drawing : withFootnote(drawing, sequence.omitted);
}

export function withFootnote(drawing: PageDrawing, note: string): PageDrawing {
  const { x, y, width, height } = drawing.view;
  const canvas = { shapes: [...drawing.shapes] };
  const lines = wrapLines(note, width, 12).flatMap((line) => breakLine(line, width, 12));
  for (const [i, text] of lines.entries())
    placeText(canvas, 'done', text, 12, [x + width / 2, y + height + 22 + 15 * i, 'middle']);
  const view = { x, y, width, height: height + 10 + 15 * lines.length };
  return { ...drawing, view, shapes: pinned(canvas.shapes), description: `${drawing.description} ${note}` };
}
