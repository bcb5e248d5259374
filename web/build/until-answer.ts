import type { Timeline } from '../../core/pictures/timeline/timeline.ts';

/** Stops a figure just before the first harm and puts a question mark there, so that it doesn't give the answer away. */
export function untilAnswer({ lanes, arrows, endMs }: Timeline): { nowMs: number; asks: string } {
  const grid = lanes.find(({ cells }) => cells !== undefined);
  if (grid) return { nowMs: (grid.cells!.answers[0]?.atMs ?? endMs) - 1, asks: grid.id };
  const [stack] = lanes.filter(({ rows }) => rows > 1);
  // Among many calls, no single one is the answer.
  if (stack) return { nowMs: endMs / 2, asks: stack.id };
  const harms = [
    ...arrows.filter(({ tone }) => tone === 'harm').map(({ sentMs, to }) => ({ atMs: sentMs, lane: to })),
    ...lanes.flatMap(({ id, spans }) =>
      spans.filter(({ tone }) => tone === 'harm').map(({ fromMs }) => ({ atMs: fromMs, lane: id })),
    ),
  ].sort((a, b) => a.atMs - b.atMs);
  const { atMs, lane } = harms[0] ?? { atMs: endMs * 0.8, lane: lanes.at(-1)!.id };
  return { nowMs: atMs - 1, asks: lane };
}
