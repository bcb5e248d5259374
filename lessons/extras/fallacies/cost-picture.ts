/** A stroke for every call to the queue, how long each order waited there, and the bill. */

import type { Box } from '../../../core/pictures/shapes/shape.ts';
import { counted } from '../../../core/text/count.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import {
  budgetDollars,
  callsOf,
  emptyReplies,
  endMs,
  limitMs,
  monthlyDollars,
  ordersAtMs,
  orderWaitMs,
  workers,
} from './cost.ts';
import { type FallacyRun, notesOf } from './run.ts';
import type { FallacySheet } from './sheet.ts';

const axisDollars = 180;

export function drawCost(sheet: FallacySheet, run: FallacyRun): void {
  const { width, height } = sheet;
  const left = sheet.isWide ? 80 : 66;
  const xOf = (atMs: number): number => left + (atMs / endMs) * (width - left - 10);
  const panel = { x: 0, y: 0, width, height: height - 78 };
  const pitch = (panel.height - 78) / workers.length;
  const empty = emptyReplies(run).length;
  sheet.panel(panel, `${counted(callsOf(run).length, 'calls')} to the queue, ${empty} for nothing`, 'lit');
  sheet.write('', [9, 46], 'Pickup', 'start');
  for (const [order, atMs] of ordersAtMs.entries()) {
    if (atMs > run.nowMs) continue;
    const waitMs = orderWaitMs(run, order);
    const tone = waitMs > limitMs ? 'harm' : 'holds';
    sheet.bar(`fill ${tone}`, xOf(atMs), 44, Math.max(4, xOf(atMs + waitMs) - xOf(atMs)), 6);
    sheet.text(`strong ${tone}`, [xOf(atMs), 65], formatDuration(waitMs), 13, 'start');
  }
  for (const [at, name] of workers.entries()) {
    const y = 74 + (at + 0.5) * pitch;
    sheet.write('', [9, y], `Worker ${at + 1}`, 'start');
    drawCalls(sheet, run, name, y, xOf);
  }
  drawBill(sheet, run, { x: 0, y: height - 44, width, height: 22 });
}

function drawCalls(
  sheet: FallacySheet,
  run: FallacyRun,
  worker: string,
  y: number,
  xOf: (atMs: number) => number,
): void {
  const replies = run.messages.filter(({ to }) => to === worker);
  const calls = callsOf(run).filter(({ from }) => from === worker);
  for (const [at, { sentMs }] of calls.entries()) {
    const waited = xOf(replies[at]?.sentMs ?? run.nowMs) - xOf(sentMs);
    sheet.bar('fill calls', xOf(sentMs), y - 8, sheet.isWide ? 2.5 : 1.5, 16);
    if (waited > 4) sheet.line('line dotted waits', [xOf(sentMs) + 5, y], [xOf(sentMs) + waited, y]);
    if (waited > 70)
      sheet.label('waits', [xOf(sentMs) + waited / 2, y], sheet.isWide && waited > 140 ? 'one call, waiting' : 'waits');
    const untilNext = xOf(calls[at + 1]?.sentMs ?? run.nowMs) - xOf(sentMs);
    if (untilNext - waited > 52) sheet.text('', [xOf(sentMs) + untilNext / 2, y], 'asleep');
  }
  for (const { atMs } of notesOf(run, 'took').filter(({ by }) => by === worker))
    sheet.parcel('holds', [xOf(atMs) - 8, y], 8);
}

function drawBill(sheet: FallacySheet, run: FallacyRun, bar: Box): void {
  const dollars = monthlyDollars(run);
  const tone = dollars > budgetDollars ? 'harm' : 'holds';
  const budgetX = (budgetDollars / axisDollars) * bar.width;
  sheet.write(
    'strong ink',
    [0, bar.y - 15],
    run.level > 0 ? `$${(run.level / 100).toFixed(2)} per million calls` : 'Calls are free',
    'start',
  );
  sheet.text(`strong ${tone}`, [bar.width, bar.y - 15], `$${dollars} a month`, sheet.size + 4, 'end');
  sheet.rect('box', bar, 3);
  sheet.rect(`fill ${tone}`, { ...bar, width: (dollars / axisDollars) * bar.width }, 3);
  sheet.line('line ink', [budgetX, bar.y - 3], [budgetX, bar.y + bar.height + 3]);
  sheet.text('', [budgetX, bar.y + bar.height + 13], `$${budgetDollars} budget`);
}
