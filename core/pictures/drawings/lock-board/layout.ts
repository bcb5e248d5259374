import type { Box } from '../../shapes/shape.ts';
import { columnIn, stack } from '../../stage/paint/divide.ts';
import { phoneWidth } from '../../stage/paint/phone.ts';
import type { LeaseRounds, LeaseTerms, LockBoard, LockRows } from './data.ts';

const tallestRow = 130;
/** Where each column begins and ends, as shares of the width. */
const rowColumns = {
  wide: { server: [0, 0.27], holder: [0.425, 0.6], successor: [0.61, 0.77], store: [0.78, 1] },
  narrow: { server: [0, 0.32], holder: [0.41, 0.59], successor: [0.6, 0.76], store: [0.77, 1] },
} as const;

export function lockBoardFrames(board: LockBoard, room: Box): Map<string, Box> {
  if (board.is === 'rows') return rowFrames(board, room);
  return board.is === 'terms' && room.width < phoneWidth ? stripFrames(board, room) : termFrames(board, room);
}

/** The names stand left of the bars, and the store lies across the bottom. */
function stripFrames({ server, holder, successor, store }: LeaseTerms, room: Box): Map<string, Box> {
  const [first, second, third, last] = stack(room, [30, 38, 15, 17], 0) as [Box, Box, Box, Box];
  const width = 46;
  return new Map([
    [server, { ...first, width }],
    [holder, { ...second, width }],
    [successor, { ...third, width }],
    [store, last],
  ]);
}

/** The workers and the stores are columns, which cross the rows of the locks. */
function rowFrames({ holder, successor, store, rows }: LockRows, room: Box): Map<string, Box> {
  const isNarrow = room.width < phoneWidth;
  const head = isNarrow || room.height < 300 ? 24 : 36;
  const pitch = Math.min(tallestRow, (room.height - head) / rows.length);
  const shares = rowColumns[isNarrow ? 'narrow' : 'wide'];
  const columnOf = (share: readonly [number, number]) =>
    columnIn({ ...room, height: head + pitch * rows.length }, share);
  const servers = rows.map(({ server }, index): [string, Box] => [
    server,
    { ...columnOf(shares.server), y: room.y + head + index * pitch, height: pitch - (isNarrow ? 3 : 6) },
  ]);
  return new Map([
    ...servers,
    [holder, columnOf(shares.holder)],
    [successor, columnOf(shares.successor)],
    [store, columnOf(shares.store)],
  ]);
}

/** Without a successor, its row stays free, so that the other boxes keep their places. */
function termFrames(board: LeaseTerms | LeaseRounds, room: Box): Map<string, Box> {
  const { server, holder, store } = board;
  const isNarrow = room.width < phoneWidth;
  const width = isNarrow ? 84 : room.width * 0.19;
  const gap = isNarrow ? 4 : 8;
  const low = isNarrow ? 42 : 62;
  const height = (room.height - low - 2 * gap) / 2;
  const storeWidth = isNarrow ? 70 : room.width * 0.19;
  const frames = new Map([
    [server, { ...room, width, height }],
    [holder, { ...room, y: room.y + height + gap, width, height }],
    [store, { ...room, x: room.x + room.width - storeWidth, width: storeWidth }],
  ]);
  if (board.is === 'terms') frames.set(board.successor, { ...room, y: room.y + room.height - low, width, height: low });
  return frames;
}
