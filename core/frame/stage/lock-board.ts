/** Pictures of locks that take the place of a story's wires and messages. */
import type { Interval } from '../../facts/steps.ts';
import type { Box } from '../figure/shape.ts';
import type { Instant, Track } from './track.ts';

export type LockBoard = LeaseTerms;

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

export interface BoardWrite extends Instant {
  who: string;
  fate: 'taken' | 'harmful' | 'refused';
}

export function lockBoardFrames({ server, holder, successor, store }: LockBoard, room: Box): Map<string, Box> {
  const isNarrow = room.width < 520;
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
