/** Draws a live run's timeline. To the right of the run's head are only timers that are already set. */
import { type Axis, xOf } from '../figure/axis.ts';
import { type Box, px, type Shape, textWidth } from '../figure/shape.ts';
import type { Point } from '../figure/sheet.ts';
import { drawCursor } from './draw-cursor.ts';
import {
  type LiveStrip,
  type StripBand,
  type StripCalls,
  type StripRow,
  type StripView,
  windowOf,
} from './live-strip.ts';
import { Pen, seconds } from './pen.ts';
import type { StageSize } from './plan.ts';
import { clamp, inset } from './scene.ts';

interface StripSheet extends StripView {
  pen: Pen;
  strip: LiveStrip;
  axis: Axis;
  isNarrow: boolean;
  /** Stays within the axis. */
  x: (atMs: number) => number;
}

const rowPitch = { least: 14, aboveGraph: 20, most: 30 };
const cursorHeight = 20;
const stripePitch = 5;

export function liveStripShapes(strip: LiveStrip, view: StripView, { width, height }: StageSize): Shape[] {
  const [pen, axis] = [new Pen(), windowOf(strip, view, width)];
  const x = (atMs: number): number => xOf(axis, atMs);
  const sheet = { ...view, pen, strip, axis, x, isNarrow: width < 480 };
  const floor = height - cursorHeight;
  const hasGraph = Boolean(strip.calls ?? strip.sessions);
  const rows = strip.rows
    .filter(({ bands }) => bands.length > 0)
    .slice(0, Math.floor(floor / rowPitch.least) - Number(hasGraph));
  const pitch = hasGraph
    ? clamp(floor / 5, rowPitch.least, rowPitch.aboveGraph)
    : Math.min(floor / rows.length, rowPitch.most);
  const top = hasGraph ? 0 : floor - rows.length * pitch;
  for (const [i, row] of rows.entries()) drawRow(sheet, row, top + i * pitch, Math.max(13, pitch * 0.8));
  if (strip.calls) drawCalls(sheet, strip.calls, rows.length * pitch + 1, floor);
  else if (strip.sessions) drawTimeLeft(sheet, strip.sessions, rows.length * pitch + 2, floor);
  const cursor = x(view.nowMs);
  if (view.nowMs < view.headMs) pen.rect('backdrop o3', { x: cursor, y: 0, width: width - cursor, height: floor });
  for (const at of view.pressesMs.filter((atMs) => atMs >= axis.fromMs && atMs <= axis.toMs).map(x))
    pen.polygon('ink fill', [at, floor + 4], [at + 4, floor + 11], [at - 4, floor + 11]);
  drawCursor(pen, axis, [cursor, floor + 1], seconds(view.nowMs), top);
  if (strip.calls) drawCallKeys(sheet, strip.calls, rows.length * pitch + 1, floor);
  return pen.shapes;
}

function drawRow(
  { pen, strip, axis, x, headMs, isNarrow }: StripSheet,
  row: StripRow,
  y: number,
  height: number,
): void {
  const middle = y + height / 2;
  const between = (fromMs: number, toMs: number): Box => ({ x: x(fromMs), y, width: x(toMs) - x(fromMs) - 1, height });
  const shortName = row.name.replace(/^(?:The|Your|\d+) (\p{Ll})/u, (_, first: string) => first.toUpperCase());
  pen.text('', [1, middle], isNarrow ? shortName : row.name, 13, 'start');
  for (const [i, [fromMs, , band]] of row.bands.entries())
    if (band) drawBand(pen, band, between(fromMs, row.bands[i + 1]?.[0] ?? headMs));
  const dueMs = strip.retriesMs.get(row.id);
  if (dueMs !== undefined) pen.rect('waits dashed', between(headMs, dueMs), 3);
  const isShown = (atMs: number): boolean => atMs >= axis.fromMs && atMs <= axis.toMs;
  for (const [atMs, , isAnswered] of row.tries ?? []) {
    if (!isShown(atMs)) continue;
    if (isAnswered) pen.dot('holds fill', [x(atMs), middle], 4.5);
    else pen.diamond('harm fill', [x(atMs), middle], 4);
  }
  for (const { atMs, victim, culprit = victim } of strip.harms)
    if (culprit === row.id && isShown(atMs)) pen.diamond('harm fill halo', [x(atMs), middle], height * 0.4);
}

