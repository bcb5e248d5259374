/** The clients who look a service up, and what they get. */
import { formatDuration } from '../../../../text/duration.ts';
import { type Box, px, wrapLines } from '../../../shapes/shape.ts';
import type { Point } from '../../../shapes/canvas.ts';
import { stack } from '../divide.ts';
import { centreOf, middleOf, type Scene } from '../scene.ts';
import type { PartOf, Status } from '../../stage.ts';
import { indexAt, valueAt } from '../../track.ts';
import type { PartKind } from './kind.ts';

/** All clients read the same list, so the run's one lookup stands for several. */
const people = 3;
const lineHeight = 17;

export const lookupsPart: PartKind<PartOf<'lookups'>> = {
  draw: drawLookups,
  describe: (part, now) => valueAt(part.result, now)?.text,
  room: () => ({ weight: 4 }),
};

function drawLookups(scene: Scene, { result }: PartOf<'lookups'>, room: Box): void {
  const { pen, plan, now } = scene;
  const [sinceMs = 0, , status] = result[indexAt(result, now)] ?? [];
  const size = plan.isTight ? 13 : 16;
  const words = { ...room, y: room.y + room.height - 3 * lineHeight, height: 3 * lineHeight };
  const crowd = { ...room, height: room.height - words.height - 4 };
  if (crowd.height > 60)
    for (const seat of stack(crowd, Array<number>(people).fill(1), 4))
      drawPerson(scene, centreOf(seat), Math.min(seat.height * 0.42, seat.width * 0.27), status);
  if (!status) return;
  const seconds = Math.round((now.atMs - sinceMs) / 1000);
  const lines = wrapLines(status.text, room.width * 1.15, size);
  for (const [index, text] of lines.entries())
    pen.text(`strong ${status.tone}`, [middleOf(room), words.y + (index + 0.5) * lineHeight], text, size);
  if (status.tone !== 'holds' && seconds > 0 && lines.length < 3) {
    const at: Point = [middleOf(room), words.y + (lines.length + 0.6) * lineHeight];
    pen.text(status.tone, at, `for ${formatDuration(seconds * 1000)}`);
  }
}

/** A head and shoulders, with a sign for what the lookup has given them. */
function drawPerson({ pen }: Scene, [middle, y]: Point, reach: number, status: Status | undefined): void {
  const tone = status?.tone ?? 'done';
  const x = middle - reach * 0.45;
  const half = px(reach * 0.75);
  pen.dot(`ground ${tone}`, [x, y - reach * 0.38], reach * 0.42);
  pen.path(`ground round ${tone}`, `M${px(x - half)} ${px(y + reach * 0.92)}a${half} ${half} 0 0 1 ${2 * half} 0z`);
  if (!status) return;
  const sign: Point = [x + reach * 1.25, y - reach * 0.25];
  if (tone === 'holds') pen.tick('line thick round holds', sign, reach * 0.36);
  else pen.text(`strong ${tone}`, sign, status.isFalse ? '!' : '?', Math.max(13, Math.round(reach * 1.2)));
}
