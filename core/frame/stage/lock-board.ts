/** Pictures of locks that take the place of a story's wires and messages. */
import type { Interval } from '../../facts/steps.ts';
import type { Box } from '../figure/shape.ts';
import { columnIn } from './divide.ts';
import { phoneWidth } from './phone.ts';
import type { Instant, Track } from './track.ts';

export type LockBoard = LeaseTerms | LockRows | LeaderOrders;

/** One lease as its server and its first holder count it, side by side on one axis. */
export interface LeaseTerms {
  is: 'terms';
  /** Boxes. The `successor` waits for the holder's lease. */
  server: string;
  holder: string;
  successor: string;
  store: string;
  termMs: number;
  /** By the server's clock, for all holders. */
  granted: LeaseTerm[];
  /** By the holders' own clocks. */
  counted: LeaseTerm[];
  /** When the successor first asks. */
  waitsFromMs: number;
  /** Between the holder and the server. */
  messages: LeaseMessage[];
  freezes: Interval[];
  writes: BoardWrite[];
}

/** It is known from `fromMs`, and over at `toMs`. */
export interface LeaseTerm extends Interval {
  who: string;
  /** Earlier than `fromMs` for a holder that counts from its request. */
  countedFromMs: number;
  /** Each renewal moves it. */
  dueMs: Track<number | null>;
}

export interface LeaseMessage {
  kind: 'request' | 'grant' | 'renewal';
  sentMs: number;
  /** Absent if it is lost. */
  arrivedMs?: number | undefined;
}

/** Two workers do the same job under several locks, each of which guards a store of its own. */
export interface LockRows {
  is: 'rows';
  /** Boxes. */
  holder: string;
  successor: string;
  store: string;
  /** The holder's. */
  absences: (Interval & { how: 'frozen' | 'dead' | 'cut off' })[];
  rows: LockRow[];
}

export interface LockRow {
  /** The box of its service. */
  server: string;
  watches: 'clock' | 'thread' | 'connection';
  /** Without `termMs`, the lock lasts as long as a connection. */
  dial: { termMs?: number; endsMs: Track<number | null>; holder?: Track<string | null> };
  outages: Interval[];
  /** When the holder took the lock, and renewed it. */
  renewalsMs: number[];
  /** How the holder's turn ends, according to the server. */
  end?: (Instant & { why: 'released' | 'expired' | 'closed' | 'takenOver' | 'forgotten' }) | undefined;
  holder: RowWorker;
  successor: RowWorker;
  /** What the store checks before a write. */
  guard?: 'lock' | 'token' | undefined;
  writes: BoardWrite[];
}

export interface RowWorker {
  askedMs: number;
  /** When it believes that it holds the lock. */
  belief?: Interval | undefined;
  workMs: number;
  /** When its work hangs, and when it gives that work up. */
  hungMs?: number | undefined;
  timedOutMs?: number | undefined;
}

/** What each leader has last told each receiver, and what the receivers have made of it. */
export interface LeaderOrders {
  is: 'orders';
  /** Boxes. */
  elector: string;
  leaders: string[];
  receivers: string[];
  orders: LeaderOrder[];
}

export interface LeaderOrder extends BoardWrite {
  receiver: string;
  /** `$10`. An announcement has none. */
  value?: string | undefined;
  /** Only if the receiver checks it. */
  token?: number | undefined;
}

export interface BoardWrite extends Instant {
  who: string;
  fate: 'taken' | 'harmful' | 'refused';
}

export function nameOf({ stage }: { stage: { boxes: readonly { id: string; name: string }[] } }, id: string): string {
  return stage.boxes.find((box) => box.id === id)?.name ?? id;
}

const tallestRow = 100;
/** Where each column begins and ends, as shares of the width. */
const rowColumns = {
  wide: { server: [0, 0.27], holder: [0.425, 0.6], successor: [0.61, 0.77], store: [0.78, 1] },
  narrow: { server: [0, 0.32], holder: [0.41, 0.59], successor: [0.6, 0.76], store: [0.77, 1] },
} as const;
const orderColumns = {
  wide: { elector: [0, 0.25], leader: [0.345, 0.545], receiver: [0.8, 1] },
  narrow: { elector: [0, 0.26], leader: [0.345, 0.605], receiver: [0.785, 1] },
} as const;

export function lockBoardFrames(board: LockBoard, room: Box): Map<string, Box> {
  if (board.is === 'terms') return termFrames(board, room);
  return board.is === 'rows' ? rowFrames(board, room) : orderFrames(board, room);
}

/** The wires to the receivers are long, since their labels stay. */
function orderFrames({ elector, leaders, receivers }: LeaderOrders, room: Box): Map<string, Box> {
  const isNarrow = room.width < phoneWidth;
  const head = isNarrow ? 20 : 34;
  const rowsOf = (ids: readonly string[], column: Box, tallest: number) =>
    ids.map((id, index): [string, Box] => {
      const pitch = (column.height + 8) / ids.length;
      const height = Math.min(tallest, pitch - 8);
      return [id, { ...column, y: column.y + index * pitch + (pitch - 8 - height) / 2, height }];
    });
  const columns = orderColumns[isNarrow ? 'narrow' : 'wide'];
  const cards = { ...columnIn(room, columns.leader), y: room.y + head, height: room.height - head };
  return new Map([
    [elector, columnIn(room, columns.elector)],
    ...rowsOf(leaders, cards, isNarrow ? 60 : 72),
    ...rowsOf(receivers, columnIn(room, columns.receiver), Infinity),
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

function termFrames({ server, holder, successor, store }: LeaseTerms, room: Box): Map<string, Box> {
  const isNarrow = room.width < phoneWidth;
  const width = isNarrow ? 84 : room.width * 0.19;
  const gap = isNarrow ? 4 : 8;
  const low = isNarrow ? 42 : 62;
  const height = (room.height - low - 2 * gap) / 2;
  const storeWidth = isNarrow ? 70 : room.width * 0.19;
  return new Map([
    [server, { ...room, width, height }],
    [holder, { ...room, y: room.y + height + gap, width, height }],
    [successor, { ...room, y: room.y + room.height - low, width, height: low }],
    [store, { ...room, x: room.x + room.width - storeWidth, width: storeWidth }],
  ]);
}
