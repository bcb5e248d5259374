/** One time axis: Ana's outage, her session as she counts it and as ZooKeeper does, and who packed which order. */

import { formatDuration } from '../../../core/text/duration.ts';
import { endMs, outage, packMs, timeoutsOf } from './administrator.ts';
import { type FallacyRun, notesOf } from './run.ts';
import type { FallacySheet } from './sheet.ts';

const barHeight = 24;

export function drawAdministrator(sheet: FallacySheet, run: FallacyRun): void {
  const pitch = (sheet.height - 30) / 4;
  const laneY = (lane: number): number => 30 + lane * pitch;
  const xOf = (atMs: number): number => (Math.min(atMs, endMs) / endMs) * sheet.width;
  const offlineX = xOf(outage.fromMs);
  if (run.nowMs > outage.fromMs) {
    sheet.rect(
      'box',
      { x: offlineX, y: 0, width: xOf(Math.min(run.nowMs, outage.toMs)) - offlineX, height: sheet.height },
      6,
    );
    sheet.write('strong doubtful', [offlineX + 8, 14], 'Ana can’t reach ZooKeeper', 'start');
  }
  const { askedMs, assumedMs, grantedMs } = timeoutsOf(run);
  const contacts = notesOf(run, 'contact').filter(({ by, atMs }) => by === 'ana' && atMs < outage.fromMs);
  const contactMs = Number(contacts.at(-1)?.value ?? run.nowMs);
  const drawSession = (lane: number, tone: string, words: string, forMs: number): void => {
    const x = xOf(contactMs);
    const bar = { x, y: laneY(lane) + 20, width: xOf(contactMs + forMs) - x - 1, height: barHeight };
    sheet.write('strong ink', [0, laneY(lane) + 8], words, 'start');
    sheet.rect(`ground ${tone}`, bar, 4);
    sheet.rect(`pale ${tone}`, { ...bar, width: Math.min(bar.width, xOf(run.nowMs) - x) }, 4);
    sheet.write('strong ink', [x + 8, bar.y + barHeight / 2], formatDuration(forMs), 'start');
  };
  drawSession(0, 'holds', `Session granted (asked ${formatDuration(askedMs)}, ops’ cap ${run.level} s)`, grantedMs);
  drawSession(1, assumedMs > grantedMs ? 'doubtful' : 'holds', 'Session that Ana counts on', assumedMs);
  const expiry = run.zooKeeper.find(({ change }) => change === 'expired');
  if (expiry) {
    const x = xOf(expiry.atMs);
    for (const lane of [0, 1, 2, 3]) sheet.line('line ink', [x, laneY(lane) + 17], [x, laneY(lane) + 47]);
    sheet.write('strong ink', [x + 6, laneY(0) + 32], 'lock goes to Bo', 'start');
  }
  for (const [at, name] of ['Ana', 'Bo'].entries()) drawPacker(sheet, run, name, laneY(2 + at), xOf);
}

function drawPacker(
  sheet: FallacySheet,
  run: FallacyRun,
  name: string,
  y: number,
  xOf: (atMs: number) => number,
): void {
  const isOwn = ({ by }: { by: string }): boolean => by === name.toLowerCase();
  const packed = notesOf(run, 'packs').filter(isOwn);
  const isTwice = (order: number): boolean => notesOf(run, 'packs', order).length > 1;
  const middle = y + 20 + barHeight / 2;
  sheet.write('strong ink', [0, y + 8], `Orders that ${name} packs`, 'start');
  for (const { item, atMs } of packed)
    sheet.chip(
      isTwice(item) ? 'harm' : 'holds',
      [xOf(atMs + packMs / 2), middle],
      String(item + 1),
      xOf(packMs) - 3,
      barHeight,
    );
  const [stopped] = notesOf(run, 'stopped').filter(isOwn);
  const expiry = run.zooKeeper.find(({ change }) => change === 'expired');
  if (stopped)
    sheet.write(
      'strong holds',
      [xOf(Math.max(stopped.atMs, expiry?.atMs ?? 0)) + 6, middle],
      'stopped in time',
      'start',
    );
  if (packed.length === 0) sheet.write('', [0, middle], 'waits for the lock', 'start');
  if (packed.some(({ item }) => isTwice(item)))
    sheet.write('strong harm', [sheet.width - 2, y + 8], 'packed twice', 'end');
}
