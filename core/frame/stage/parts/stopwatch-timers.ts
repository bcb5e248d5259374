/** A dial for each timer that might end a call. The one that has fired stands out. */

import type { Box } from '../../figure/shape.ts';
import { divide } from '../divide.ts';
import { seconds } from '../pen.ts';
import { baseline, centreOf, inset, type Scene, writeFitting } from '../scene.ts';
import type { PartOf } from '../stage.ts';
import { type CallTimer, callTimers } from './call-timers.ts';

export function drawTimers(scene: Scene, part: PartOf<'stopwatch'>, room: Box): void {
  const timers = callTimers(part, scene.now);
  const cells = divide(room, Array<number>(timers.length).fill(1), scene.plan.isTight ? 4 : 12);
  for (const [index, timer] of timers.entries()) drawTimer(scene, timer, cells[index]!);
}

function drawTimer(scene: Scene, { names, notes, lengthMs, runMs, tone, hasFired }: CallTimer, cell: Box): void {
  const { pen, plan } = scene;
  const size = plan.isTight ? 13 : 16;
  const margin = plan.isTight ? 12 : 17;
  const centre = centreOf(cell);
  const radius = Math.min(cell.width / 2 - 8, cell.height / 2 - 2 * margin - 2);
  const write = (texts: string[], y: number, look: string) =>
    writeFitting(scene, texts, [centre[0], baseline(y, size), 'middle'], { look, size, width: cell.width - 8 });
  pen.rect(hasFired ? 'grip' : 'box', inset(cell, 1), 10);
  write(names, cell.y + margin, 'strong ink');
  if (lengthMs > 0) pen.dial(tone, centre, radius, runMs / lengthMs, seconds(lengthMs));
  else pen.dot('dashed', centre, radius);
  write(notes, cell.y + cell.height - margin, tone === 'done' ? '' : `strong ${tone}`);
}
