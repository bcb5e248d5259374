import { sum } from '../../../collections/sum.ts';
import type { Box } from '../../shapes/shape.ts';

/** Divides a row among things by their weights. */
export function divide(row: Box, weights: readonly number[], gap: number): Box[] {
  const unit = (row.width - gap * (weights.length - 1)) / sum(weights);
  return weights.map((weight, i) => ({
    ...row,
    x: row.x + unit * sum(weights.slice(0, i)) + gap * i,
    width: unit * weight,
  }));
}

/** Divides a column among things by their weights. */
export function stack(column: Box, weights: readonly number[], gap: number): Box[] {
  const unit = (column.height - gap * (weights.length - 1)) / sum(weights);
  let y = column.y;
  return weights.map((weight) => {
    const box = { ...column, y, height: unit * weight };
    y += box.height + gap;
    return box;
  });
}

/** @returns the column between two shares of a room's width. */
export function columnIn(room: Box, [from, to]: readonly [number, number]): Box {
  return { ...room, x: room.x + room.width * from, width: room.width * (to - from) };
}
