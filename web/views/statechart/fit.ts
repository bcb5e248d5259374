import type { RowNow } from '../../../core/frame/views/statechart.ts';

/** In pixels: a line's height, a progress bar's height, and an average letter's width. */
const sizes = { line: 15, bar: 6, letter: 6.8 };

/**
 * @param across the width available for a row's events.
 * @param room the height available for all rows.
 * @param least the height of a single-line row.
 * @returns how many rows fit; at least one.
 */
export function fit(rows: readonly RowNow[], across: number, room: number, least = 30): number {
  let left = room;
  const rest = rows.findIndex(({ row, part }) => {
    const lines = Math.max(1, Math.ceil((row.says.length * sizes.letter) / Math.max(60, across)));
    left -= Math.max(least, 10 + lines * sizes.line) + (part === null ? 0 : sizes.bar);
    return left < 0;
  });
  return rest === -1 ? rows.length : Math.max(1, rest);
}
