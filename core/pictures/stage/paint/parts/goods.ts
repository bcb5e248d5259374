/** What a shop has: a price tag, and its stock. */
import { formatDuration } from '../../../../text/duration.ts';
import type { Box } from '../../../shapes/shape.ts';
import { closeUpOf } from '../close-up.ts';
import { baseline, centreOf, clamp, inset, type Scene, writeFitting } from '../scene.ts';
import type { PartOf } from '../../stage.ts';
import { hasHappened, valueAt } from '../../track.ts';
import type { PartKind } from './kind.ts';

export const pricePart: PartKind<PartOf<'price'>> = {
  draw: drawPrice,
  describe: () => undefined,
  room: () => ({ weight: 4, growth: 40 }),
};

export const stockPart: PartKind<PartOf<'stock'>> = {
  draw: drawStock,
  describe: (part, now) => valueAt(part.value, now)?.text,
  room: () => ({ weight: 5 }),
};

function drawPrice(scene: Scene, part: PartOf<'price'>, room: Box): void {
  drawPriceTag(scene, part, room);
  if (scene.plan.isAcross) drawLastRead(scene, room);
}

function drawPriceTag({ pen, now }: Scene, part: PartOf<'price'>, room: Box): void {
  const { belief, tone = 'done' } = valueAt(part.value, now) ?? {};
  if (belief === undefined) return;
  const [x, y] = centreOf(room);
  const half = Math.min(32, room.height / 2 - 1, room.width / 4.4);
  const [left, right] = [x - half * 1.2, x + half * 2];
  pen.polygon(
    `ground round ${tone}`,
    [x - half * 2, y],
    [left, y - half],
    [right, y - half],
    [right, y + half],
    [left, y + half],
  );
  pen.dot(`hollow ${tone}`, [left - half * 0.1, y], half / 7);
  pen.text(`strong ${tone}`, [(left + right) / 2, y], belief, Math.round(clamp(half * 1.2, 13, 36)));
}

/** In a close-up, the age of a card's copy stands under it. */
function drawLastRead(scene: Scene, body: Box): void {
  const { requests = [] } = closeUpOf(scene.stage) ?? {};
  const read = requests.findLast(({ op, to, error }) => op === 'getData' && !error && hasHappened(to, scene.now));
  if (!read || body.height < 100) return;
  const when = formatDuration(read.to!.atMs);
  const spot = [centreOf(body)[0], baseline(body.y + body.height - 14, 13), 'middle'] as const;
  const lettering = { look: 'ink', size: scene.plan.sizes.text, width: body.width };
  writeFitting(scene, [`last read at ${when}`, `read at ${when}`, ''], spot, lettering);
}

/** The stored count, and a crate for each item. One that is sold but still counted is an empty outline. */
function drawStock({ pen, now }: Scene, { first, value }: PartOf<'stock'>, room: Box): void {
  const { counted, real, tone, text } = valueAt(value, now)!;
  const [[x, y], isTall] = [centreOf(room), room.height > 70];
  const size = isTall && room.width > 100 ? 26 : 15;
  pen.text(`strong ${counted === real ? 'ink' : tone}`, isTall ? [x, room.y + 20] : [room.x + 28, y], text, size);
  const shelf = isTall
    ? inset({ ...room, y: room.y + 44, height: room.height - 44 }, 2)
    : { ...room, x: room.x + 66, width: room.width - 66 };
  const columns = isTall ? 2 : first;
  const pitch = Math.min(48, shelf.width / columns, shelf.height / Math.ceil(first / columns));
  const [left, bottom] = [
    centreOf(shelf)[0] - (columns * pitch) / 2,
    centreOf(shelf)[1] + (Math.ceil(first / columns) * pitch) / 2,
  ];
  for (let nth = 0; nth < Math.min(first, counted); nth++) {
    const cell = { x: left + (nth % columns) * pitch, y: bottom - Math.floor(nth / columns + 1) * pitch };
    const crate = inset({ ...cell, width: pitch, height: pitch }, pitch / 12);
    pen.rect(nth < real ? 'ground done' : `dashed ${tone}`, crate, 3);
    if (nth < real) pen.bar('pale done', cell.x + pitch * 0.42, crate.y, pitch * 0.16, pitch * 0.3);
    else pen.text(`strong ${tone}`, centreOf(crate), '?', pitch > 26 ? 19 : 13);
  }
}
