/** The true address in ZooKeeper, the shop's copy of it, and where each call went. */

import { range } from '../../../core/collections/range.ts';
import type { Box } from '../../../core/pictures/shapes/shape.ts';
import { mix } from '../../../core/pictures/stage/paint/pen.ts';
import { counted } from '../../../core/text/count.ts';
import { type FallacyRun, notesOf, znodeData } from './run.ts';
import { centreOf, type FallacySheet, rightOf } from './sheet.ts';
import { announcedMs, latencyMs, newAddress, oldAddress, orders, path, stoppedMs } from './topology.ts';

export function drawTopology(sheet: FallacySheet, run: FallacyRun): void {
  const { width, height } = sheet;
  const zooKeeper = { x: 0, y: 0, width: width * (sheet.isWide ? 0.38 : 0.46), height: 68 };
  const shop = { ...zooKeeper, y: 112, height: height - 112 };
  const oldServer = { x: width * 0.71, y: height / 2 + 8, width: width * 0.29, height: height / 2 - 8 };
  const newServer = { ...oldServer, y: 0 };
  const x = centreOf(shop);
  const address = znodeData(run, path)!;
  const copy = run.notes.findLast(({ what }) => what === 'read' || what === 'follows')!;
  const isWatched = copy.what === 'follows';
  sheet.panel(zooKeeper, 'ZooKeeper');
  sheet.chip('holds', [x, 46], `stock: ${address}`, shop.width - 20, 24);
  if (isWatched) sheet.arrow('calls', [22, zooKeeper.height], [22, shop.y]);
  else sheet.line('wire dotted', [22, zooKeeper.height], [22, shop.y]);
  sheet.write(
    isWatched ? 'strong calls' : '',
    [34, 90],
    isWatched ? 'watched for changes' : 'read once, at startup',
    'start',
  );
  sheet.panel(shop, 'Shop', 'lit');
  sheet.chip(
    copy.value === address ? 'holds' : 'doubtful',
    [x, shop.y + 46],
    `stock: ${copy.value}`,
    shop.width - 20,
    24,
  );
  sheet.write('strong doubtful', [x, shop.y + 70], copy.value === address ? '' : 'out of date');
  drawOrders(sheet, run, shop);
  drawServer(sheet, run, oldAddress, oldServer, shop);
  if (run.level > 0 && run.nowMs >= announcedMs) drawServer(sheet, run, newAddress, newServer, shop);
}

function drawOrders(sheet: FallacySheet, run: FallacyRun, shop: Box): void {
  const pitch = (shop.width - 14) / orders;
  const y = shop.y + shop.height - 44;
  const failed = notesOf(run, 'failed').length;
  for (const order of range(orders)) {
    const at = [7 + (order + 0.5) * pitch, y] as const;
    if (notesOf(run, 'served', order).length > 0) sheet.parcel('holds', at);
    else if (notesOf(run, 'failed', order).length > 0) sheet.cross('harm', at, 7);
    else sheet.vacancy('', at, 18, 18);
  }
  const words =
    failed > 0 ? `${counted(failed, 'orders')} failed` : `${counted(notesOf(run, 'served').length, 'orders')} served`;
  sheet.write(failed > 0 ? 'strong harm' : '', [centreOf(shop), y + 25], words);
}

function drawServer(sheet: FallacySheet, run: FallacyRun, address: string, box: Box, shop: Box): void {
  const isGone = address === oldAddress && run.level > 0 && run.nowMs >= stoppedMs;
  const calls = run.messages.filter(({ to }) => to === address);
  const answered = calls.filter(({ arrivedMs }) => arrivedMs <= run.nowMs).length;
  const middle = box.y + box.height / 2;
  sheet.panel(box, address, isGone ? 'dashed' : 'box');
  sheet.write(
    isGone ? 'strong' : 'strong holds',
    [centreOf(box), middle],
    isGone ? 'shut down' : address === newAddress ? 'new, running' : 'running',
  );
  sheet.write('', [centreOf(box), middle + 20], `served ${answered}`);
  const pitch = Math.min(15, (box.height - 16) / calls.length);
  for (const [at, { sentMs, arrivedMs }] of calls.entries()) {
    const y = box.y + 14 + at * pitch;
    const from = [rightOf(shop), address === oldAddress ? y : shop.y + 8 + at * 9] as const;
    const to = [box.x, y] as const;
    const share = (run.nowMs - sentMs) / latencyMs;
    if (arrivedMs < Infinity || share < 1) sheet.arrow(share < 1 ? 'calls' : 'holds', from, to, share);
    else {
      sheet.line('line harm', from, mix(from, to, 0.9));
      sheet.cross('harm', mix(from, to, 0.9), Math.min(5, pitch / 3));
    }
  }
}
