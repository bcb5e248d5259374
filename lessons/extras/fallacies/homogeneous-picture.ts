/** A row for each parcel: the id as it was sent, the id as it was read, and the house that it went to. */

import type { Box } from '../../../core/pictures/shapes/shape.ts';
import { customers, driveMs, ids, latencyMs } from './homogeneous.ts';
import { type FallacyRun, notesOf } from './run.ts';
import { centreOf, type FallacySheet, rightOf } from './sheet.ts';

/** Keeps the last three digits, and any quotes. */
const shortened = (json: string): string => json.replace(/\d+(?=\d{3})/, '…');

export function drawHomogeneous(sheet: FallacySheet, run: FallacyRun): void {
  const { width, height } = sheet;
  const shop = { x: 0, y: 0, width: width * 0.18, height };
  const courier = { ...shop, x: width * 0.38, width: width * 0.23 };
  const street = { ...shop, x: width * 0.72, width: width * 0.28 };
  const yOf = (order: number): number => 52 + ((order + 0.5) * (height - 56)) / customers.length;
  sheet.panel(shop, 'Shop', 'lit');
  sheet.panel(courier, 'Courier');
  sheet.write('strong ink', [centreOf(street), 18], 'Houses');
  sheet.write('', [centreOf(shop), 37], 'Python');
  sheet.write('', [(rightOf(shop) + courier.x) / 2, 37], notesOf(run, 'validated').length > 0 ? 'valid id' : 'JSON');
  sheet.write(run.level > 0 ? 'strong ink' : '', [centreOf(courier), 37], run.level > 0 ? 'JavaScript' : 'Python');
  for (const [order, name] of customers.entries()) {
    const y = yOf(order);
    sheet.write('strong ink', [centreOf(shop), y - 8], name);
    sheet.text('', [centreOf(shop), y + 8], `id ${shortened(ids[order]!)}`);
    drawHouse(sheet, run, order, { ...street, y });
    const label = run.messages.find(({ body }) => body['order'] === order);
    if (!label) continue;
    sheet.arrow('calls', [rightOf(shop), y + 6], [courier.x, y + 6], (run.nowMs - label.sentMs) / latencyMs);
    sheet.write('strong calls', [(rightOf(shop) + courier.x) / 2, y - 6], shortened(String(label.body['json'])));
    const [read] = notesOf(run, 'read', order);
    if (!read) continue;
    const house = ids.indexOf(read.value);
    const tone = house === order ? 'holds' : 'harm';
    sheet.write(`strong ${tone}`, [centreOf(courier), y - 8], shortened(read.value));
    sheet.text(house === order ? '' : 'harm', [centreOf(courier), y + 8], house === order ? 'exact' : 'rounded');
    const door = [street.x, yOf(house) + 9 * Math.sign(order - house)] as const;
    sheet.arrow(tone, [rightOf(courier), y], door, (run.nowMs - read.atMs) / driveMs);
  }
}

function drawHouse(sheet: FallacySheet, run: FallacyRun, owner: number, { x, y }: Box): void {
  const delivered = notesOf(run, 'delivered');
  const parcels = delivered.filter(({ value }) => value === ids[owner]);
  const isMissing = parcels.length === 0 && delivered.some(({ item }) => item === owner);
  const width = sheet.isWide ? 52 : 40;
  const left = x + 3;
  const right = left + width;
  sheet.polygon('paper', [left, y + 15], [left, y - 7], [left + width / 2, y - 18], [right, y - 7], [right, y + 15]);
  sheet.write('strong ink', [left + width / 2, y + 3], customers[owner]!);
  for (const [at, { item }] of parcels.entries())
    sheet.parcel(item === owner ? 'holds' : 'harm', [right + 14 + at * 22, y + 5]);
  if (isMissing) sheet.write('strong harm', [right + 5, y + 5], sheet.isWide ? 'no parcel' : 'none', 'start');
}
