/** A breaker's rule, above its memory: a mark for each call, in rows like text. Those that it still counts are highlighted. */

import { range } from '../../../collections/range.ts';
import { counted } from '../../../text/count.ts';
import { formatDuration } from '../../../text/duration.ts';
import { type Box, textWidth } from '../../figure/shape.ts';
import type { Point } from '../../figure/sheet.ts';
import { baseline, clamp, inset, type Scene, writeFitting } from '../scene.ts';
import type { StageWindow } from '../stage.ts';
import { indexAt, type Instant, valueAt } from '../track.ts';

const leastColumns = 44;
const leastRows = 3;
/** For a longer memory, the rows hold more calls. */
const mostRows = 5;

/** @param limit how many failures open it, unless a share does. */
export function drawWindow(scene: Scene, window: StageWindow, limit: number | undefined, room: Box): void {
  const { pen, now, plan } = scene;
  const size = plan.isTight ? 13 : 16;
  const inner = inset(room, plan.isTight ? 6 : 12, plan.isTight ? 3 : 7);
  const y = baseline(inner.y + size / 2 + 1, size);
  const tally = plan.isTight ? shortTally(window, now) : `Memory: ${windowWords(window, now)}`;
  pen.rect('box', room, 10);
  writeFitting(scene, [tally], [inner.x + inner.width, y, 'end'], { look: 'ink', size, width: inner.width });
  const width = inner.width - textWidth(tally, size) - 8;
  writeFitting(scene, ruleWords(window, limit), [inner.x, y], { look: 'strong ink', size, width });
  drawMemory(scene, window, { ...inner, y: inner.y + size * 1.4, height: inner.height - size * 1.4 });
}

/** A call keeps its column, and whole rows scroll away, so that nothing flickers. */
function drawMemory({ pen, now }: Scene, window: StageWindow, room: Box): void {
  const { toMs, total } = countedCalls(window, now);
  const calls = window.calls.slice(0, indexAt(window.calls, now) + 1).filter(([atMs]) => atMs <= toMs);
  const firstCounted = calls.length - total;
  const columns = leastColumns * Math.max(1, Math.ceil(Math.sqrt(total / (leastColumns * mostRows))));
  const endRow = Math.max(leastRows, Math.ceil(calls.length / columns));
  const firstRow = Math.min(Math.floor(firstCounted / columns), endRow - leastRows);
  const cell = { width: room.width / columns, height: room.height / (endRow - firstRow) };
  const radius = Math.min(cell.width, cell.height) / 2;
  for (const row of range(endRow - firstRow)) {
    const start = (firstRow + row) * columns;
    const shown = calls.slice(start, start + columns);
    const forgotten = clamp(firstCounted - start, 0, shown.length);
    const y = room.y + row * cell.height;
    const width = (shown.length - forgotten) * cell.width;
    pen.rect('paper', { x: room.x + forgotten * cell.width, y: y + 0.5, width, height: cell.height - 1 }, 3);
    for (const [column, [, , outcome]] of shown.entries()) {
      const at: Point = [room.x + (column + 0.5) * cell.width, y + cell.height / 2];
      const fade = column < forgotten ? 'o2' : '';
      if (outcome === 'failed') pen.diamond(`fill harm ${fade}`, at, Math.max(3, radius * 0.8));
      else pen.dot(`fill holds ${fade}`, at, radius * 0.45);
    }
  }
}

/** The longest wording comes first. */
function ruleWords({ keeps, opensAt }: StageWindow, limit: number | undefined): string[] {
  if (typeof keeps === 'number') {
    const threshold = opensAt ? `${opensAt}%` : limit;
    const period = formatDuration(keeps);
    return [`Opens if ${threshold} fail within ${period}`, `Opens at ${threshold} in ${period}`];
  }
  if (limit === undefined) return [];
  const opens = `Opens at ${counted(limit, 'failures')}`;
  if (keeps === 'consecutive') return [`${opens} in a row`, `Opens at ${limit} in a row`];
  return [`${opens} in total`, `Opens at ${limit} in total`];
}

/** The calls that a breaker counts now, or counted when it opened. */
export function countedCalls(
  { calls, counting, keeps }: StageWindow,
  now: Instant,
): Record<'fromMs' | 'toMs' | 'total' | 'failures', number> {
  const { fromMs: startMs = 0, toMs = now.atMs } = valueAt(counting, now) ?? {};
  const fromMs = typeof keeps === 'number' ? Math.max(startMs, toMs - keeps) : startMs;
  const ended = calls.slice(0, indexAt(calls, now) + 1).filter(([atMs]) => atMs > fromMs && atMs <= toMs);
  return { fromMs, toMs, total: ended.length, failures: ended.filter(([, , outcome]) => outcome === 'failed').length };
}

export function windowWords(window: StageWindow, now: Instant): string {
  const { total, failures } = countedCalls(window, now);
  if (window.keeps === 'consecutive') return `${failures} failed in a row`;
  if (window.keeps === 'cumulative') return `${counted(failures, 'failures')} in ${counted(total, 'calls')}`;
  return `${shortTally(window, now)} in ${formatDuration(window.keeps)}`;
}

function shortTally(window: StageWindow, now: Instant): string {
  const { total, failures } = countedCalls(window, now);
  if (window.opensAt) return `${Math.floor((100 * failures) / Math.max(1, total))}% failed`;
  return window.keeps === 'consecutive' ? `${failures} so far` : `${failures} of ${total} failed`;
}
