import { formatCount } from '../../text/count.ts';
import { type Box, textWidth, wrapLines } from '../figure/shape.ts';
import { type Point, rect } from '../figure/sheet.ts';
import { divide, stack } from './divide.ts';
import { drawPrice, drawStock } from './parts/goods.ts';
import { drawDraft, drawReport } from './parts/report.ts';
import { drawCountdown } from './parts/countdown.ts';
import { drawRounds } from './parts/rounds.ts';
import { drawStoredPage } from './parts/page.ts';
import { drawParcels } from './parts/parcels.ts';
import { drawPulse } from './parts/heartbeats.ts';
import { drawLookups } from './parts/lookups.ts';
import { drawPatience } from './draw-session.ts';
import { drawBreaker } from './parts/breaker.ts';
import { drawBills } from './parts/bills.ts';
import { drawSchedule } from './parts/schedule.ts';
import { drawInstance } from './parts/instance.ts';
import { drawOutcomes } from './draw-pool.ts';
import { drawClock } from './parts/clock.ts';
import { drawRivals } from './parts/rivals.ts';
import { drawShelf } from './parts/shelf.ts';
import { drawThing, things } from './parts/thing.ts';
import { drawVotes } from './parts/votes.ts';
import { drawCache } from './parts/cache.ts';
import { drawStopwatch } from './parts/stopwatch.ts';
import { drawRetries, drawTries } from './parts/tries.ts';
import { drawQueue, drawSlots, drawThreads } from './parts/work.ts';
import { baseline, clamp, drawMeter, drawTag, middleOf, type Scene, tagWidth, writeFitting } from './scene.ts';
import type { PartOf, StageEntry, StagePart, Status } from './stage.ts';
import { hasHappened, valueAt } from './track.ts';

/** @param columns where the wire of each attempt ends, if a call has several. */
export function drawPart(scene: Scene, part: StagePart, room: Box, columns: readonly Box[] = []): void {
  if (part.is === 'value') drawValue(scene, part, room);
  else if (part.is === 'clock') drawClock(scene, part, room);
  else if (part.is === 'rivals') drawRivals(scene, part, room);
  else if (part.is === 'votes') drawVotes(scene, part, room);
  else if (part.is === 'entries') drawEntries(scene, part, room, columns);
  else if (part.is === 'slots') drawSlots(scene, part, room);
  else if (part.is === 'threads') drawThreads(scene, part, room);
  else if (part.is === 'tries') drawTries(scene, part, room);
  else if (part.is === 'retries') drawRetries(scene, part, room);
  else if (part.is === 'stopwatch') drawStopwatch(scene, part, room);
  else if (part.is === 'cache') drawCache(scene, part, room);
  else if (part.is === 'breaker') drawBreaker(scene, part, room);
  else if (part.is === 'bills') drawBills(scene, part, room);
  else if (part.is === 'schedule') drawSchedule(scene, part, room);
  else if (part.is === 'instance') drawInstance(scene, part, room);
  else if (part.is === 'outcomes') drawOutcomes(scene, part, room);
  else if (part.is === 'meters') drawMeters(scene, part, room);
  else if (part.is === 'queue') drawQueue(scene, part, room);
  else if (part.is === 'gauge') drawGauge(scene, part, room);
  else if (part.is === 'parcels') drawParcels(scene, part, room);
  else if (part.is === 'price') drawPrice(scene, part, room);
  else if (part.is === 'stock') drawStock(scene, part, room);
  else if (part.is === 'patience') drawPatience(scene, part, room);
  else if (part.is === 'lookups') drawLookups(scene, part, room);
  else if (part.is === 'report') drawReport(scene, part, room);
  else if (part.is === 'draft') drawDraft(scene, part, room);
  else if (part.is === 'heartbeats') drawPulse(scene, part, room);
  else if (part.is === 'page') drawStoredPage(scene, part, room);
  else if (part.is === 'countdown') drawCountdown(scene, part, room);
  else if (part.is === 'rounds') drawRounds(scene, part, room);
  else drawCount(scene, part, room);
}

