import type { Tone } from '../../../timeline/timeline.ts';
import type { Box } from '../../../shapes/shape.ts';
import { type Point, rect } from '../../../shapes/canvas.ts';
import { codeAdvance } from './plan-code.ts';
import { baseline, drawTag, fitting, type Scene, writeStretched } from '../scene.ts';
import type { CodeLine, StageListing } from '../../stage.ts';
import { hasHappened } from '../../track.ts';

/** @returns the listing's blame once the harm has happened. */
export function blameNow({ blame }: StageListing, { now }: Scene): StageListing['blame'] {
  return hasHappened(blame?.from, now) ? blame : undefined;
}

export function codeWidthOf({ plan }: Scene, text: string): number {
  return text.length * plan.sizes.code * codeAdvance;
}

/** A line that lacks room is condensed down to this, which fits a lesson's longest on a phone. A reader's own can be longer. */
const narrowestAdvance = 0.44;

/** Writes a line of code, centred on `y`, with its changed part marked. @returns where it ends. */
export function drawCode(scene: Scene, { text, changed }: CodeLine, [x, y]: Point, room: number, look: string): number {
  const size = scene.plan.sizes.code;
  const letters = Math.floor(room / (size * narrowestAdvance));
  const shown = text.length > letters ? `${text.slice(0, Math.max(0, letters - 1))}…` : text;
  const letter = Math.max(size * narrowestAdvance, Math.min(size * codeAdvance, room / Math.max(1, shown.length)));
  if (changed && changed[0] < shown.length) {
    const [from, to] = [Math.max(changed[0], shown.search(/\S/)), Math.min(changed[1], shown.length)];
    const height = Math.min(size + 5, scene.plan.sizes.line);
    // An outline would run through the brackets beside it.
    const mark = { x: x + from * letter, y: y - height / 2, width: (to - from) * letter, height };
    rect(scene, 'under holds', mark, 2);
    rect(scene, 'fill holds', { ...mark, y: mark.y + height - 1.5, height: 1.5 });
  }
  const lettering = { look: `mono ${changed ? 'ink' : look}`, size, width: shown.length * letter };
  writeStretched(scene, shown, [x, baseline(y, size)], lettering);
  return x + shown.length * letter;
}

/** Highlights a line. The line at fault is outlined as well, so that colour isn't the only cue. */
export function drawHighlight(scene: Scene, row: Box, tone: Tone, isBlamed = false): void {
  rect(scene, isBlamed ? 'ground harm' : `tint ${tone}`, row, 4);
}

/** Says what is wrong with the line at fault, as a compiler would. */
export function drawBlameNote(
  scene: Scene,
  note: string,
  [x, y]: Point,
  room: number,
  arrow: '↑' | '←',
  culprit?: string,
): void {
  const named = culprit === undefined ? [] : [`${arrow} ${culprit}: ${note}`];
  drawTag(scene, fitting([...named, `${arrow} ${note}`], room - 12, 13), 'harm', [x, y]);
}
