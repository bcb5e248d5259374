/** A breaker's memory: a tick for each call, and a frame around those that it counts. */

import { counted } from '../../../text/count.ts';
import { formatDuration } from '../../../text/duration.ts';
import { type Box, textWidth } from '../../figure/shape.ts';
import { clamp, type Scene } from '../scene.ts';
import type { StageWindow } from '../stage.ts';
import { indexAt, type Instant, valueAt } from '../track.ts';

/** The tape holds a whole run of up to this length. In a longer one it scrolls. */
const longestWholeMs = 100_000;
const scrollingMs = 30_000;
/** In a longer streak of failures, the diamonds would merge. */
const mostDiamonds = 5;

interface Tape extends Box {
  xOf: (atMs: number) => number;
  tickWidth: number;
  /** The look of a call that the breaker has forgotten. */
  fadeOf: (atMs: number) => string;
}

export function drawWindow(scene: Scene, window: StageWindow, room: Box): void {
  const { pen, now, plan } = scene;
  const size = plan.isTight ? 13 : 16;
  const lastMs = window.calls.at(-1)?.[0] ?? 0;
  const tapeMs = lastMs > longestWholeMs ? scrollingMs : Math.max(scrollingMs, lastMs);
  const startMs = Math.max(0, Math.min(now.atMs, lastMs) - tapeMs);
  const { fromMs, toMs } = countedCalls(window, now);
  const box = { ...room, y: room.y + size + 7, height: room.height - size - 8 };
  const tape: Tape = {
    ...box,
    xOf: (atMs) => room.x + 9 + (room.width - 18) * clamp((atMs - startMs) / tapeMs, 0, 1),
    tickWidth: ((room.width / 220) * scrollingMs) / tapeMs,
    fadeOf: (atMs) => (atMs > fromMs ? '' : 'o3'),
  };
  const left = tape.xOf(fromMs) - 2;
  const right = tape.xOf(toMs) + 5;
  const shown = window.calls.slice(0, indexAt(window.calls, now) + 1).filter(([atMs]) => atMs >= startMs);
  const timesOf = (wanted: string) => shown.filter(([, , outcome]) => outcome === wanted).map(([atMs]) => atMs);
  pen.rect('box', box, 8);
  if (toMs >= startMs) pen.rect('grip', { ...box, x: left, width: right - left }, 6);
  for (const atMs of timesOf('answered')) drawTick(scene, tape, atMs, 'holds', 0.45);
  for (const atMs of timesOf('failed')) drawTick(scene, tape, atMs, 'harm', 0.2);
  drawRefusals(scene, tape, timesOf('refused'), window.hasFallback);
  drawDiamonds(scene, tape, timesOf('failed'));
  const words = windowWords(window, now);
  const half = textWidth(words, size, true) / 2;
  pen.text('strong ink', [clamp((left + right) / 2, half, room.width - half), room.y + size / 2], words, size);
}

/** @param top as a share of the tape's height. */
function drawTick({ pen }: Scene, tape: Tape, atMs: number, tone: string, top: number): void {
  const { y, height, tickWidth, xOf, fadeOf } = tape;
  pen.bar(
    `fill ${tone} ${fadeOf(atMs)}`,
    xOf(atMs) - tickWidth / 2,
    y + height * top,
    tickWidth,
    height * (0.85 - top),
  );
}

/** Groups the times whose marks are less than `gap` pixels apart. */
function streaksOf(times: readonly number[], { xOf }: Tape, gap: number): number[][] {
  const streaks: number[][] = [];
  for (const atMs of times) {
    const last = streaks.at(-1);
    if (last && xOf(atMs) - xOf(last.at(-1)!) < gap) last.push(atMs);
    else streaks.push([atMs]);
  }
  return streaks;
}

function drawDiamonds({ pen }: Scene, tape: Tape, times: readonly number[]): void {
  const radius = clamp(tape.height / 12, 3, 5);
  pen.layer();
  for (const streak of streaksOf(times, tape, 2 * radius).filter(({ length }) => length <= mostDiamonds)) {
    for (const [index, atMs] of streak.entries()) {
      // Neighbours stand at two heights, so that they can be counted.
      const y = tape.y + tape.height * (index % 2 === 1 ? 0.36 : 0.2);
      pen.diamond(`fill harm ${tape.fadeOf(atMs)}`, [tape.xOf(atMs), y], radius);
    }
  }
}

/** Each open period is one block, with the number of calls that it cost. */
function drawRefusals({ pen }: Scene, tape: Tape, times: readonly number[], hasFallback: boolean): void {
  const { word, tone } = hasFallback ? { word: 'cached', tone: 'doubtful' } : { word: 'refused', tone: 'done' };
  const height = Math.max(16, tape.height * 0.4);
  // Below the diamonds, since a trial may fail in the middle of it.
  const y = tape.y + tape.height * 0.45;
  for (const streak of streaksOf(times, tape, 12 * tape.tickWidth)) {
    const x = tape.xOf(streak[0]!);
    const width = tape.xOf(streak.at(-1)!) - x + tape.tickWidth;
    const label = [`${streak.length} ${word}`, `${streak.length}`].find((text) => textWidth(text, 13) <= width);
    pen.rect(`ground ${tone}`, { x, y, width, height }, 3);
    pen.text(`strong ${tone}`, [x + width / 2, y + height / 2], label ?? '');
  }
}

/** The calls that a breaker counts now, or counted when it opened. */
export function countedCalls(
  { calls, counting, keeps }: StageWindow,
  now: Instant,
): Record<'fromMs' | 'toMs' | 'total' | 'failures', number> {
  const { fromMs: startMs = 0, toMs = now.atMs } = valueAt(counting, now) ?? {};
  const fromMs = typeof keeps === 'number' ? Math.max(startMs, toMs - keeps) : startMs;
  const ended = calls
    .slice(0, indexAt(calls, now) + 1)
    .filter(([atMs, , outcome]) => atMs > fromMs && atMs <= toMs && outcome !== 'refused');
  return { fromMs, toMs, total: ended.length, failures: ended.filter(([, , outcome]) => outcome === 'failed').length };
}

export function windowWords(window: StageWindow, now: Instant): string {
  const { total, failures } = countedCalls(window, now);
  if (window.keeps === 'consecutive') return `${failures} failed in a row`;
  if (window.keeps === 'cumulative') return `${counted(failures, 'failures')} in ${counted(total, 'calls')}`;
  return `${formatDuration(window.keeps)} window: ${Math.floor((100 * failures) / Math.max(1, total))}% failed`;
}
