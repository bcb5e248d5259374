/** A value that is written on a thing. */
import { type Box, px, textWidth, wrapLines } from '../../../shapes/shape.ts';
import type { Point } from '../../../shapes/canvas.ts';
import type { Pen } from '../pen.ts';
import { baseline, centreOf, fitsIn, inset, type Scene, writeFitting } from '../scene.ts';
import type { StageThing, Status } from '../../stage.ts';

/** Each `draw` returns the room for the words. With less than its least height, a value goes without its thing. */
export const things = {
  disk: { draw: drawDisk, width: 190, least: 24, height: 124 },
  parcel: { draw: drawParcel, width: 150, least: 24, height: 104 },
  phone: { draw: drawPhone, width: 104, least: 100, height: 184 },
  key: { draw: drawKey, width: 190, least: 20, height: 124 },
};

type Inscription = Status & { note?: string; was?: string; isStruck?: boolean | undefined };

/** @returns the place that a thing takes in a room. */
export function thingBox(on: StageThing, room: Box): Box {
  const { width, height } = things[on];
  return inset(room, Math.max(1, (room.width - width) / 2), Math.max(1, (room.height - height) / 2));
}

export function drawThing(scene: Scene, on: StageThing, value: Inscription, room: Box): void {
  const look = value.tone === 'done' ? 'paper' : `ground ${value.tone}`;
  scene.pen.layer();
  const front = things[on].draw(scene.pen, look, thingBox(on, room));
  if (value.was !== undefined) return drawReplaced(scene, value.was, value.text, front);
  const [[x, y], width] = [centreOf(front), front.width - 6];
  const noteHeight = value.note === undefined || front.height < 28 ? 0 : front.height < 50 ? 14 : 19;
  const free = front.height - noteHeight;
  const sizes = value.text.length <= 3 ? [40, 28, 20] : [19, 16];
  const wrapped = (size: number) => wrapLines(value.text, width * 1.04, size);
  const fits = (size: number) =>
    wrapped(size).length * (size + 2) <= free + 2 &&
    value.text.split(' ').every((word) => textWidth(word, size) <= width);
  const size = sizes.find(fits) ?? 13;
  const lines = fits(size) ? wrapped(size) : [value.short ?? value.text];
  const top = y - (lines.length * (size + 2) + noteHeight) / 2;
  const ink = value.tone === 'harm' ? 'harm' : 'ink';
  const lettering = { look: `strong ${value.isStruck ? 'struck' : ink}`, size, width };
  for (const [row, text] of lines.entries())
    writeFitting(scene, [text], [x, baseline(top + (row + 0.5) * (size + 2), size), 'middle'], lettering);
  const noteY = top + lines.length * (size + 2) + noteHeight - 2;
  if (noteHeight > 0)
    writeFitting(scene, [value.note], [x, noteY, 'middle'], { look: 'ink', size: scene.plan.sizes.text, width });
}

function drawReplaced(scene: Scene, was: string, text: string, front: Box): void {
  const [x, y] = centreOf(front);
  const width = front.width / 2 - 6;
  const sizes = [28, 17].filter((own) => own * 1.5 <= front.height);
  const size = sizes.find((own) => fitsIn(was, width, own) && fitsIn(text, width, own, true)) ?? 13;
  const level = baseline(y, size);
  writeFitting(scene, [was], [x, level, 'end'], { look: 'struck', size, width });
  writeFitting(scene, [text], [x + size / 4, level], { look: 'strong ink', size, width });
}

function drawDisk(pen: Pen, look: string, { x, y, width, height }: Box): Box {
  const rim = height / 10;
  const half = (across: number) => `a${px(width / 2)} ${px(rim)} 0 0 0 ${px(across)} 0`;
  const [start, side] = [`M${px(x)} ${px(y + rim)}`, px(height - 2 * rim)];
  pen.path(look, `${start}v${side}${half(width)}v${-side}`);
  pen.path(look, `${start}${half(width)}${half(-width)}`);
  return { x, y: y + 2 * rim, width, height: height - 2.4 * rim };
}

function drawParcel(pen: Pen, look: string, { x, y, width, height }: Box): Box {
  const [lid, middle] = [height / 5, x + width / 2];
  const front = { x, y: y + lid, width, height: height - lid };
  pen.polygon(`${look} round`, [x, front.y], [x + lid, y], [x + width - lid, y], [x + width, front.y]);
  pen.rect(look, front, 2);
  pen.bar('pale done', middle - lid / 2, y, lid, lid * 1.3);
  return front;
}

function drawPhone(pen: Pen, look: string, box: Box): Box {
  const screen = inset(box, 4, 14);
  pen.rect('grip', box, 12);
  pen.rect(look, screen, 3);
  return screen;
}

/** A key that isn't there is only an outline. */
function drawKey(pen: Pen, look: string, box: Box): Box {
  const isTall = box.height >= 100;
  const unit = isTall ? Math.min(6, (box.width - 8) / 20) : Math.min(3.5, box.height / 9, box.width / 60);
  const [x, y] = isTall ? [box.x + box.width / 2 - 10 * unit, box.y + box.height / 4] : [box.x, box.y + box.height / 2];
  drawKeyShape(pen, look === 'paper' ? 'dashed' : `${look} medium round`, [x, y], unit);
  if (!isTall) return { ...box, x: x + 20 * unit, width: box.width - 20 * unit };
  return { ...box, y: box.y + box.height / 2, height: box.height / 2 };
}

/** It is 20 units long from the point, and 8 high. */
export function drawKeyShape(pen: Pen, look: string, [x, y]: Point, unit: number): void {
  const scaled = (...lengths: number[]) => lengths.map((length) => px(length * unit)).join(' ');
  const blade = scaled(11, 0, 1, 1, -1, 1, 0, 3, -2, 0, 0, -3, -1.5, 0, 0, 2, -2, 0, 0, -2, -5.5, 0);
  pen.path(look, `M${px(x + 8 * unit)} ${px(y - unit)}l${blade}a${scaled(4, 4)} 0 1 1 ${scaled(0, -2)}z`);
  pen.dot('paper', [x + 3 * unit, y], unit);
}