function drawValue(scene: Scene, part: PartOf<'value'>, room: Box): void {
  const value = valueAt(part.value, scene.now);
  if (!value) return;
  if (part.on && room.height >= things[part.on].least) return drawThing(scene, part.on, value, room);
  const shelf = valueAt(part.shelf ?? [], scene.now);
  if (shelf) return drawShelf(scene, shelf, room);
  if (room.height > 60) return drawTallValue(scene, value, room);
  const y = room.y + room.height / 2;
  const large = scene.plan.isTight ? 15 : 19;
  const size = textWidth(value.text, large, true) <= room.width ? large : 13;
  const lettering = { look: `strong ${value.tone === 'harm' ? 'harm' : 'ink'}`, size, width: room.width };
  const noteWidth = value.note === undefined ? 0 : textWidth(value.note, 13) + 12;
  const hasNote = noteWidth > 0 && textWidth(value.text, size, true) + noteWidth <= room.width;
  const x = middleOf(room) - (hasNote ? noteWidth / 2 : 0);
  const used = writeFitting(scene, [value.text, value.short], [x, baseline(y, size), 'middle'], lettering);
  if (hasNote)
    writeFitting(scene, [value.note], [x + used / 2 + 12, baseline(y, size)], { look: '', size: 13, width: noteWidth });
}

function drawTallValue(scene: Scene, { text, tone, note }: Status & { note?: string }, room: Box): void {
  const size = scene.plan.isTight || room.height < 100 ? 15 : 18;
  const linesOf = (words: string, size: number, look: string) =>
    wrapLines(words, room.width * 1.12, size).map((own) => ({ own, size, look }));
  const all = [
    ...linesOf(text, size, `strong ${tone === 'harm' ? 'harm' : 'ink'}`),
    ...(note ? linesOf(note, 13, '') : []),
  ];
  const lines = all.slice(0, Math.floor(room.height / (size + 2)));
  for (const [index, { own, ...lettering }] of lines.entries()) {
    const y = room.y + room.height * 0.45 + (index - (lines.length - 1) / 2) * (size + 2);
    writeFitting(scene, [own], [middleOf(room), baseline(y, size), 'middle'], { ...lettering, width: room.width });
  }
}

function drawEntries(scene: Scene, { entries }: PartOf<'entries'>, room: Box, columns: readonly Box[]): void {
  const made = entries.filter(({ from }) => hasHappened(from, scene.now));
  const isChips = room.height < 36 || entries.every(({ status }) => status.every(([, , { text }]) => text === ''));
  if (isChips) return scene.plan.isAcross ? drawChipRows(scene, made, room) : drawChips(scene, made, room);
  const count = clamp(
    entries.length,
    2,
    Math.max(1, Math.floor(scene.plan.isAcross ? room.height / 48 : room.width / 92)),
  );
  const hasColumns =
    columns.length > 0 && entries.every(({ attempt }) => attempt !== undefined && attempt <= columns.length);
  const cells = hasColumns ? columns : (scene.plan.isAcross ? stack : divide)(room, Array<number>(count).fill(1), 8);
  for (const [index, entry] of made.slice(-cells.length).entries()) {
    const cell = cells[hasColumns ? entry.attempt! - 1 : index]!;
    const [width, height] = [Math.min(cell.width - 6, 170), Math.min(cell.height - 4, 60)];
    const level = scene.plan.isAcross ? { y: cell.y + (cell.height - height) / 2, height } : room;
    drawEntry(scene, entry, { ...level, x: middleOf(cell) - width / 2, width });
  }
}

function drawEntry(scene: Scene, { from, label, status, dueMs }: StageEntry, box: Box): void {
  const { text = '', short, tone = 'done' } = valueAt(status, scene.now) ?? {};
  const isDue = dueMs !== undefined && scene.now.atMs < dueMs;
  const [x, size, width] = [middleOf(box), scene.plan.sizes.text, box.width - 8];
  rect(scene, isDue || tone === 'done' ? 'paper' : `ground ${tone}`, box, 7);
  const [upper, lower] = [box.y + box.height * 0.3, box.y + box.height * 0.7];
  writeFitting(scene, [label], [x, baseline(upper, size), 'middle'], { look: 'ink', size, width });
  if (isDue) {
    const meter = { x: box.x + 12, y: lower - 3, width: box.width - 24, height: 6 };
    drawMeter(scene, 'calls', meter, (scene.now.atMs - from.atMs) / (dueMs - from.atMs));
  } else
    writeFitting(scene, [text, short], [x, baseline(lower, size), 'middle'], { look: `strong ${tone}`, size, width });
}

function drawChipRows(scene: Scene, entries: readonly StageEntry[], room: Box): void {
  const inRow = Math.max(1, Math.floor(room.width / Math.max(20, ...entries.map(({ label }) => tagWidth(label) + 4))));
  const shown = entries.slice(-inRow * Math.max(1, Math.floor(room.height / 24)));
  for (let row = 0; row * inRow < shown.length; row++)
    drawChips(scene, shown.slice(row * inRow, (row + 1) * inRow), { ...room, y: room.y + row * 24, height: 24 });
}

