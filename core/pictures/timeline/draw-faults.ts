import { formatRoughDuration } from '../../text/duration.ts';
import type { Timeline } from './timeline.ts';
import { type LanePosition, labelSize } from './plan.ts';
import { type Box, textWidth } from '../shapes/shape.ts';
import { type Canvas, line } from '../shapes/canvas.ts';
import { keepClear, type Sheet, spotsAlong, write, mention, x } from './sheet.ts';

const bracketHeight = 6;

/** A fault is a bracket above its lane, for as long as it lasts. The bracket stays open until the fault is over. */
export function drawFaults(sheet: Sheet, { lane, y }: LanePosition, { endMs }: Timeline): void {
  for (const { fromMs, toMs } of lane.faults ?? []) {
    if (fromMs >= sheet.nowMs) continue;
    const left = x(sheet, fromMs);
    const width = x(sheet, Math.min(toMs, sheet.nowMs)) - left;
    const box = { x: left, y: y - bracketHeight - 1, width, height: bracketHeight };
    drawBracket(sheet, box, toMs <= sheet.nowMs && toMs < endMs);
    sheet.lines.push({ ...box, height: 1 });
  }
}

function drawBracket(canvas: Canvas, { x: left, y, width, height }: Box, isClosed = true): void {
  line(canvas, 'line ink', [left, y + height], [left, y], [left + width, y], [left + width, isClosed ? y + height : y]);
}

export function nameFaults(sheet: Sheet, place: LanePosition, { endMs }: Timeline): void {
  for (const { fromMs, toMs, label, short } of place.lane.faults ?? []) {
    if (fromMs >= sheet.nowMs) continue;
    const length = toMs <= sheet.nowMs && toMs < endMs ? ` for ${formatRoughDuration(toMs - fromMs)}` : '';
    const left = x(sheet, fromMs);
    const right = x(sheet, Math.min(toMs, sheet.nowMs));
    const size = labelSize(sheet, place);
    const base = place.y - bracketHeight - 6;
    const isLabelled = [label + length, (short ?? label) + length, short ?? label].some((text) => {
      const centred = (left + right - textWidth(text, size, true)) / 2;
      const spots = spotsAlong(sheet, [Math.max(left, centred), base], left, right);
      return write(sheet, [text], spots, { size, look: 'strong halo ink', isName: true });
    });
    mention(sheet, {
      look: 'fault',
      text: label + length,
      means: label,
      atMs: fromMs,
      isLabelled,
      draw: (canvas, box) => drawBracket(canvas, { ...box, y: box.y + 3, height: bracketHeight }),
    });
  }
}

/** Notes go above the lane, each on a short pole. */
export function nameNotes(sheet: Sheet, place: LanePosition): void {
  const { lane, y } = place;
  const size = labelSize(sheet, place);
  const notes = lane.notes ?? [];
  for (const { atMs, text, short, shortest } of notes) {
    if (atMs > sheet.nowMs) continue;
    const at = x(sheet, atMs);
    // The longer label yields to the next note.
    const nextMs = Math.min(...notes.map((note) => note.atMs).filter((ms) => ms > atMs));
    const isRoomy =
      short === undefined || nextMs === Infinity || at + 5 + textWidth(text, size, true) + size < x(sheet, nextMs);
    const spots = [[at + 5, y - 5] as const, [at - 5, y - 5, 'end'] as const];
    const texts = isRoomy ? [text, short, shortest] : [short, shortest];
    const box = write(sheet, texts, spots, { size, look: 'strong halo ink', isName: true });
    if (!box) continue;
    keepClear(sheet, box);
    line(sheet, 'line ink', [at, y - size], [at, y]);
  }
}
