/** The price inside its parent, each with a padlock; the stranger's attempts on it; and what the shop charged. */

import { range } from '../../../core/collections/range.ts';
import type { Box } from '../../../core/pictures/shapes/shape.ts';
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import { type FallacyRun, notesOf, znodeData } from './run.ts';
import { folderPath, latencyMs, price, pricePath, sales } from './secure.ts';
import { centreOf, type FallacySheet, rightOf } from './sheet.ts';

export function drawSecure(sheet: FallacySheet, run: FallacyRun): void {
  const { width, height } = sheet;
  const zooKeeper = { x: 0, y: 0, width: width * 0.43, height: height - 106 };
  const stranger = { ...zooKeeper, x: width * 0.78, width: width * 0.22 };
  const shop = { x: 0, y: height - 74, width, height: 74 };
  drawZnodes(sheet, run, zooKeeper);
  if (run.level > 0) drawStranger(sheet, run, stranger, rightOf(zooKeeper));
  const reply = run.messages.findLast(({ to, body }) => to === 'shop' && JSON.stringify(body).includes('getData'));
  const x = centreOf(zooKeeper);
  sheet.arrow('calls', [x, zooKeeper.height], [x, shop.y], reply ? (run.nowMs - reply.sentMs) / latencyMs : 1);
  sheet.write('', [x + 12, shop.y - 16], 'read for each sale', 'start');
  sheet.panel(shop, 'Shop: books sold', 'lit');
  const pitch = (width - 16) / sales;
  for (const order of range(sales)) {
    const [sold] = notesOf(run, 'sold', order);
    const at = [8 + (order + 0.5) * pitch, shop.y + 49] as const;
    if (sold) sheet.chip(sold.value === price ? 'holds' : 'harm', at, sold.value, pitch - 10, 28);
    else sheet.vacancy('', at, pitch - 10, 28);
  }
}

function drawZnodes(sheet: FallacySheet, run: FallacyRun, box: Box): void {
  const isProtected = (path: string): boolean => notesOf(run, 'protected').some(({ value }) => value === path);
  const wasDeleted = run.zooKeeper.some(({ change }) => change === 'deleted');
  const folder = { x: 8, y: 34, width: box.width - 16, height: box.height - 42 };
  const card = { x: 16, y: folder.y + 32, width: box.width - 32, height: folder.height - 40 };
  const value = znodeData(run, pricePath);
  const tone = value === price ? 'holds' : 'harm';
  sheet.panel(box, 'ZooKeeper');
  sheet.rect('paper', folder, 7);
  drawHeading(sheet, folder, folderPath, isProtected(folderPath));
  sheet.rect(`${value === undefined ? 'dashed' : 'ground'} ${tone}`, card, 6);
  if (value === undefined) return sheet.write('strong harm', [centreOf(card), card.y + card.height / 2], 'deleted');
  drawHeading(sheet, card, 'price', isProtected(pricePath) && !wasDeleted);
  sheet.text(`strong ${tone}`, [centreOf(card), card.y + 14 + card.height / 2], value, sheet.isWide ? 38 : 28);
}

function drawHeading(sheet: FallacySheet, box: Box, name: string, isLocked: boolean): void {
  const y = box.y + 17;
  const words = isLocked ? ['shop', 'shop only'] : ['open', 'open to all'];
  sheet.write('strong ink', [box.x + 7, y], name, 'start');
  sheet.write(isLocked ? 'strong ink' : '', [rightOf(box) - 29, y], words[Number(sheet.isWide)]!, 'end');
  drawPadlock(sheet, [rightOf(box) - 18, y + 1], isLocked);
}

function drawPadlock(sheet: FallacySheet, [x, y]: Point, isLocked: boolean): void {
  const tone = isLocked ? 'ink' : 'waits';
  sheet.path(`line ${tone}`, `M${x + (isLocked ? -4 : 4)} ${y - 2}v-4a4 4 0 0 1 8 0v${isLocked ? 4 : 2}`);
  sheet.rect(`fill ${tone}`, { x: x - 7, y: y - 3, width: 14, height: 11 }, 2);
}

function drawStranger(sheet: FallacySheet, run: FallacyRun, box: Box, serverX: number): void {
  const x = centreOf(box);
  const y = box.height / 2;
  sheet.panel(box, 'Stranger');
  sheet.dot('fill', [x, y - 10], 11);
  sheet.path('fill', `M${x - 19} ${y + 22}a19 19 0 0 1 38 0z`);
  sheet.text('', [x, box.height - 18], 'no login');
  for (const [at, { value, atMs }] of notesOf(run, 'tries').entries()) {
    const rowY = 34 + at * ((box.height - 18) / 3);
    const answer = ['allowed', 'refused'].find((what) => notesOf(run, what).some((own) => own.value === value));
    const tone = answer === 'allowed' ? 'harm' : answer === 'refused' ? 'holds' : 'calls';
    const middle = (serverX + box.x) / 2;
    sheet.arrow(answer === 'refused' ? '' : tone, [box.x, rowY], [serverX + 5, rowY], (run.nowMs - atMs) / latencyMs);
    if (answer === 'refused') sheet.line('line heavy holds', [serverX + 2, rowY - 10], [serverX + 2, rowY + 10]);
    sheet.write('ink', [middle, rowY - 11], value === 'delete' ? value : `${value} $1`);
    sheet.write(`strong ${tone}`, [middle, rowY + 11], answer ?? '');
  }
}
