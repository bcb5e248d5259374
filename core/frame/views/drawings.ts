/** The site's views as drawings of a fixed width, for static pages. A drawing has the same size at every step. */
import { type Chart, initialMark, useIn } from '../chart/chart.ts';
import {
  type ChartPlace,
  type ChartScene,
  describeScene,
  describeWhole,
  sceneOf,
  sceneWithoutRun,
} from '../chart/scene.ts';
import { type ChartDrawing, chartRules, drawChart, drawWhole } from '../chart/shapes.ts';
import { machineTitle } from '../chart/words.ts';
import { type DrawingSize, type PageDrawing, pageRooms } from '../figure/in-page.ts';
import { ink, styleRules, when } from '../figure/looks.ts';
import { px, type Shape, textWidth, wrapLines } from '../figure/shape.ts';
import { placeText } from '../figure/sheet.ts';
import { describeStage } from '../stage/describe.ts';
import { stageRules } from '../stage/looks.ts';
import { pictureOf } from '../stage/picture.ts';
import { planStage } from '../stage/plan.ts';
import { momentOf, type StagePosition } from '../stage/playback.ts';
import type { Stage } from '../stage/stage.ts';
import { drawSequence } from './draw-sequence.ts';
import type { SequenceExcerpt } from './sequence.ts';

/** On the site a chart lies on a panel; here it lies on the ground. */
const rules = [...styleRules, ...stageRules, ...chartRules, when('gap', { fill: ink('ground') })];
/** How far a chart may shrink before it is hard to read. */
const minScale = 0.82;
const [phoneColumn, widestColumn] = [343, 750];

export function stageDrawing(stage: Stage, position: StagePosition, size: DrawingSize): PageDrawing {
  const width = pageRooms[size].width + 20;
  // With no height, a plan has the shortest wires, which leave no room for several messages.
  const height = planStage(stage, { width, height: 0 }).height + 90;
  const plan = planStage(stage, { width, height });
  const top = Math.min(...[...plan.frames.values()].map(({ y }) => y)) * Number(!plan.isAcross);
  const { step, now } = momentOf(stage, position);
  return {
    view: { x: 0, y: top, width, height: plan.height - 2 * top },
    shapes: pinned(pictureOf(stage, plan, position).shapes),
    rules,
    description: [step.text, ...describeStage(stage, now)].join(' '),
  };
}

/** @param step the one to mark, if any. */
export function sequenceDrawing(excerpt: SequenceExcerpt, step: number | undefined, size: DrawingSize): PageDrawing {
  const { width } = pageRooms[size];
  const { height, ...drawn } = drawSequence(excerpt, width, step === undefined ? undefined : step - excerpt.first);
  const description = excerpt.rows.map((row) => row.step.text).join(' ');
  return withFootnote({ view: { x: 0, y: 0, width, height }, ...drawn, rules, description }, excerpt.omitted);
}

/** Draws the states that a run uses, and who is in them. */
export function chartDrawing(chart: Chart, place: ChartPlace, size: DrawingSize): PageDrawing {
  const scene = sceneOf(chart, place);
  const [used, all] = [scene.states.length, chart.states.length];
  const note = `The ${machineTitle(place.machine)} machine${used < all ? `: ${used} of its ${all} states` : ''}.`;
  return withFootnote(fitted(layoutsOf(chart, scene), size, describeScene(scene)), note);
}

/** Draws a machine without a run: all of it if that can be read on a phone, or else the largest layout that can. */
export function machineDrawing(chart: Chart, size: DrawingSize): PageDrawing {
  const whole = drawWhole(chart.whole, []);
  const description = describeWhole(chart.whole);
  if (fitsPhone(whole))
    return withFootnote(
      fitted({ wide: whole, narrow: whole }, size, description),
      `${initialMark}marks where it starts.`,
    );
  const scenes = chart.parts.map(({ wide }) => sceneWithoutRun(chart, useIn(wide)));
  const scene = scenes.findLast((larger) => fitsPhone(layoutsOf(chart, larger).narrow)) ?? scenes[0]!;
  const { states, arrows } = scene.use;
  const share = (shown: unknown[], all: unknown[]) =>
    `${shown.length < all.length ? `${shown.length} of` : 'all'} ${all.length}`;
  const counts = `${share(states, chart.states)} main states and ${share(arrows, chart.arrows)} transitions`;
  const note = `Starts in “${chart.states[0]!.words}”. Shows ${counts}, with one event for each.`;
  return withFootnote(fitted(layoutsOf(chart, scene), size, description), note);
}

function fitsPhone({ view }: ChartDrawing): boolean {
  return view.width * minScale <= phoneColumn;
}

function layoutsOf(chart: Chart, scene: ChartScene): Record<DrawingSize, ChartDrawing> {
  const [across, down] = [drawChart(chart, scene, Infinity), drawChart(chart, scene, 0)];
  const narrow = down.view.width < across.view.width ? down : across;
  return { wide: across.view.width * minScale > widestColumn ? narrow : across, narrow };
}

/** Centres a chart. A page shows the narrow one wherever the wide one would shrink too much. */
function fitted(layouts: Record<DrawingSize, ChartDrawing>, size: DrawingSize, sentences: string[]): PageDrawing {
  const { view, shapes } = layouts[size];
  const width = Math.max(view.width, pageRooms[size].width);
  return {
    view: { ...view, x: view.x - (width - view.width) / 2, width },
    shapes,
    rules,
    description: sentences.join(' '),
    minWideColumn: Math.round(layouts.wide.view.width * minScale),
  };
}

export function withFootnote(drawing: PageDrawing, note: string): PageDrawing {
  const { x, y, width, height } = drawing.view;
  const canvas = { shapes: [...drawing.shapes] };
  const lines = wrapLines(note, width, 12);
  for (const [i, text] of lines.entries())
    placeText(canvas, 'done', text, 12, [x + width / 2, y + height + 22 + 15 * i, 'middle']);
  const view = { x, y, width, height: height + 10 + 15 * lines.length };
  return { ...drawing, view, shapes: pinned(canvas.shapes), description: `${drawing.description} ${note}` };
}

/** Fixes the width of Latin text, so that it stays in its box on a computer that has only a wider face. */
function pinned(shapes: readonly Shape[]): Shape[] {
  return shapes.map((shape) => {
    if (shape.is !== 'text' || shape.width || !/^[ -ſ‘-”]{4,}$/.test(shape.text)) return shape;
    return { ...shape, width: px(textWidth(shape.text, shape.size, shape.look.includes('strong'))) };
  });
}
