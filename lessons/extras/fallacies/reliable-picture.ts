/** A row for each order: its parcel, every message that was sent for it, and what the bank charged. */

import { type Box, textWidth } from '../../../core/pictures/shapes/shape.ts';
import { mix } from '../../../core/pictures/stage/paint/pen.ts';
import { buyers, latencyMs } from './reliable.ts';
import { type FallacyMessage, type FallacyRun, notesOf } from './run.ts';
import { centreOf, type FallacySheet, rightOf } from './sheet.ts';

export function drawReliable(sheet: FallacySheet, run: FallacyRun): void {
  const { width, height } = sheet;
  const shop = { x: 0, y: 0, width: width * (sheet.isWide ? 0.25 : 0.29), height };
  const bank = { ...shop, x: width - shop.width };
  const pitch = (height - 34) / buyers.length;
  sheet.panel(shop, 'Shop', 'lit');
  sheet.panel(bank, 'Bank');
  for (const order of buyers.keys()) {
    const y = 30 + (order + 0.5) * pitch;
    const messages = run.messages.filter(({ body }) => body['order'] === order);
    let requests = 0;
    if (order > 0) sheet.line('hair', [8, y - pitch / 2], [width - 8, y - pitch / 2]);
    for (const message of messages) {
      if (message.from === 'shop') requests++;
      const offset = (requests === 1 ? -0.33 : 0.14) + (message.from === 'bank' ? 0.21 : 0);
      drawMessage(
        sheet,
        run,
        message,
        { x: rightOf(shop), width: bank.x - rightOf(shop), y: y + offset * pitch },
        requests > 1,
      );
    }
    drawOrder(sheet, run, order, { ...shop, y });
    drawCharges(sheet, run, order, { ...bank, y });
  }
}

type Row = Omit<Box, 'height'>;

function drawMessage(
  sheet: FallacySheet,
  { nowMs }: FallacyRun,
  message: FallacyMessage,
  wire: Row,
  isRetry: boolean,
): void {
  const isRequest = message.from === 'shop';
  const left = [wire.x + 2, wire.y] as const;
  const right = [wire.x + wire.width - 2, wire.y] as const;
  const [from, to] = isRequest ? [left, right] : [right, left];
  const share = (nowMs - message.sentMs) / latencyMs;
  const lostAt = isRequest ? 0.7 : sheet.isWide ? 0.5 : 0.12;
  if (message.arrivedMs === Infinity && share >= lostAt) {
    const [x, y] = mix(from, to, lostAt);
    sheet.line(`line ${isRequest ? 'calls' : 'holds'}`, from, [x, y]);
    sheet.cross('harm', [x, y]);
    sheet.write(
      'strong harm',
      [x + (isRequest ? 10 : -10), y + (isRequest ? 0 : 2)],
      'lost',
      isRequest ? 'start' : 'end',
    );
  } else sheet.arrow(isRequest ? 'calls' : 'holds', from, to, share);
  if (!isRequest) return;
  const hasKey = message.body['key'] !== undefined;
  const words = `${isRetry ? 'retry' : 'charge'}${hasKey ? `, key ${Number(message.body['key']) + 1}` : ''}`;
  sheet.label(
    'calls',
    [wire.x + (sheet.isWide ? 20 : 5) + textWidth(words, sheet.size) / 2, wire.y - 1],
    words,
    sheet.size,
  );
}

function drawOrder(sheet: FallacySheet, run: FallacyRun, order: number, row: Row): void {
  const [shipped] = notesOf(run, 'shipped', order);
  const isConfirmed = notesOf(run, 'confirmed', order).length > 0;
  const isOverdue = shipped !== undefined && !isConfirmed && run.nowMs > shipped.atMs + 2 * latencyMs;
  const x = centreOf(row);
  sheet.write('strong ink', [x - 6, row.y - 10], buyers[order]!, 'start');
  if (!shipped) return sheet.vacancy('', [x - 22, row.y - 10], 18, 18);
  sheet.parcel(isOverdue ? 'harm' : isConfirmed ? 'holds' : 'calls', [x - 22, row.y - 10]);
  const words = isOverdue ? `${sheet.isWide ? 'shipped ' : ''}unconfirmed` : 'shipped';
  sheet.write(isOverdue ? 'strong harm' : '', [x, row.y + 12], words);
}

function drawCharges(sheet: FallacySheet, run: FallacyRun, order: number, row: Row): void {
  const charges = notesOf(run, 'charged', order).length;
  const [shipped] = notesOf(run, 'shipped', order);
  const x = centreOf(row);
  const below = [x, row.y + 14] as const;
  if (charges === 0) {
    const isUnpaid = shipped !== undefined && run.nowMs > shipped.atMs + latencyMs;
    sheet.vacancy(isUnpaid ? 'harm' : '', [x, row.y - 9], 38);
    return sheet.write('strong harm', below, isUnpaid ? 'never paid' : '');
  }
  for (let charge = 0; charge < charges; charge++)
    sheet.chip(charge === 0 ? 'holds' : 'harm', [x + (charge - (charges - 1) / 2) * 42, row.y - 9], '$20', 38);
  if (charges > 1) sheet.write('strong harm', below, 'paid twice');
  else if (notesOf(run, 'recognized', order).length > 0) sheet.write('strong holds', below, `knows key ${order + 1}`);
  else sheet.write('', below, 'paid');
}
