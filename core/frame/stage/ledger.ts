/**
 * A short run, drawn so that nothing fades: each request keeps its line, and each box keeps a slip for what it made of it.
 *
 *   tries   customer ─ shop ═ bank              a row for each try of one payment
 *   keys    store ═ servers ═ bank   customer   a row for each server that gets the same order
 *   stock   stock ═ orders ─ bank               a row for each take and undo
 */
import { sum } from '../../collections/sum.ts';
import type { Tone } from '../figure/figure.ts';
import type { Box } from '../figure/shape.ts';
import { phoneWidth } from './phone.ts';
import type { Status } from './status.ts';
import type { Instant, Track } from './track.ts';

export interface StageLedger {
  layout: keyof typeof layouts;
  /** Boxes, from left to right. */
  columns: string[][];
  rows: number;
  /** The rows of the boxes that share a column. */
  cards: Record<string, LedgerRows>;
  slips: LedgerSlip[];
  lines: LedgerLine[];
  customer?: LedgerCustomer;
}

export interface LedgerRows {
  /** From 0. */
  row: number;
  /** 1 by default. */
  rows?: number;
}

export interface LedgerSlip extends LedgerRows {
  box: string;
  /** Nothing is drawn before its first value. */
  content: Track<SlipContent>;
}

export interface SlipContent extends Status {
  /** A second line. Of these, the first that fits is drawn. */
  notes?: string[];
  /** A `no-key` is the outline of a key that isn't there. */
  icon?: 'key' | 'no-key' | 'tick' | 'question';
  /** What an order has taken from the shelf. */
  book?: 'real' | 'phantom';
  /** In place of the icon, a dial drains over this time. */
  wait?: { fromMs: number; toMs: number };
  /** It stands for something that hasn't happened, and is only an outline. */
  isBlank?: boolean;
  /** The stock after this entry. */
  shelf?: { counted: number; real: number };
}

/** A request and its reply. */
export interface LedgerLine {
  caller: { box: string; row: number };
  service: { box: string; row: number };
  request: LedgerMessage;
  reply?: LedgerMessage | undefined;
}

export interface LedgerMessage {
  /** The first that fits is drawn. */
  labels: string[];
  from: Instant;
  /** When it arrives or is lost. */
  to: Instant | undefined;
  /** Nobody waits for one that is `late`, and a request that is `refused` changes nothing. */
  fate?: 'lost' | 'late' | 'refused' | undefined;
  /** They replace its labels once it has met its fate. */
  fateLabels?: string[];
  hasKey?: boolean;
}

export interface LedgerCustomer {
  box: string;
  /** In dollars. */
  price: number;
  screen: Track<Status>;
  taps: Instant[];
  charges: (Instant & { tone: Tone })[];
  /** Absent where nothing is shipped. */
  parcels?: (Instant & { tone: Tone; by: string })[];
}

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
