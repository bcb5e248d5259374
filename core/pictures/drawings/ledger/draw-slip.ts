/** What a box has made of one request: an icon, a few words, and a note. */
import { type Box, textWidth } from '../../shapes/shape.ts';
import type { Point } from '../../shapes/canvas.ts';
import { drawShelfEntry } from '../../stage/paint/parts/shelf.ts';
import { drawKeyShape } from '../../stage/paint/parts/thing.ts';
import { seconds } from '../../stage/paint/pen.ts';
import { baseline, centreOf, clamp, inset, type Scene, writeFitting } from '../../stage/paint/scene.ts';
import type { SlipContent } from './data.ts';

/** A slip that has a box to itself grows to this height. */
const tallest = { roomy: 280, tight: 200 };

export function drawSlip(scene: Scene, content: SlipContent, room: Box): void {
  const { tone, isBlank, shelf, wait } = content;
  const box = inset(room, 0, Math.max(0, room.height - tallest[scene.plan.isTight ? 'tight' : 'roomy']) / 2);
  const look = isBlank ? `dashed ${tone}` : wait || tone === 'done' ? 'paper' : `ground ${tone}`;
  scene.pen.rect(look, box, scene.plan.isTight ? 5 : 7);
  const inner = inset(box, scene.plan.isTight ? 4 : 6, 1);
  drawSlipContent(scene, content, shelf ? drawShelfEntry(scene, shelf, inner) : inner);
}

export function drawSlipContent(scene: Scene, content: SlipContent, room: Box): void {
  const { icon, wait } = content;
  if (!icon && !wait) return drawWords(scene, content, room);
  if (room.width >= 84 && room.height < 110) {
    const width = Math.min(room.width * 0.32, 50);
    drawIcon(scene, content, { ...room, width });
    return drawWords(scene, content, { ...room, x: room.x + width, width: room.width - width });
  }
  const height = room.height < 52 ? 0 : Math.min(room.height * 0.6, room.height - 34);
  if (height > 0) drawIcon(scene, content, { ...room, y: room.y + 2, height });
  drawWords(scene, content, { ...room, y: room.y + height, height: room.height - height });
}

function drawIcon({ pen, now }: Scene, { icon, wait, tone }: SlipContent, room: Box): void {
  const [x, y] = centreOf(room);
  const radius = Math.min(room.width, room.height) * 0.4;
  if (wait) {
    const leftMs = wait.toMs - now.atMs;
    const time = radius > 22 ? seconds(leftMs) : '';
    return pen.dial(tone, [x, y], radius, clamp(leftMs / (wait.toMs - wait.fromMs), 0, 1), time);
  }
  if (icon === 'key' || icon === 'no-key') {
    const unit = Math.min(room.width / 22, room.height / 10, 5);
    return drawKeyShape(pen, icon === 'key' ? `fill ${tone}` : `line thinly ${tone}`, [x - 10 * unit, y], unit);
  }
  if (radius > 13) pen.dot(`line medium ${tone}`, [x, y], radius);
  if (icon === 'tick') pen.tick(`line round medium ${tone}`, [x, y], Math.max(6, radius * 0.45));
  else pen.text(`strong ${tone}`, [x, y], '?', Math.max(19, Math.round(radius * 1.2)));
}

function drawWords(scene: Scene, { text, short, notes = [], tone, isBlank }: SlipContent, room: Box): void {
  const [x, y] = centreOf(room);
  const hasNote = notes.length > 0 && room.height >= 26;
  const noteSize = room.height > 60 && room.width > 100 ? 15 : 13;
  const free = room.height - (hasNote ? noteSize + 6 : 0);
  const largest = room.height > 120 ? [scene.plan.isTight ? 24 : 40] : [];
  const sizes = isBlank && !hasNote ? [15] : [...largest, ...(scene.plan.isTight ? [17, 15] : [24, 19, 16])];
  const size = sizes.find((own) => own * 1.35 <= free && textWidth(text, own) <= room.width - 6) ?? 13;
  const gap = room.height < 36 ? 0.5 : 4;
  const top = y - (size + (hasNote ? noteSize + gap : 0)) / 2;
  const spot = (middle: number, own: number): [...Point, 'middle'] => [x, baseline(middle, own), 'middle'];
  const look = isBlank && !hasNote ? '' : `strong ${tone === 'done' ? 'ink' : tone}`;
  writeFitting(scene, [text, short], spot(top + size / 2, size), { look, size, width: room.width });
  if (!hasNote) return;
  const lettering = { look: 'ink', size: noteSize, width: room.width };
  writeFitting(scene, notes, spot(top + size + gap + noteSize / 2, noteSize), lettering);
}
