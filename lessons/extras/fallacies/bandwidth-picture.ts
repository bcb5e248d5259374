/** Above, the shop's one queue, with its catalogues to scale. Below the link, what has reached the warehouse. */

import { range } from '../../../core/collections/range.ts';
import { type Box, textWidth } from '../../../core/pictures/shapes/shape.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import { catalogueOf, formatSize, kilobytesPerMs, limitMs, orderWaitMs, rounds } from './bandwidth.ts';
import { type FallacyRun, notesOf } from './run.ts';
import { centreOf, type FallacySheet, rightOf } from './sheet.ts';

const longestQueueKilobytes = 9000;
const parcelWidth = 22;

export function drawBandwidth(sheet: FallacySheet, run: FallacyRun): void {
  const { width, height } = sheet;
  const shop = { x: 0, y: 0, width, height: height * 0.38 };
  const warehouse = { x: 0, y: height * 0.6, width, height: height * 0.4 };
  const lane = { x: 8, y: shop.height - 44, width: width - 16, height: 34 };
  const [name] = notesOf(run, 'catalogue named');
  sheet.panel(shop, 'Shop: waiting to be sent', 'lit');
  if (name) {
    const sync = `${name.value} (${formatSize(catalogueOf(run, 0)!.size)})`;
    sheet.write('', [width / 2, (lane.y + 24) / 2], `Each second: ${sync}, 1 order`);
  }
  sheet.panel(warehouse, 'Warehouse');
  drawLink(sheet, run, {
    x: width - 42,
    y: lane.y + lane.height,
    width: 24,
    height: warehouse.y - lane.y - lane.height,
  });
  drawQueue(sheet, run, lane);
  for (const round of range(rounds))
    drawArrival(sheet, run, round, 6 + ((round + 0.5) * (width - 12)) / rounds, warehouse.y + warehouse.height / 2 - 6);
}

/** Its head is on the right, at the link. */
function drawQueue(sheet: FallacySheet, run: FallacyRun, lane: Box): void {
  const pxPerKilobyte = (lane.width - 8 - rounds * parcelWidth) / longestQueueKilobytes;
  const y = lane.y + lane.height / 2;
  const head = rightOf(lane) - 4;
  let tail = head;
  sheet.rect('trough', lane, 6);
  for (const round of range(rounds)) {
    const unsent = catalogueOf(run, round)?.unsent ?? 0;
    const width = unsent * pxPerKilobyte;
    const bar = { x: tail - width, y: y - 13, width, height: 26 };
    sheet.rect('ground calls', bar, 3);
    if (textWidth(formatSize(unsent), sheet.size) < width - 6)
      sheet.write('strong ink', [centreOf(bar), y], formatSize(unsent));
    tail -= width;
    const waitMs = orderWaitMs(run, round);
    if (waitMs === undefined || notesOf(run, 'order sent', round).length > 0) continue;
    sheet.parcel(waitMs > limitMs ? 'harm' : 'waits', [tail - parcelWidth / 2, y]);
    tail -= parcelWidth;
  }
  if (tail === head) sheet.write('', [centreOf(lane), y], 'empty');
}

function drawArrival(sheet: FallacySheet, run: FallacyRun, round: number, x: number, y: number): void {
  const waitMs = orderWaitMs(run, round);
  const hasArrived = notesOf(run, 'order sent', round).length > 0;
  const isLate = waitMs !== undefined && waitMs > limitMs;
  const tone = isLate ? 'harm' : hasArrived ? 'holds' : 'waits';
  sheet.write('', [x, y], `order ${round + 1}`);
  if (hasArrived) sheet.parcel(tone, [x, y + 22]);
  else sheet.vacancy(isLate ? 'harm' : '', [x, y + 22], 18, 18);
  if (waitMs !== undefined)
    sheet.write(`strong ${tone}`, [x, y + 44], hasArrived ? formatDuration(waitMs) : isLate ? 'stuck' : 'waits');
}

function drawLink(sheet: FallacySheet, run: FallacyRun, pipe: Box): void {
  const waiting = range(rounds).filter((round) => (catalogueOf(run, round)?.unsent ?? 0) > 0).length;
  const pitch = 12;
  const middle = pipe.y + pipe.height / 2 + 5;
  sheet.rect('trough', pipe);
  if (waiting > 0)
    for (const y of range(pipe.height + pitch, pitch).map((offset) => offset - pitch + ((run.nowMs / 12) % pitch))) {
      const from = Math.max(0, y);
      sheet.bar('fill calls', pipe.x + 4, pipe.y + from, pipe.width - 8, Math.min(pipe.height, y + pitch - 3) - from);
    }
  for (const x of [pipe.x, rightOf(pipe)]) sheet.line('line ink', [x, pipe.y], [x, pipe.y + pipe.height]);
  sheet.write('strong ink', [pipe.x - 10, middle - 9], `Link, ${formatSize(1000 * kilobytesPerMs)}/s`, 'end');
  const state = waiting > 1 ? 'full' : waiting > 0 ? 'busy' : 'idle';
  sheet.write(waiting > 1 ? 'strong harm' : '', [pipe.x - 10, middle + 9], state, 'end');
}
