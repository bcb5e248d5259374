/** Statecharts as drawings of a fixed width, for static pages. */
import { type Chart, initialMark } from '../chart/chart.ts';
import {
  type ChartPlace,
  type ChartScene,
  describeScene,
  describeWhole,
  sceneOf,
  sceneWithoutRun,
} from '../chart/scene.ts';
import { type ChartDrawing, drawChart, layoutOf } from '../chart/draw-chart.ts';
import { drawWhole } from '../chart/draw-whole.ts';
import { outlineWith } from '../chart/outline.ts';
import { machineTitle } from '../chart/words.ts';
import { type DrawingSize, type PageDrawing, pageRooms } from '../figure/in-page.ts';
import type { Box } from '../figure/shape.ts';
import { markOf } from '../stage/pen.ts';
import { rules, withFootnote } from './drawings.ts';

/** How far a chart may shrink before it is hard to read. */
const minScale = 0.82;
const phoneColumn = 343;
const chartWidths = { wide: 680, narrow: 380 };
/** A chart without a run shows at most this many arrows. */
const mostArrows = 12;

/** Draws the states that a run uses, and who is in them. */
export function chartDrawing(chart: Chart, place: ChartPlace, size: DrawingSize): PageDrawing {
  const scene = sceneOf(chart, place);
  const [used, all] = [scene.states.length, chart.states.length];
  const marks = new Set(place.machine.actors.map(({ box, name }) => `${markOf(place.stage, box).letter}: ${name}`));
  const key = scene.isSolo || scene.outline.isCounted ? '' : ` ${[...marks].join(', ')}.`;
  const note = `The ${machineTitle(place.machine)} machine${used < all ? `: ${used} of its ${all} states` : ''}.${key}`;
  return withFootnote(fitted(drawChart(scene, roomFor(scene, size), place.stage), size, describeScene(scene)), note);
}

/** Draws a machine without a run: all of it if that can be read on a phone, or else its main states and most usual arrows. */
export function machineDrawing(chart: Chart, size: DrawingSize): PageDrawing {
  const whole = drawWhole(chart.whole, []);
  const description = describeWhole(chart.whole);
  const reduced = reducedChart(chart);
  if (!reduced)
    return withFootnote(fitted(whole, size, description, whole.view.width), `${initialMark}marks where it starts.`);
  const { scene, note } = reduced;
  return withFootnote(fitted(drawChart(scene, roomFor(scene, size)), size, description), note);
}

/** @returns the part of a machine to show, and a note that says how much that is; undefined if all of it fits. */
export function reducedChart(chart: Chart): { scene: ChartScene; note: string } | undefined {
  if (fitsPhone(drawWhole(chart.whole, []))) return undefined;
  const wanted = chart.arrows.length > mostArrows ? chart.usualArrows || mostArrows : mostArrows;
  const scenes = chart.arrows
    .slice(0, Math.min(wanted, mostArrows))
    .map((_, last) => sceneWithoutRun(outlineWith(chart, chart.arrows.slice(0, last + 1))));
  const isLegible = (larger: ChartScene) =>
    (['narrow', 'wide'] as const).every((form) => layoutOf(larger, roomFor(larger, form)).unlabelled === 0);
  const scene = scenes.findLast(isLegible) ?? sceneWithoutRun(outlineWith(chart, []));
  const { states, arrows } = scene.outline;
  const share = (shown: unknown[], all: unknown[]) =>
    `${shown.length < all.length ? `${shown.length} of` : 'all'} ${all.length}`;
  const counts = `${share(states, chart.states)} main states and ${share(arrows, chart.arrows)} transitions`;
  const note = `Starts in “${chart.states[0]!.words}”. Shows ${counts}, with one event for each.`;
  return { scene, note };
}

function fitsPhone({ view }: ChartDrawing): boolean {
  return view.width * minScale <= phoneColumn;
}

/** A page has no limit on height, so a chart gets as much as its labels need. */
function roomFor(scene: ChartScene, size: DrawingSize): Box {
  return { x: 0, y: 0, width: chartWidths[size], height: 130 * Math.ceil(scene.states.length / 2 + 1) };
}

/** Centres a chart. A page shows the narrow one wherever the wide one would shrink too much. */
function fitted(
  { view, shapes }: ChartDrawing,
  size: DrawingSize,
  sentences: string[],
  wideWidth = chartWidths.wide,
): PageDrawing {
  const width = Math.max(view.width, pageRooms[size].width);
  return {
    view: { ...view, x: view.x - (width - view.width) / 2, width },
    shapes,
    rules,
    description: sentences.join(' '),
    minWideColumn: Math.round(wideWidth * minScale),
  };
}
