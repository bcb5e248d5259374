import { ink, type StyleRule, when } from '../shapes/looks.ts';
import type { Shape } from '../shapes/shape.ts';
import { type Canvas, line } from '../shapes/canvas.ts';
import { drawBars, layOutBars } from './bars.ts';
import { drawCauseNotes, drawRaceBars, drawTints } from './draw-frames.ts';
import { drawDelays } from './draw-message.ts';
import { drawOutcomes } from './draw-outcomes.ts';
import { drawRows } from './draw-rows.ts';
import { drawHeads, planHeads } from './heads.ts';
import { fonts } from './measure.ts';
import { placeLifelines } from './place-lifelines.ts';
import { rowTimes } from './row-times.ts';
import type { SequenceSheet } from './sequence-sheet.ts';
import { outcomesOf, type Sequence } from './sequence.ts';
import { blockOf, drawBlock } from './text-block.ts';

/** The looks that only a sequence diagram has. */
export const sequenceRules: readonly StyleRule[] = [
  // Hinting would change a line's natural width, which its pin would then stretch.
  { of: 'text', sets: { 'text-rendering': 'geometricPrecision' } },
  when('quiet', { '--c': ink('soft'), '--i': ink('ink') }),
  when('slender', { 'stroke-width': '1.5' }),
  when('thinnest', { 'stroke-width': '1' }),
  when('edged', { stroke: ink('c') }),
  when('faint', { fill: ink('c'), 'fill-opacity': '.1' }),
  when('italic', { 'font-style': 'italic' }),
];

export interface DrawnSequence {
  shapes: Shape[];
  height: number;
  /** One for each row. */
  places: readonly { top: number; bottom: number }[];
  /** The names above the lifelines, which are also among the `shapes`. */
  names: { shapes: Shape[]; top: number; bottom: number };
}

/** A longer time, such as `10 min 5 s`, takes two lines. */
const mostTimeWidth = 44;

/** Frames and tints reach a few pixels beyond `width`, into the drawing's margin. */
export function drawSequence(sequence: Sequence, width: number): DrawnSequence {
  const times = rowTimes(sequence).map((time) =>
    time === undefined
      ? undefined
      : blockOf(time, sequence.clockMs === undefined && sequence.times ? mostTimeWidth : width, fonts.small),
  );
  const left = times.reduce((most, time) => Math.max(most, time ? time.width + 5 : 0), 0);
  const bars = layOutBars(sequence);
  const heads = planHeads(sequence, left, width);
  const lifelines = placeLifelines(sequence, bars, heads.leastGaps, left, width);
  const behind: Canvas = { shapes: [] };
  const sheet: SequenceSheet = {
    shapes: [],
    masks: { shapes: [] },
    tints: { shapes: [] },
    left,
    right: width,
    lifelines,
    reach: () => 0,
    y: 0,
  };
  if (sequence.heading) drawOutcomes(sheet, [{ text: sequence.heading, look: 'plain' }]);
  drawCauseNotes(sheet, sequence);
  if (sheet.y > 0) sheet.y += 10;
  const top = sheet.y;
  const firstName = sheet.shapes.length;
  const tops = drawHeads(sheet, heads, true);
  const names = { shapes: sheet.shapes.slice(firstName), top, bottom: sheet.y };
  const places = drawRows(sheet, sequence, heads, bars);
  const end = places.at(-1)?.barsTo ?? sheet.y;
  for (const [index, x] of [...lifelines.values()].entries()) line(behind, 'wire', [x, tops[index]!], [x, end]);
  for (const [index, time] of times.entries())
    if (time) drawBlock(sheet, 'done', time, [0, places[index]!.anchor - time.height / 2, 'start']);
  drawBars(behind, bars, sheet, places);
  drawDelays(behind, sheet, sequence, places);
  drawTints(sheet, sequence, places);
  drawRaceBars(sheet, sequence, places);
  const outcomes = outcomesOf(sequence);
  if (outcomes.length > 0) sheet.y += 8;
  drawOutcomes(sheet, outcomes);
  return {
    shapes: [behind, sheet.masks, sheet.tints, sheet].flatMap((layer) => layer.shapes),
    height: sheet.y,
    places,
    names,
  };
}
