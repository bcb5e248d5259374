/** A customer's phone, with the shop's page and the bank's notifications, and the parcels at her door. */
import { type Box, textWidth, wrapLines } from '../../shapes/shape.ts';
import { things } from '../../stage/paint/parts/thing.ts';
import { faded, markOf } from '../../stage/paint/pen.ts';
import { baseline, centreOf, clamp, inset, type Scene, writeFitting } from '../../stage/paint/scene.ts';
import { screenMsOf } from '../../stage/screen-clock.ts';
import { hasHappened, valueAt } from '../../stage/track.ts';
import { counted } from '../../../text/count.ts';
import type { LedgerCustomer } from './data.ts';

/** A phone's height over its width. */
const phoneShape = 2.3;
/** How long the phone ripples after a tap. */
const tapMs = 300;

export function drawCustomer(scene: Scene, customer: LedgerCustomer, room: Box): void {
  const height = Math.min(room.height * (customer.parcels ? 0.6 : 1), room.width * phoneShape);
  if (!customer.parcels) return drawPhone(scene, customer, inset(room, 1, (room.height - height) / 2));
  drawPhone(scene, customer, inset({ ...room, height }, Math.max(1, (room.width - height / 1.6) / 2), 0));
  drawParcels(scene, customer.parcels, { ...room, y: room.y + height + 4, height: room.height - height - 4 });
}

function drawPhone(scene: Scene, customer: LedgerCustomer, box: Box): void {
  const { pen, now, plan } = scene;
  const { text, short = text, tone } = valueAt(customer.screen, now)!;
  const screen = things.phone.draw(pen, tone === 'harm' ? 'ground harm' : 'backdrop', box);
  const fitsAt = (size: number) => text.split(' ').every((word) => textWidth(word, size, true) <= screen.width - 4);
  const size = (screen.height > 120 ? [plan.isTight ? 17 : 22, 18] : []).find(fitsAt) ?? 13;
  const [x] = centreOf(screen);
  const lines = wrapLines(textWidth(text.split(' ')[0]!, size) <= screen.width ? text : short, screen.width, size);
  const bottom = screen.y + screen.height * (screen.height > 100 ? 0.88 : 0.98);
  const top = bottom - (lines.length - 0.5) * (size + 1);
  const lettering = { look: `strong ${tone === 'done' ? 'ink' : tone}`, size, width: screen.width - 2 };
  for (const [row, line] of lines.entries())
    writeFitting(
      scene,
      [line, line.replace(/…$/, '')],
      [x, baseline(top + row * (size + 1), size), 'middle'],
      lettering,
    );
  const clock = scene.stage.clock!;
  for (const { atMs } of customer.taps) {
    const part = (screenMsOf(clock, now.atMs) - screenMsOf(clock, atMs)) / tapMs;
    if (tone === 'calls' && part > 0 && part < 1) pen.rect(`line calls ${faded(1 - part)}`, inset(box, -5 * part), 14);
  }
  drawNotifications(scene, customer, inset({ ...screen, height: top - size / 2 - screen.y }, 2, 2));
}

/** One for each charge, or their sum if they don't all fit. */
function drawNotifications({ pen, now }: Scene, { charges, price }: LedgerCustomer, room: Box): void {
  // The same in every run with up to three charges, so that two runs can be compared.
  const pitch = clamp(Math.min(room.height / Math.max(3, charges.length), room.width / 2), 20, 56);
  const size = Math.max(13, Math.round(pitch * 0.58));
  const made = charges.filter((charge) => hasHappened(charge, now));
  const shown = charges.length * pitch <= room.height + 2 ? made : made.slice(-1);
  for (const [row, { tone }] of shown.entries()) {
    const banner = { ...room, y: room.y + row * pitch, height: pitch - 3 };
    const amount = `−$${(price * made.length) / shown.length}`;
    pen.rect(tone === 'harm' ? 'solid harm' : 'paper', banner, 5);
    const look = `strong ${tone === 'harm' ? 'onpill' : 'ink'}`;
    pen.text(look, centreOf(banner), amount, size);
  }
}

/** A pile, two to a layer. Each bears the mark of the server that sent it. */
function drawParcels(scene: Scene, parcels: NonNullable<LedgerCustomer['parcels']>, room: Box): void {
  const { pen, now, stage, plan } = scene;
  const sent = parcels.filter((parcel) => hasHappened(parcel, now));
  const [x] = centreOf(room);
  const floor = room.y + room.height - (plan.isTight ? 17 : 24);
  const height = Math.min(room.width * 0.44, (floor - room.y) / 2 - 1);
  const width = Math.min(room.width / 2 - 1, height * 1.3);
  for (const [index, { tone, by }] of sent.entries()) {
    const isPaired = (index ^ 1) < sent.length;
    const left = isPaired ? x + (index % 2 === 0 ? -width - 1 : 1) : x - width / 2;
    const box = { x: left, y: floor - (Math.floor(index / 2) + 1) * (height + 1), width, height };
    pen.layer();
    const front = things.parcel.draw(pen, `ground ${tone}`, box);
    if (height > 32) pen.mark(markOf(stage, by), centreOf(front), 9);
  }
  pen.line('line round done', [room.x, floor], [room.x + room.width, floor]);
  const look = sent.at(-1)?.tone === 'harm' ? 'strong harm' : 'ink';
  const label = sent.length === 0 ? 'no parcel' : counted(sent.length, 'parcels');
  pen.text(look, [x, (floor + room.y + room.height) / 2 + 1], label, plan.isTight ? 13 : 16);
}
