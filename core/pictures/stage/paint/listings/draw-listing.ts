import type { Tone } from '../../../timeline/timeline.ts';
import type { Box } from '../../../shapes/shape.ts';
import { type Point, rect } from '../../../shapes/canvas.ts';
import { codeAdvance } from './plan-code.ts';
import { baseline, drawTag, fitting, type Scene, writeFitting, writeStretched } from '../scene.ts';
import type { CodeLine, StageListing } from '../../stage.ts';
import { hasHappened } from '../../track.ts';

/** @returns the listing's blame once the harm has happened. */
export function blameNow({ blame }: StageListing, { now }: Scene): StageListing['blame'] {
  return hasHappened(blame?.from, now) ? blame : undefined;
}

export function codeWidthOf({ plan }: Scene, text: string): number {
  return text.length * plan.sizes.code * codeAdvance;
}

/** Writes a row of code, centred on `y`, with its changed part marked. @returns where it ends. */
export function drawCode(scene: Scene, { text, changed }: CodeLine, [x, y]: Point): number {
  const size = scene.plan.sizes.code;
  const letter = size * codeAdvance;
  if (changed) {
    const [from, to] = [Math.max(changed[0], text.search(/\S/)), changed[1]];
    const height = Math.min(size + 5, scene.plan.sizes.line);
    // An outline would run through the brackets beside it.
    const mark = { x: x + from * letter, y: y - height / 2, width: (to - from) * letter, height };
    rect(scene, 'under holds', mark, 2);
    rect(scene, 'fill holds', { ...mark, y: mark.y + height - 1.5, height: 1.5 });
  }
  writeStretched(scene, text, [x, baseline(y, size)], { look: 'mono ink', size, width: text.length * letter });
  return x + text.length * letter;
}

/** Writes a row that isn't code, such as a scenario's clause, in the picture's own face. @returns where it ends. */
export function drawWords(scene: Scene, { text }: CodeLine, [x, y]: Point, room: number): number {
  const size = scene.plan.sizes.code;
  const indent = text.search(/\S|$/) * 4;
  const lettering = { look: 'ink', size, width: room - indent };
  return x + indent + writeFitting(scene, [text.trim()], [x + indent, baseline(y, size)], lettering);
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
