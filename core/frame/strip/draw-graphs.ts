import { max } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { area, curveStepAfter, line } from 'd3-shape';
import { formatCount } from '../../text/count.ts';
import type { Box } from '../figure/shape.ts';
import { drawMarks } from './draw-bars.ts';
import type { StripSheet } from './plan-strip.ts';
import type { CountRow, SessionsRow } from './strip.ts';

type Corner = [x: number, y: number];

const slopes = line().digits(1);
const steps = line().curve(curveStepAfter).digits(1);
const areaAbove = (floor: number) => area().y0(floor).digits(1);

/** The number in the corner is that of the row's upper edge. */
export function drawCount(sheet: StripSheet, { stairs, limit, marks }: CountRow, box: Box): void {
  const { pen, strip, axis, x, isNarrow } = sheet;
  const limits = limit ? [{ atMs: 0, count: limit.count }, ...(limit.changes ?? [])] : [];
  const most = max([...stairs, ...limits], ({ count }) => count) || 1;
  const y = scaleLinear([0, most], [box.y + box.height, box.y]);
  const cornersOf = (counts: CountRow['stairs'], untilMs: number): Corner[] => {
    const seen = counts.filter(({ atMs }) => atMs <= strip.seenMs);
    return [...seen, { atMs: untilMs, count: seen.at(-1)?.count ?? 0 }].map(({ atMs, count }) => [x(atMs), y(count)]);
  };
  pen.path('pale calls', areaAbove(y(0)).curve(curveStepAfter)(cornersOf(stairs, strip.seenMs))!);
  if (limit) pen.path('ink dashed o3', steps(cornersOf(limits, axis.toMs))!);
  drawMarks(sheet, marks, box);
  pen.text('strong halo', [box.x + 4, box.y + 8], formatCount(most), 13, 'start');
  if (limit && !isNarrow)
    pen.text('halo', [axis.right - 4, Math.max(box.y + 9, y(limit.count) - 11)], limit.label, 13, 'end');
}

/** A sawtooth: each heartbeat refills the session. A dashed line shows where it will end without another. */
export function drawTimeLeft({ pen, strip, axis, x }: StripSheet, { timeoutMs, all }: SessionsRow, box: Box): void {
  const y = scaleLinear([0, timeoutMs], [box.y + box.height, box.y + 2]);
  const slope = (fromMs: number, toMs: number, expiresMs: number): Corner[] => {
    const ends = [Math.max(fromMs, axis.fromMs), Math.min(toMs, expiresMs, axis.toMs)] as const;
    return ends[0] < ends[1] ? ends.map((atMs) => [x(atMs), y(expiresMs - atMs)]) : [];
  };
  for (const { expiresMs: track, to } of all) {
    const corners = track.flatMap(([atMs, , expiresMs], i) =>
      slope(atMs, track[i + 1]?.[0] ?? to?.atMs ?? strip.seenMs, expiresMs),
    );
    if (corners.length === 0) continue;
    pen.path('holds band', areaAbove(y(0))(corners)!);
    pen.path('holds line round', slopes(corners)!);
    if (!to) pen.line('dashed', ...slope(strip.seenMs, Infinity, track.at(-1)![2]));
  }
}
