import type { Box } from '../figure/shape.ts';
import type { Pen } from './pen.ts';
import { centreOf, type Scene } from './scene.ts';

/** The count, and the books that it stands for. One that is there but isn't counted is amber. */
export function drawShelf({ pen }: Scene, { counted, real }: { counted: number; real: number }, room: Box): void {
  const [x, y] = centreOf(room);
  const isTall = room.height >= 90;
  const size = isTall ? 26 : room.width > 200 ? 19 : 13;
  const span = isTall ? room.width - 16 : room.width * 0.42;
  const height = Math.min(130, room.height - (isTall ? 48 : 2), span / Math.max(2, counted, real) / 0.85);
  const [left, top] = isTall ? [room.x + 8, y - height / 2 - 18] : [room.x + room.width - span, y - height / 2];
  pen.text(
    `strong ${counted === real ? 'ink' : 'waits'}`,
    isTall ? [x, top + height + 24] : [(room.x + left) / 2, y],
    `count = ${counted}`,
    size,
  );
  for (let index = 0; index < Math.max(counted, real); index++) {
    const book = { x: left + height * (0.1 + 0.8 * index), y: top - 1, width: height * 0.7, height };
    drawBook(pen, book, index < Math.min(counted, real) ? 'holds' : 'waits', index >= real);
  }
  pen.line('line round medium done', [left, top + height], [left + span, top + height]);
}

/** A phantom is counted but isn't there, and is only an outline. */
export function drawBook(pen: Pen, box: Box, tone: string, isPhantom: boolean): void {
  const { x, y, width, height } = box;
  pen.rect(`${isPhantom ? 'dashed' : 'fill'} ${tone}`, box, height / 20);
  if (isPhantom) return pen.text(`strong ${tone}`, centreOf(box), '?', Math.max(13, Math.round(height / 2.5)));
  pen.bar('backdrop', x + width * 0.14, y, width / 30, height);
  for (const row of [0.22, 0.34])
    pen.bar('backdrop', x + width * 0.32, y + height * row, width * (0.75 - row), height / 20);
}
