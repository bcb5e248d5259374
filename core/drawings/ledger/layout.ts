import { sum } from '../../collections/sum.ts';
import type { Box } from '../../frame/figure/shape.ts';
import { phoneWidth } from '../../frame/stage/phone.ts';
import type { LedgerRows, StageLedger } from './data.ts';

/** Columns and the gaps between them, by turns, as shares of the width. */
const layouts = {
  tries: { wide: [19, 5, 21, 29, 26], narrow: [22, 3, 23, 26, 26] },
  keys: { wide: [24, 10, 17, 14, 17, 1.5, 16.5], narrow: [28, 5, 19, 9, 19, 1, 19] },
  stock: { wide: [42, 16, 25, 4, 13], narrow: [43, 14, 23, 2, 18] },
};

export function ledgerFrames(ledger: StageLedger, room: Box, head: number): Map<string, Box> {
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
