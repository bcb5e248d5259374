import type { Timeline } from './timeline.ts';
import { noteRows, noteSizes, type PlannedNote } from './plan-notes.ts';
import { pinned } from '../shapes/shape.ts';
import { type Canvas, line, placeText, rect } from '../shapes/canvas.ts';
import { x, type Sheet } from './sheet.ts';

const { size, lineHeight, padding, gap } = noteSizes;

/** Each note has a line to its time. One that is later than the axis has none. */
export function drawTimelineNotes(sheet: Sheet, timeline: Timeline): void {
  const boxes: Canvas = { shapes: [] };
  for (const { notes, foot, bottom } of noteRows(timeline, sheet.room)) {
    const lefts = leftsOf(sheet, notes);
    for (const [index, { atMs, lines, width, height }] of notes.entries()) {
      if (Math.min(atMs, timeline.endMs) > sheet.nowMs) continue;
      const box = { x: lefts[index]!, y: foot - height, width, height };
      const at = x(sheet, atMs);
      if (atMs <= timeline.endMs) {
        const start = Math.min(Math.max(at, box.x + padding), box.x + width - padding);
        line(sheet, 'line thinly calls', [start, foot], [at, bottom - 4]);
        line(sheet, 'dashed thinly calls', [at, bottom - 4], [at, sheet.plan.bottom]);
      }
      rect(boxes, 'hollow calls', box, 5);
      for (const [row, words] of lines.entries())
        placeText(boxes, 'ink', words, size, [box.x + padding, box.y + (row + 1) * lineHeight + 1.5]);
      sheet.taken.push(box);
    }
  }
  sheet.shapes.push(...pinned(boxes.shapes));
}

/** @returns where the notes of a row begin: each as close to its time as its neighbours and the edges allow. */
function leftsOf(sheet: Sheet, notes: readonly PlannedNote[]): number[] {
  let free = 1;
  const lefts = notes.map(({ atMs, width }) => {
    const left = Math.max(free, x(sheet, atMs) - width / 2);
    free = left + width + gap;
    return left;
  });
  let end = sheet.room.width - 1;
  for (let index = notes.length - 1; index >= 0; index--) {
    lefts[index] = Math.max(0, Math.min(lefts[index]!, end - notes[index]!.width));
    end = lefts[index]! - gap;
  }
  return lefts;
}
