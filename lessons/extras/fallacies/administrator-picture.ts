/** Above, the length of Ana's session. Below, on one time axis: her outage, who has the lock, and who packs what. */

import { range } from '../../../core/collections/range.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import { endMs, expiryMs, outage, packMs, timeoutsOf } from './administrator.ts';
import { type FallacyRun, notesOf } from './run.ts';
import { centreOf, type FallacySheet } from './sheet.ts';

const barHeight = 26;
const tickMs = 5000;

type Scale = (atMs: number) => number;

export function drawAdministrator(sheet: FallacySheet, run: FallacyRun): void {
  const left = sheet.isWide ? 84 : 34;
  const top = sheet.height * 0.26;
  const axisY = sheet.height - 24;
  const laneY = (lane: number): number => top + 22 + ((lane + 0.5) * (axisY - top - 34)) / 3;
  const xOf: Scale = (atMs) => left + (Math.min(atMs, endMs) / endMs) * (sheet.width - left);
  const offline = { x: xOf(outage.fromMs), y: top, width: xOf(outage.toMs) - xOf(outage.fromMs), height: axisY - top };
  drawSession(sheet, run, top - 12);
  sheet.rect('box', offline);
  sheet.write(
    'ink',
    [centreOf(offline), top + 14],
    `Ana is ${sheet.isWide ? 'cut off from ZooKeeper' : 'offline'} for ${formatDuration(outage.toMs - outage.fromMs)}`,
  );
  sheet.line('wire', [left, axisY], [sheet.width, axisY]);
  for (const atMs of range(endMs, tickMs)) {
    sheet.line('wire', [xOf(atMs), axisY], [xOf(atMs), axisY + 5]);
    sheet.text('', [xOf(atMs), axisY + 15], `${atMs / 1000} s`);
  }
  drawLock(sheet, run, laneY(0), xOf);
  for (const [at, name] of ['Ana', 'Bo'].entries()) drawPacker(sheet, run, name, laneY(1 + at), xOf);
}

function drawSession(sheet: FallacySheet, run: FallacyRun, height: number): void {
  const { askedMs, assumedMs, grantedMs } = timeoutsOf(run);
  const width = (sheet.width - 12) / 3;
  const cards = [
    [sheet.isWide ? 'Ana asks for a session of' : 'Ana asks for', askedMs, 'ink'],
    [grantedMs < askedMs ? 'Ops cap it at' : 'She is given', grantedMs, 'ink'],
    ['She counts on', assumedMs, assumedMs > grantedMs ? 'harm' : 'holds'],
  ] as const;
  for (const [at, [words, forMs, tone]] of cards.entries()) {
    const card = { x: at * (width + 6), y: 0, width, height };
    sheet.rect('box', card, 8);
    sheet.write('', [centreOf(card), height * 0.27], words);
    sheet.text(`strong ${tone}`, [centreOf(card), height * 0.66], formatDuration(forMs), sheet.size + 7);
  }
}

function drawLock(sheet: FallacySheet, run: FallacyRun, y: number, xOf: Scale): void {
  const [first] = notesOf(run, 'packs');
  const expiredMs = expiryMs(run) ?? run.nowMs;
  sheet.write('strong ink', [0, y], 'Lock', 'start');
  if (!first) return;
  const holders = [
    ['Ana', first.atMs, expiredMs],
    ['Bo', expiredMs, run.nowMs],
  ] as const;
  for (const [name, fromMs, toMs] of holders) {
    const bar = { x: xOf(fromMs) + 1, y: y - barHeight / 2, width: xOf(toMs) - xOf(fromMs) - 3, height: barHeight };
    sheet.rect('ground calls', bar, 5);
    if (bar.width > 36) sheet.write('strong ink', [centreOf(bar), y], bar.width > 90 ? `${name} has it` : name);
  }
}

function drawPacker(sheet: FallacySheet, run: FallacyRun, name: string, y: number, xOf: Scale): void {
  const isOwn = ({ by }: { by: string }): boolean => by === name.toLowerCase();
  const packed = notesOf(run, 'packs').filter(isOwn);
  const isTwice = (order: number): boolean => notesOf(run, 'packs', order).length > 1;
  const [stopped] = notesOf(run, 'stopped').filter(isOwn);
  const repeated = packed.find(({ item }) => isTwice(item));
  sheet.write('strong ink', [0, y], sheet.isWide ? `${name} packs` : name, 'start');
  for (const { item, atMs } of packed) {
    const tone = isTwice(item) ? 'harm' : 'holds';
    sheet.chip(tone, [xOf(atMs + packMs / 2), y], String(item + 1), xOf(packMs) - xOf(0) - 2, barHeight);
  }
  if (stopped) sheet.write('strong holds', [xOf(stopped.atMs) + 6, y], 'stops in time', 'start');
  if (packed.length === 0) sheet.write('', [xOf(outage.fromMs) + 8, y], 'waits for the lock', 'start');
  if (repeated && name === 'Bo') sheet.write('strong harm', [xOf(repeated.atMs), y + 23], 'packed twice', 'start');
}