function drawBand(pen: Pen, { text, tone, pattern }: StripBand, box: Box): void {
  if (box.width < 1) return;
  const needed = textWidth(text, 13) + 8;
  const written = needed <= box.width ? needed : 0;
  // A wait that has no room for its word is told by being thin.
  const isThin = tone === 'waits' && !pattern && written === 0;
  if (isThin) return pen.bar('waits fill', box.x, box.y + box.height / 2 - 1.5, box.width, 3);
  pen.rect(`${tone} ${pattern ? 'band' : 'under'}`, box, 3);
  if (pattern === 'dashed') pen.rect(`${tone} dashed`, box, 3);
  if (pattern === 'hatched') hatch(pen, `${tone} o2`, { ...box, x: box.x + written, width: box.width - written }, 7);
  if (written > 0) pen.text('ink', [box.x + 6, box.y + box.height / 2 - 0.5], text, 13, 'start');
}

function hatch(pen: Pen, look: string, { x, y, width, height }: Box, pitch: number): void {
  if (width <= 0 || height <= 0) return;
  for (let reach = pitch / 2; reach < width + height; reach += pitch) {
    const [across, down] = [Math.min(reach, width), Math.min(reach, height)];
    pen.line(`line thinly ${look}`, [x + across, y + reach - across], [x + reach - down, y + down]);
  }
}

const callLooks = { answered: 'holds fill', failed: 'harm fill', pending: 'calls pale', refused: 'done line thinly' };

/** Failures are striped, so that they differ from answers without colour. Refusals are hollow: they are no load. */
function drawBar(pen: Pen, look: string, box: Box): void {
  const { x, y, width, height } = look === callLooks.refused ? inset(box, 0.6) : box;
  pen.bar(look, x, y, width, height);
  if (look !== callLooks.failed || box.width <= 0 || box.height <= stripePitch) return;
  // Level stripes are all alike. Computing slanted ones would take a tenth of a frame.
  const stripes = `m${-px(box.width)} ${-stripePitch}h${px(box.width)}`.repeat((box.height - 1) / stripePitch);
  pen.path('line thinly scored o3', `M${px(box.x + box.width)} ${px(box.y + box.height)}${stripes}`);
}

function drawCalls(sheet: StripSheet, calls: StripCalls, top: number, floor: number): void {
  const { pen, strip, axis, x, headMs, ghost, isNarrow } = sheet;
  const first = Math.floor(axis.fromMs / 1000);
  const shown = Array.from({ length: Math.ceil(axis.toMs / 1000) - first }, (_, i) => first + i);
  const ghostly = shown.map((second) => sentIn(ghost?.strip.calls, second));
  const refused = shown.map((second) => calls.refused[second] ?? 0);
  const most = Math.max(
    6,
    2 * (calls.capacity ?? 0),
    ...ghostly,
    ...shown.map((second, i) => sentIn(calls, second) + refused[i]!),
  );
  const unit = (floor - top - (ghost ? 12 : 0)) / most;
  const gap = isNarrow ? 1 : 2;
  const bar = (look: string, fromMs: number, toMs: number, base: number, count: number): void =>
    drawBar(pen, look, {
      x: x(fromMs),
      y: floor - (base + count) * unit,
      width: x(toMs) - x(fromMs) - gap,
      height: count * unit,
    });
  const due = shown.map(() => 0);
  for (const dueMs of strip.retriesMs.values())
    if (dueMs >= headMs && dueMs < axis.toMs) due[Math.floor(dueMs / 1000) - first]!++;
  for (const [i, second] of shown.entries()) {
    const [fromMs, toMs] = [second * 1000, (second + 1) * 1000];
    let base = 0;
    for (const outcome of ['answered', 'failed', 'pending'] as const) {
      const count = calls.seconds[second]?.[outcome] ?? 0;
      bar(callLooks[outcome], fromMs, Math.min(toMs, headMs), base, count);
      base += count;
    }
    bar(callLooks.refused, fromMs, Math.min(toMs, headMs), base, refused[i]!);
    bar('trough', fromMs, toMs, base, ghostly[i]! - base);
    bar('waits planned', Math.max(fromMs, headMs), toMs, 0, Math.min(most, due[i]!));
  }
  if (calls.capacity) {
    const y = floor - calls.capacity * unit;
    pen.line('ink dashed o3', [axis.left, y], [axis.right, y]);
    pen.text('halo', [axis.right, y - 8], isNarrow ? 'capacity' : `capacity: ${Math.floor(calls.capacity)}`, 13, 'end');
  }
  if (due.some(Boolean)) pen.text('waits strong', [x(headMs) + 6, 7], isNarrow ? 'due' : 'retries due', 13, 'start');
}

