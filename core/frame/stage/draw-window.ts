/** A breaker's memory: a tick for each recent call, and a frame around those that it counts. */

import { type Box, textWidth } from '../figure/shape.ts';
import { countedCalls, windowWords } from './call-words.ts';
import { clamp, type Scene } from './scene.ts';
import type { StageWindow } from './stage.ts';
import { indexAt } from './track.ts';

/** The tape holds this much time, and then scrolls. */
const tapeMs = 30_000;

export function drawWindow({ pen, now, plan }: Scene, window: StageWindow, room: Box): void {
  const size = plan.isTight ? 13 : 16;
  const [top, height] = [room.y + size + 7, room.height - size - 8];
  const startMs = Math.max(0, now.atMs - tapeMs);
  const xOf = (atMs: number) => room.x + 9 + ((room.width - 18) * Math.max(0, atMs - startMs)) / tapeMs;
  const { fromMs, toMs } = countedCalls(window, now);
  const [y, radius, tick] = [top + height / 2, height / 8, room.width / 250];
  const [left, right] = [xOf(fromMs) - tick, xOf(toMs) + 2 * tick];
  pen.rect('box', { ...room, y: top, height }, 8);
  if (toMs >= startMs) pen.rect('grip', { x: left, y: top, width: right - left, height }, 6);

  const shown = window.calls.slice(0, indexAt(window.calls, now) + 1).filter(([atMs]) => atMs >= startMs);
  const fade = (atMs: number) => (atMs > fromMs ? '' : 'o2');
  for (const [atMs, , outcome] of shown) {
    const [look, length] = outcome === 'refused' ? ['waits', height * 0.16] : ['holds', height * 0.4];
    if (outcome !== 'failed') pen.bar(`fill ${look} ${fade(atMs)}`, xOf(atMs) - tick / 2, y - length / 2, tick, length);
  }
  pen.layer();
  for (const [atMs] of shown.filter(([, , outcome]) => outcome === 'failed')) {
    pen.bar(`fill harm ${fade(atMs)}`, xOf(atMs) - tick / 2, y - height * 0.2, tick, height * 0.55);
    pen.diamond(`fill harm ${fade(atMs)}`, [xOf(atMs), y - height * 0.24], radius);
  }
  const words = windowWords(window, now);
  const half = textWidth(words, size, true) / 2;
  pen.text('strong ink', [clamp((left + right) / 2, half, room.width - half), room.y + size / 2], words, size);
}
