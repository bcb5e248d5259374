import type { Box } from '../../../shapes/shape.ts';
import { divide } from '../divide.ts';
import type { Pen } from '../pen.ts';
import { centreOf, middleOf, type Scene } from '../scene.ts';

interface Shelf {
  counted: number;
  real: number;
}

/** The count, and the books that it stands for. One that is there but isn't counted is amber. */
export function drawShelf({ pen }: Scene, { counted, real }: Shelf, room: Box): void {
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
  drawBooks(pen, { counted, real }, { x: left, y: top, width: span, height });
}

/** Divides a row of a ledger into its words, the count and the shelf. */
function shelfColumns(row: Box): [words: Box, count: Box, shelf: Box] {
  return divide(row, row.width > 200 ? [56, 17, 27] : [51, 22, 27], 0) as [Box, Box, Box];
}

/** @returns the room that is left for the stock's name. */
export function drawShelfHeading({ pen }: Scene, head: Box): Box {
  const [words, count, shelf] = shelfColumns(head);
  const y = head.y + head.height / 2 + 2;
  pen.text('', [middleOf(count) - 3, y], 'count');
  pen.text('', [middleOf(shelf), y], 'shelf');
  return { ...words, width: words.width - 6 };
}

/** The count after an entry of a ledger, and the books that it stands for. @returns the room that is left for the words. */
export function drawShelfEntry({ pen, plan }: Scene, { counted, real }: Shelf, row: Box): Box {
  const [words, count, shelf] = shelfColumns(row);
  pen.text(`strong ${counted === real ? 'ink' : 'waits'}`, centreOf(count), String(counted), plan.isTight ? 17 : 24);
  const books = Math.max(counted, real);
  const height = Math.min(shelf.height - 7, shelf.width / Math.max(2, books) / 0.85);
  drawBooks(pen, { counted, real }, { ...shelf, y: centreOf(shelf)[1] - height / 2, height });
  return words;
}

function drawBooks(pen: Pen, { counted, real }: Shelf, { x, y, width, height }: Box): void {
  for (let index = 0; index < Math.max(counted, real); index++) {
    const book = { x: x + height * (0.1 + 0.8 * index), y: y - 1, width: height * 0.7, height };
    drawBook(pen, book, index < Math.min(counted, real) ? 'holds' : 'waits', index >= real);
  }
  pen.line('line round medium done', [x, y + height], [x + width, y + height]);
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
