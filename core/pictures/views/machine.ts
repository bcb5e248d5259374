import { columnLayout } from '../statechart/static/column-layout.ts';
import { diagramText, padding } from '../statechart/static/diagram-text.ts';
import { describeDiagram, type PlacedDiagram } from '../statechart/diagram.ts';
import { drawDiagram, pinnedWithCode, viewOf } from '../statechart/static/draw-diagram.ts';
import { type DrawingSize, type PageDrawing, pageRooms } from '../shapes/in-page.ts';
import { fillLines, pinned } from '../shapes/shape.ts';
import { Pen } from '../stage/paint/pen.ts';
import { centred, chartWidths, minScale } from '../statechart/chart-size.ts';
import { rules } from '../stage/paint/rules.ts';
import type { ViewSteps } from './view.ts';

const phoneColumn = 343;
/** With its margins, it fills a phone's column. */
const narrowColumn = 319;

export interface MachineInput {
  /** What the machine is called in a sentence. */
  name: string;
  overview: PlacedDiagram;
}

export function showMachine({ name, overview }: MachineInput): ViewSteps & { title: string } {
  const title = `The ${name} machine`;
  const stops = [{ atMs: 0, time: '', text: `${title}.` }];
  return { title, stops, initial: 0, drawing: (_stop, size) => machineDrawing(overview, size) };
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
