import { type DrawingSize, type PageDrawing, pageRooms } from '../shapes/in-page.ts';
import { type Canvas, rect } from '../shapes/canvas.ts';
import { withFootnote } from '../shapes/footnote.ts';
import { rules } from '../stage/paint/rules.ts';
import { describeSequence } from './describe-sequence.ts';
import { type DrawnSequence, drawSequence, sequenceRules } from './draw-sequence.ts';
import type { Sequence } from './sequence.ts';

/** @param marked the first and the last row to highlight. */
type SequenceDrawings = (size: DrawingSize, marked?: readonly [number, number]) => PageDrawing;

interface Unmarked {
  drawing: PageDrawing;
  places: DrawnSequence['places'];
  /** Only the names above the lifelines, for a page to keep in view. */
  names: PageDrawing;
}

/** The fifth and the sixth column each widen a drawing by this much. A page then scales it down a little. */
const extraWidth: Readonly<Record<DrawingSize, number>> = { wide: 50, narrow: 24 };

/** Each size is laid out once, however many stops are drawn. */
export function sequenceDrawings(sequence: Sequence): SequenceDrawings {
  const drawn: Partial<Record<DrawingSize, Unmarked>> = {};
  return (size, marked) => {
    const { drawing, places } = (drawn[size] ??= unmarked(sequence, size));
    if (!marked) return drawing;
    const marker: Canvas = { shapes: [] };
    const y = places[marked[0]]!.top + 1;
    rect(
      marker,
      'hollow calls',
      { x: -7, y, width: drawing.view.width + 14, height: places[marked[1]]!.bottom - y },
      6,
    );
    return { ...drawing, shapes: [...marker.shapes, ...drawing.shapes], highlight: marker.shapes[0] };
  };
}

function unmarked(sequence: Sequence, size: DrawingSize): Unmarked {
  const width = pageRooms[size].width + extraWidth[size] * sequence.columns.slice(4, 6).length;
  return sequenceAtWidth(sequence, width);
}

export function sequenceAtWidth(sequence: Sequence, width: number): Unmarked {
  const { height, shapes, places, names } = drawSequence(sequence, width);
  const drawing: PageDrawing = {
    view: { x: 0, y: 0, width, height },
    shapes,
    rules: [...rules, ...sequenceRules],
    description: describeSequence(sequence),
  };
  return {
    drawing: sequence.omitted === undefined ? drawing : withFootnote(drawing, sequence.omitted),
    places,
    names: {
      ...drawing,
      view: { x: 0, y: names.top, width, height: names.bottom - names.top },
      shapes: names.shapes,
      description: '',
    },
  };
}
