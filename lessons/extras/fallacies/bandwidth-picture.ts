/** A row for each second: what is left to send of its catalogue, to scale, with that second's order behind it. */

import { range } from '../../../core/collections/range.ts';
import type { Box } from '../../../core/pictures/frame/figure/shape.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import { formatSize, kilobytesPerMs, limitMs, orderWaitMs, rounds } from './bandwidth.ts';
import { type FallacyRun, notesOf } from './run.ts';
import { centreOf, type FallacySheet, rightOf } from './sheet.ts';

const largestKilobytes = 3000;

export function drawBandwidth(sheet: FallacySheet, run: FallacyRun): void {
  const { width, height } = sheet;
  const shop = { x: 0, y: 0, width: width * 0.53, height };
  const warehouse = {
    x: width * (sheet.isWide ? 0.78 : 0.73),
    y: 0,
    width: width * (sheet.isWide ? 0.22 : 0.27),
    height,
  };
  const pitch = (height - 40) / rounds;
  sheet.panel(shop, 'Shop: waiting to be sent', 'lit');
  sheet.panel(warehouse, 'Warehouse');
  drawLink(sheet, run, { x: rightOf(shop), y: height / 2 - 10, width: warehouse.x - rightOf(shop), height: 20 });
  for (const round of range(rounds)) {
    const y = 38 + round * pitch;
    drawQueued(sheet, run, round, { x: 10, y, width: shop.width - 20, height: 22 });
    drawArrival(sheet, run, round, centreOf(warehouse), y);
  }
}

/** @returns the size of a round's catalogue, and how much of it is still to be sent. */
function catalogueOf(run: FallacyRun, round: number): { size: number; unsent: number } | undefined {
  const [queued] = notesOf(run, 'catalogue queued', round);
  if (!queued) return undefined;
  const size = Number(queued.value);
  const freeMs = round === 0 ? 0 : (notesOf(run, 'order sent', round - 1)[0]?.atMs ?? Infinity);
  const sent = Math.max(0, run.nowMs - Math.max(queued.atMs, freeMs)) * kilobytesPerMs;
  return { size, unsent: Math.max(0, size - sent) };
}

function drawQueued(sheet: FallacySheet, run: FallacyRun, round: number, row: Box): void {
  const catalogue = catalogueOf(run, round);
  if (!catalogue) return;
  const pxPerKilobyte = (row.width - 24) / largestKilobytes;
  const bar = (kilobytes: number): Box => {
    const width = kilobytes > 0 ? Math.max(2, kilobytes * pxPerKilobyte) : 0;
    return { x: rightOf(row) - width, y: row.y + 19, width, height: row.height };
  };
  const name = notesOf(run, 'catalogue named', round)[0]!.value;
  sheet.write(
    '',
    [rightOf(row), row.y + 8],
    `${name}, ${formatSize(catalogue.size)}${catalogue.unsent > 0 ? '' : ', sent'}`,
    'end',
  );
  sheet.rect('light calls', bar(catalogue.size), 2);
  sheet.rect('fill calls', bar(catalogue.unsent), 2);
  const waitMs = orderWaitMs(run, round);
  if (waitMs !== undefined && notesOf(run, 'order sent', round).length === 0)
    sheet.parcel(waitMs > limitMs ? 'harm' : 'waits', [bar(catalogue.unsent).x - 13, row.y + 30]);
}

function drawArrival(sheet: FallacySheet, run: FallacyRun, round: number, x: number, y: number): void {
  const waitMs = orderWaitMs(run, round);
  const hasArrived = notesOf(run, 'order sent', round).length > 0;
  const isLate = waitMs !== undefined && waitMs > limitMs;
  const tone = isLate ? 'harm' : hasArrived ? 'holds' : 'waits';
  sheet.write('', [x, y + 8], `order ${round + 1}`);
  if (hasArrived) sheet.parcel(tone, [x - 26, y + 30]);
  else sheet.vacancy(isLate ? 'harm' : '', [x - 26, y + 30], 18, 18);
  if (waitMs !== undefined)
    sheet.write(
      `strong ${tone}`,
      [x - 12, y + 30],
      hasArrived ? formatDuration(waitMs) : isLate ? 'stuck' : 'waits',
      'start',
    );
}

function drawLink(sheet: FallacySheet, run: FallacyRun, pipe: Box): void {
  const unsent = range(rounds).map((round) => catalogueOf(run, round)?.unsent ?? 0);
  const waiting = unsent.filter((kilobytes) => kilobytes > 0).length;
  const pitch = 12;
  sheet.rect('trough', pipe);
  if (waiting > 0)
    for (const x of range(pipe.width + pitch, pitch).map((offset) => offset - pitch + ((run.nowMs / 12) % pitch))) {
      const from = Math.max(0, x);
      sheet.bar('fill calls', pipe.x + from, pipe.y + 4, Math.min(pipe.width, x + pitch - 3) - from, pipe.height - 8);
    }
  for (const y of [pipe.y, pipe.y + pipe.height]) sheet.line('line ink', [pipe.x, y], [rightOf(pipe), y]);
  sheet.write('strong ink', [centreOf(pipe), pipe.y - 32], 'Link');
  sheet.write('', [centreOf(pipe), pipe.y - 14], `${formatSize(1000 * kilobytesPerMs)}/s`);
  const state = waiting > 1 ? 'full' : waiting > 0 ? 'busy' : 'idle';
  sheet.write(waiting > 1 ? 'strong harm' : '', [centreOf(pipe), pipe.y + pipe.height + 14], state);
}
