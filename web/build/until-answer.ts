import type { Figure } from '../../core/frame/figure/figure.ts';
import type { Ahead } from '../../core/frame/figure/plan.ts';

/** One event short of the answer, which is the first harm; with a question mark in its place. */
export function untilAnswer({ lanes, arrows, endMs }: Figure): { nowMs: number; ahead: Ahead[] } {
  const grid = lanes.find(({ cells }) => cells !== undefined);
  if (grid) return { nowMs: (grid.cells!.answers[0]?.atMs ?? endMs) - 1, ahead: [{ lanes: [grid.id], label: '?' }] };
  const [stack] = lanes.filter(({ rows }) => rows > 1);
  // Of many calls no single one is the answer.
  if (stack) return { nowMs: endMs / 2, ahead: [{ lanes: [stack.id], label: '?' }] };
  const harms = [
    ...arrows.filter(({ tone }) => tone === 'harm').map(({ sentMs, to }) => ({ atMs: sentMs, lane: to })),
    ...lanes.flatMap(({ id, spans }) =>
      spans.filter(({ tone }) => tone === 'harm').map(({ fromMs }) => ({ atMs: fromMs, lane: id })),
    ),
  ].sort((a, b) => a.atMs - b.atMs);
  const { atMs, lane } = harms[0] ?? { atMs: endMs * 0.8, lane: lanes.at(-1)!.id };
  return { nowMs: atMs - 1, ahead: [{ lanes: [lane], label: '?' }] };
}
