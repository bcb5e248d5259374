import type { Figure } from './timeline.ts';
import { type DrawingSize, type PageDrawing, pageRooms } from '../shapes/in-page.ts';
import { explainedShapes, legendFor } from './layout.ts';
import { naturalHeight } from './natural-height.ts';
import { describeInWords } from './timeline-svg.ts';

export function timelineDrawing(figure: Figure, size: DrawingSize, nowMs = figure.endMs): PageDrawing {
  const { width } = pageRooms[size];
  const lanesHeight = naturalHeight(figure, width);
  const legend = legendFor(figure, { width, height: lanesHeight });
  const height = lanesHeight + legend.height;
  return {
    view: { x: 0, y: 0, width, height },
    shapes: explainedShapes(figure, { width, height, nowMs, showsCursor: nowMs < figure.endMs }, legend),
    description: describeInWords(figure, nowMs),
  };
}