/** The latest entries that fit, in one row. */
function drawChips(scene: Scene, entries: readonly StageEntry[], room: Box): void {
  const y = room.y + room.height / 2;
  let free = room.width;
  const first = entries.findLastIndex(({ label }) => (free -= tagWidth(label) + 4) < 0) + 1;
  let x = room.x;
  for (const { label, status } of entries.slice(first)) {
    const width = tagWidth(label);
    const tone = valueAt(status, scene.now)?.tone;
    if (tone === 'harm' || tone === 'waits') drawTag(scene, label, tone, [x, y]);
    else {
      rect(scene, 'paper', { x, y: y - 9, width, height: 18 }, 4);
      writeFitting(scene, [label], [x + width / 2, baseline(y, 13), 'middle'], { look: 'ink', size: 13, width });
    }
    x += width + 4;
  }
}

const labelHeight = 17;

function drawMeters(scene: Scene, { label, limit, used }: PartOf<'meters'>, room: Box): void {
  drawLabel(scene, [label], { ...room, height: labelHeight });
  const columns = divide(room, Array<number>(10).fill(1), 4);
  const height = (room.height - labelHeight) / Math.max(5, Math.ceil(used.length / 10));
  for (const [index, track] of used.entries()) {
    const meter = {
      ...columns[index % 10]!,
      y: room.y + labelHeight + Math.floor(index / 10) * height + 2,
      height: height * 0.6,
    };
    drawMeter(scene, 'holds', meter, (valueAt(track, scene.now) ?? 0) / limit);
  }
}

/** @returns the largest dots of which this many fit, and where each goes. They fill the rows from the left. */
export function gridOf(room: Box, count: number, largest = 6.5): { radius: number; spot: (index: number) => Point } {
  const pitchFor = (rows: number) =>
    Math.min(largest * 2.6, room.height / rows, room.width / Math.ceil(Math.max(1, count) / rows));
  let rows = 1;
  while (pitchFor(rows + 1) > pitchFor(rows)) rows++;
  const pitch = pitchFor(rows);
  const columns = Math.ceil(Math.max(1, count) / rows);
  const top = room.y + (room.height - rows * pitch) / 2;
  return {
    radius: pitch / 2.6,
    spot: (index) => [room.x + ((index % columns) + 0.5) * pitch, top + (Math.floor(index / columns) + 0.5) * pitch],
  };
}

/** @returns the room under the label, which is written at the top. */
function drawLabel(scene: Scene, texts: readonly string[], room: Box): Box {
  const top = room.y + Math.max(0, (room.height - 48) / 2);
  writeFitting(scene, texts, [room.x, top + 12], { look: 'ink', size: scene.plan.sizes.text, width: room.width });
  return { ...room, y: top + labelHeight, height: clamp(room.y + room.height - top - labelHeight, 6, 30) };
}

function drawGauge(scene: Scene, { label, limit, used }: PartOf<'gauge'>, room: Box): void {
  const count = valueAt(used, scene.now) ?? 0;
  const numbers = [formatCount(count), formatCount(limit)];
  const share = numbers.join(' of ');
  const rest = drawLabel(scene, [`${share} ${label}`, `${numbers.join('/')} ${label}`, share], room);
  drawMeter(
    scene,
    count >= limit ? 'waits' : 'done',
    { ...rest, y: rest.y + 2, height: Math.min(8, rest.height - 2) },
    count / limit,
  );
}

function drawCount(scene: Scene, { label, tone, count }: PartOf<'count'>, room: Box): void {
  const value = valueAt(count, scene.now) ?? 0;
  const look = `strong ${value > 0 && tone !== 'done' ? tone : 'ink'}`;
  const [x, y, width] = [middleOf(room), room.y + room.height / 2, room.width];
  if (room.height < 30) {
    const texts = [`${formatCount(value)} ${label}`, formatCount(value)];
    writeFitting(scene, texts, [x, baseline(y, 13), 'middle'], { look, size: scene.plan.sizes.text, width });
    return;
  }
  const size = room.height < 44 ? 15 : 26;
  writeFitting(scene, [formatCount(value)], [x, y + (size - 15) / 4, 'middle'], { look, size, width });
  writeFitting(scene, [label], [x, y + size / 2 + 7, 'middle'], { look: '', size: 13, width });
}
