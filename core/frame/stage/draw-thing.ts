/** A value that is written on a disk or a parcel. */
import { type Box, px, textWidth, wrapLines } from '../figure/shape.ts';
import type { Pen } from './pen.ts';
import { baseline, centreOf, inset, type Scene, writeFitting } from './scene.ts';
import type { Status } from './stage.ts';

export function drawThing(scene: Scene, on: 'disk' | 'parcel', value: Status & { note?: string }, room: Box): void {
  const box = inset(room, Math.max(1, (room.width - 190) / 2), Math.max(1, (room.height - 124) / 2));
  const look = value.tone === 'done' ? 'paper' : `ground ${value.tone}`;
  scene.pen.layer();
  const front = (on === 'disk' ? drawDisk : drawParcel)(scene.pen, look, box);
  const [[x, y], width] = [centreOf(front), front.width - 6];
  const noteHeight = value.note === undefined || front.height < 28 ? 0 : front.height < 50 ? 14 : 19;
  const free = front.height - noteHeight;
  const sizes = value.text.length <= 3 ? [40, 28, 20] : [20, 16];
  const size = sizes.find((own) => own <= free && textWidth(value.text, own) <= width) ?? 13;
  const wrapped = wrapLines(value.text, width * 1.1, size);
  const lines = wrapped.length * size <= free ? wrapped : [value.short ?? value.text];
  const top = y - (lines.length * (size + 1) + noteHeight) / 2;
  const lettering = { look: `strong ${value.tone === 'harm' ? 'harm' : 'ink'}`, size, width };
  for (const [row, text] of lines.entries())
    writeFitting(scene, [text], [x, baseline(top + (row + 0.5) * (size + 1), size), 'middle'], lettering);
  const noteY = top + lines.length * (size + 1) + noteHeight - 2;
  if (noteHeight > 0)
    writeFitting(scene, [value.note], [x, noteY, 'middle'], { look: 'ink', size: scene.plan.sizes.text, width });
}

/** @returns its front. */
function drawDisk(pen: Pen, look: string, { x, y, width, height }: Box): Box {
  const rim = height / 10;
  const half = (across: number) => `a${px(width / 2)} ${px(rim)} 0 0 0 ${px(across)} 0`;
  const [start, side] = [`M${px(x)} ${px(y + rim)}`, px(height - 2 * rim)];
  pen.path(look, `${start}v${side}${half(width)}v${-side}`);
  pen.path(look, `${start}${half(width)}${half(-width)}`);
  return { x, y: y + 2 * rim, width, height: height - 2.4 * rim };
}

/** @returns its front. */
function drawParcel(pen: Pen, look: string, { x, y, width, height }: Box): Box {
  const [lid, middle] = [height / 5, x + width / 2];
  const front = { x, y: y + lid, width, height: height - lid };
  pen.polygon(`${look} round`, [x, front.y], [x + lid, y], [x + width - lid, y], [x + width, front.y]);
  pen.rect(look, front, 2);
  pen.bar('pale done', middle - lid / 2, y, lid, lid * 1.3);
  return front;
}
