/** Each client's write lies in the store at the end of its wire, with the comparison between them. */
import { type Box, textWidth } from '../../../shapes/shape.ts';
import { divide } from '../divide.ts';
import { seconds } from '../pen.ts';
import { baseline, centreOf, clamp, drawTag, frameOf, type Scene, writeFitting } from '../scene.ts';
import type { PartOf, RivalWrite } from '../../stage.ts';
import { type Instant, valueAt } from '../../track.ts';
import type { PartKind } from './kind.ts';

const ordinals = ['1st', '2nd', '3rd'];

export const rivalsPart: PartKind<PartOf<'rivals'>> = {
  draw: drawRivals,
  describe: rivalsWords,
  room: () => ({ weight: 8 }),
};

function rivalsWords({ slots, ruling }: PartOf<'rivals'>, now: Instant): string {
  const writes = slots.flatMap(({ write }) => valueAt(write, now) ?? []);
  const words = writes.map(({ text, orderedBy, stamp, fate }) => `${text}, ${orderedBy} ${stamp}, ${fate}`);
  return [...words, valueAt(ruling, now)?.text].filter(Boolean).join('; ') || 'empty';
}

function drawRivals(scene: Scene, { slots, ruling }: PartOf<'rivals'>, room: Box): void {
  const { pen, plan, now } = scene;
  const cells = divide(room, Array<number>(slots.length).fill(1), 8);
  for (const [index, { by, write }] of slots.entries()) {
    const box = plan.isAcross ? slotOf(scene, by, room) : cells[index]!;
    const shown = valueAt(write, now);
    if (!shown) pen.rect('dashed', box, 6);
    else drawSlip(scene, shown, box, index === 0 ? box.y + box.height : box.y);
    if (shown && plan.isAcross) drawOrder(scene, shown, frameOf(scene, by), room);
  }
  const shown = valueAt(ruling, now);
  if (!shown || !plan.isAcross) return;
  const [x] = centreOf(room);
  const last = frameOf(scene, slots.at(-1)!.by);
  const y = (frameOf(scene, slots[0]!.by).y + last.y + last.height) / 2;
  const sizes = plan.isTight ? [17] : last.height < 140 ? [22, 17] : [30, 24, 17];
  const size = sizes.find((own) => textWidth(shown.text, own, true) <= room.width * 1.02) ?? 14;
  const { width } = room;
  writeFitting(scene, [shown.text], [x, baseline(y - 8, size), 'middle'], {
    look: `strong ${shown.tone}`,
    size,
    width,
  });
  writeFitting(scene, [shown.note], [x, baseline(y + size / 2 + 1, 13), 'middle'], { look: 'ink', size: 13, width });
}

/** Level with its writer, and clear of the store's name. */
function slotOf(scene: Scene, writer: string, room: Box): Box {
  const card = frameOf(scene, writer);
  const height = clamp(card.height - 2 * scene.plan.sizes.head - 8, 44, 72);
  return { ...room, y: centreOf(card)[1] - height / 2, height };
}

/** @param edgeY the edge on which its fate is tagged. */
function drawSlip(scene: Scene, write: RivalWrite, box: Box, edgeY: number): void {
  const { text, note, tone, fate, orderedBy, stamp } = write;
  const isStored = fate === 'kept';
  const ink = tone === 'harm' ? 'harm' : isStored ? 'ink' : '';
  const valueLook = `strong ${ink}${isStored ? '' : ' struck'}`;
  const line = (words: string | undefined, cell: Box, dy: number, look: string, size: number) => {
    const [x, y] = centreOf(cell);
    writeFitting(scene, [words], [x, baseline(y + dy, size), 'middle'], { look, size, width: cell.width - 6 });
  };
  scene.pen.rect(tone === 'done' ? (isStored ? 'grip' : 'paper') : `ground ${tone}`, box, 6);
  if (box.width < 170) {
    const shift = edgeY > box.y ? -3 : 3;
    line(text, box, shift - 9, valueLook, 15);
    line(`${orderedBy} ${stamp}`, box, shift + 8, `strong ${ink}`, 13);
  } else {
    const [left, right] = divide(box, [4, 3], 0) as [Box, Box];
    const size = box.height < 60 ? 19 : 24;
    line(text, left, note === undefined ? 0 : -7, valueLook, size);
    line(note, left, size / 2 + 2, ink, 13);
    line(stamp, right, -7, `strong ${ink}`, size);
    line(orderedBy, right, size / 2 + 2, ink, 13);
  }
  const tagX = box.width < 170 ? centreOf(box)[0] : box.x + (box.width * 4) / 7;
  drawTag(scene, fate, tone === 'done' && isStored ? 'ink' : tone, [tagX, edgeY + (edgeY > box.y ? 2 : -2), 'middle']);
}

/** Between the lanes of its wire: when the write really came. */
function drawOrder(scene: Scene, { place, atMs }: RivalWrite, card: Box, store: Box): void {
  const from = card.x + card.width;
  const width = store.x - 10 - from;
  const texts = [`${ordinals[place - 1]}, at ${seconds(atMs)}`, ordinals[place - 1]];
  const size = scene.plan.sizes.text;
  const x = from + width / 2 + (scene.plan.isTight ? 2 : 0);
  const lettering = { look: 'strong ink', size, width: Math.max(24, width - 4) };
  writeFitting(scene, texts, [x, baseline(centreOf(card)[1], size), 'middle'], lettering);
}
