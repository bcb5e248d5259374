import { sum } from '../../../collections/sum.ts';
import type { Box } from '../../shapes/shape.ts';
import { phoneWidth } from '../../stage/paint/phone.ts';
import type { LedgerRows, StageLedger } from './data.ts';

/** Columns and the gaps between them, by turns, as shares of the width. */
const layouts = {
  tries: { wide: [23, 4, 22, 27, 24], narrow: [27, 3, 20, 26, 24] },
  keys: { wide: [16.5, 2, 23.5, 10, 17, 14, 17], narrow: [18, 1, 26, 5, 22, 9, 19] },
  stock: { wide: [42, 16, 25, 4, 13], narrow: [43, 14, 23, 2, 18] },
};

/** Above the store of keys, for the wire that carries the customer's taps past it. */
export const overpassHeight = 9;

export function ledgerFrames(ledger: StageLedger, whole: Box, head: number): Map<string, Box> {
  const top = ledger.layout === 'keys' ? overpassHeight : 0;
  const room = { ...whole, y: whole.y + top, height: whole.height - top };
  const shares = layouts[ledger.layout][room.width < phoneWidth ? 'narrow' : 'wide'];
  const edge = (count: number) => (room.width * sum(shares.slice(0, count))) / 100;
  const frames = ledger.columns.flatMap((ids, index) => {
    const column = { ...room, x: room.x + edge(2 * index), width: edge(2 * index + 1) - edge(2 * index) };
    return ids.map((id): [string, Box] => {
      const rows = ledger.cards[id];
      if (!rows) return [id, column];
      const { y, height } = rowsIn(ledger, column, head, rows);
      return [id, { ...column, y: y + 1, height: height - 2 }];
    });
  });
  return new Map(frames);
}

/** @param column a box of full height. @param head the height of its heading. */
export function rowsIn(ledger: StageLedger, column: Box, head: number, { row, rows = 1 }: LedgerRows): Box {
  const pitch = (column.height - head - 3) / ledger.rows;
  return { ...column, y: column.y + head + row * pitch, height: rows * pitch };
}
