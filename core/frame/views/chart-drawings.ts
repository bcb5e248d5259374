/** Statecharts as drawings of a fixed width, for static pages. */
import type { ChartGraph } from '../chart/chart.ts';
import { columnLayout } from '../chart/column-layout.ts';
import { describeDiagram, type PlacedDiagram } from '../chart/diagram.ts';
import { diagramText, padding } from '../chart/diagram-text.ts';
import { drawChart } from '../chart/draw-chart.ts';
import { drawDiagram, pinnedWithCode, viewOf } from '../chart/draw-diagram.ts';
import { type ChartPlace, type ChartScene, describeScene, sceneOf } from '../chart/scene.ts';
import { machineTitle } from '../chart/words.ts';
import { type DrawingSize, type PageDrawing, pageRooms } from '../figure/in-page.ts';
import { type Box, fillLines, pinned } from '../figure/shape.ts';
import { markOf, Pen } from '../stage/pen.ts';
import { rules, withFootnote } from './drawings.ts';

/** How far a chart may shrink before it is hard to read. */
const minScale = 0.82;
const phoneColumn = 343;
const chartWidths = { wide: 680, narrow: 380 };
/** With its margins, it fills a phone's column. */
const narrowColumn = 319;

/** Draws the states that a run uses, and who is in them. */
export function chartDrawing(chart: ChartGraph, place: ChartPlace, size: DrawingSize): PageDrawing {
  const scene = sceneOf(chart, place);
  const [used, all] = [scene.states.length, chart.states.length];
  const marks = new Set(place.machine.actors.map(({ box, name }) => `${markOf(place.stage, box).letter}: ${name}`));
  const key = scene.isSolo || scene.outline.isCounted ? '' : ` ${[...marks].join(', ')}.`;
  const note = `The ${machineTitle(place.machine)} machine${used < all ? `: ${used} of its ${all} states` : ''}.${key}`;
  const { view, shapes } = drawChart(scene, roomFor(scene, size), place.stage);
  const description = describeScene(scene).join(' ');
  const minWideColumn = Math.round(chartWidths.wide * minScale);
  return withFootnote(centred({ view, shapes, rules, description, minWideColumn }, pageRooms[size].width), note);
}

/** Draws one of our machines without a run. Where its layout would shrink too much on a phone, its states form one column. */
export function machineDrawing(overview: PlacedDiagram, size: DrawingSize): PageDrawing {
  const { diagram, layout } = overview;
  const isColumn = size === 'narrow' && !fits(overview, size);
  const drawing = diagramDrawing(isColumn ? columnLayout(diagram, narrowColumn) : overview);
  const minWideColumn = Math.round(Math.min(viewOf(layout).width, chartWidths.wide) * minScale);
  return withNote(centred({ ...drawing, minWideColumn }, pageRooms[size].width), diagram.note);
}

/** Whether a diagram can still be read once it has shrunk to a page's column. */
export function fits({ layout }: PlacedDiagram, size: DrawingSize): boolean {
  return viewOf(layout).width * minScale <= (size === 'wide' ? chartWidths.wide : phoneColumn);
}

export function diagramDrawing(placed: PlacedDiagram): PageDrawing {
  const { view, shapes } = drawDiagram(placed);
  return { view, shapes: pinnedWithCode(shapes), rules, description: describeDiagram(placed.diagram).join(' ') };
}

function withNote(drawing: PageDrawing, note: string | undefined): PageDrawing {
  if (note === undefined) return drawing;
  const { x, y, width, height } = drawing.view;
  const { size, line } = diagramText;
  const lines = fillLines(note, width - 2 * padding.x, size);
  const pen = new Pen();
  for (const [row, text] of lines.entries())
    pen.text('', [x + padding.x, y + height + (row + 1.3) * line], text, size, 'start');
  return {
    ...drawing,
    view: { x, y, width, height: height + (lines.length + 1) * line },
    shapes: [...drawing.shapes, ...pinned(pen.shapes)],
    description: `${drawing.description} ${note}`,
  };
}

/** A page has no limit on height, so a chart gets as much as its labels need. */
function roomFor(scene: ChartScene, size: DrawingSize): Box {
  return { x: 0, y: 0, width: chartWidths[size], height: 130 * Math.ceil(scene.states.length / 2 + 1) };
}

/** Widens a small drawing, which a page would otherwise enlarge. */
function centred(drawing: PageDrawing, leastWidth: number): PageDrawing {
  const { view } = drawing;
  const width = Math.max(view.width, leastWidth);
  return { ...drawing, view: { ...view, x: view.x - (width - view.width) / 2, width } };
}