function sentIn(calls: StripCalls | undefined, second: number): number {
  const counts = calls?.seconds[second];
  return counts ? counts.answered + counts.failed + counts.pending : 0;
}

/** Keys stand under the graph's name, and at its far end if there is no room. A phone names only ghosts and current refusals. */
function drawCallKeys(sheet: StripSheet, { refused, capacity }: StripCalls, top: number, floor: number): void {
  const { pen, axis, headMs, ghost, isNarrow } = sheet;
  const key = (look: string, [x, y]: Point, text: string): void => {
    drawBar(pen, look, { x, y: y - 4, width: 9, height: 9 });
    pen.text('halo', [x + 13, y], text, 13, 'start');
  };
  const keys = isNarrow ? [] : Object.entries(callLooks).filter(([name]) => name !== 'refused' || refused.length > 0);
  if (ghost) keys.unshift([ghost.label, 'trough']);
  const fitting = isNarrow ? 0 : clamp(Math.floor((floor - top - 14) / 15), 0, keys.length);
  pen.text('', [1, floor - 7 - fitting * 15], isNarrow ? 'Calls' : 'Calls a second', 13, 'start');
  // Only one fits above the capacity's label.
  if (capacity) keys.splice(fitting + 1);
  const widest = Math.max(...keys.slice(fitting).map(([name]) => textWidth(name, 13)));
  const farTop = Math.min(top + 5, floor - 7 - (keys.length - fitting - 1) * 15);
  for (const [i, [name, look]] of keys.entries())
    if (i < fitting) key(look, [2, floor - 6 - i * 15], name);
    else key(look, [isNarrow ? 2 : axis.right - widest - 14, farTop + (i - fitting) * 15], name);
  if (isNarrow && refused.length > 0 && refused.length * 1000 > headMs - 1000 && headMs < axis.toMs)
    pen.text('halo', [sheet.x(headMs) + 4, floor - 7], 'refused', 13, 'start');
}

/** A sawtooth: each heartbeat refills the session. A dashed line shows where it will end without another. */
function drawTimeLeft(
  sheet: StripSheet,
  { timeoutMs, all }: NonNullable<LiveStrip['sessions']>,
  top: number,
  floor: number,
): void {
  const { pen, axis, x, headMs, isNarrow } = sheet;
  const slope = (fromMs: number, toMs: number, expiresMs: number): Point[] => {
    const ends = [Math.max(fromMs, axis.fromMs), Math.min(toMs, expiresMs, axis.toMs)] as const;
    return ends[0] < ends[1]
      ? ends.map((atMs) => [x(atMs), floor - ((floor - top) * (expiresMs - atMs)) / timeoutMs])
      : [];
  };
  pen.text('', [1, floor - 7], isNarrow ? 'Session' : 'Session left', 13, 'start');
  for (const { expiresMs: track, to } of all) {
    const points = track.flatMap(([atMs, , expiresMs], i) =>
      slope(atMs, track[i + 1]?.[0] ?? to?.atMs ?? headMs, expiresMs),
    );
    if (points.length === 0) continue;
    pen.polygon('holds band', [points[0]![0], floor], ...points, [points.at(-1)![0], floor]);
    pen.line('holds line round', ...points);
    if (!to) pen.line('dashed', ...slope(headMs, Infinity, track.at(-1)![2]));
  }
}
