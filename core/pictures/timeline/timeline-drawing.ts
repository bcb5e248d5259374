import type { Timeline } from './timeline.ts';
import { type DrawingSize, type PageDrawing, pageRooms } from '../shapes/in-page.ts';
import { explainedShapes, legendFor } from './layout.ts';
import { naturalHeight } from './natural-height.ts';
import { describeInWords } from './timeline-svg.ts';

export function timelineDrawing(timeline: Timeline, size: DrawingSize, nowMs = timeline.endMs): PageDrawing {
  const { width } = pageRooms[size];
  const lanesHeight = naturalHeight(timeline, width);
  const legend = legendFor(timeline, { width, height: lanesHeight });
  const height = lanesHeight + legend.height;
  return {
    view: { x: 0, y: 0, width, height },
    shapes: explainedShapes(timeline, { width, height, nowMs, showsCursor: nowMs < timeline.endMs }, legend),
    description: describeInWords(timeline, nowMs),
  };
}
