/** A lock's line, for stories in which its znodes decide: each is a large ticket, level with its owner's card. */
import type { Box } from '../figure/shape.ts';
import type { Lifetime, Stage, StageWatch, Status } from './stage.ts';
import { hasHappened, type Instant, type Track, valueAt } from './track.ts';

export interface StageTickets {
  /** In the order of their creation. A card has one at a time. */
  tickets: StageTicket[];
  /** Each ends, at the latest, when its owner leaves the line. */
  watches: StageWatch[];
  receipts: StageReceipt[];
  /** A persistent znode beside the line, which exists from `from`. */
  note?: { path: string; from: Instant | undefined };
}

/** It stays as an outline after its znode is deleted. */
export interface StageTicket extends Lifetime {
  path: string;
  /** The card that created it. */
  owner: string;
  /** `#1`, or the path of a znode that isn't sequential. */
  title: string;
  /** Its name, with a long id cut short, or else its mode. */
  detail: string;
  isEphemeral: boolean;
  /** Once it is deleted, why. */
  status: Track<TicketStatus>;
}

export interface TicketStatus extends Status {
  /** Its owner waits for the lock. */
  isWaiting?: boolean;
  /** It holds the lock for somebody who has left. */
  isBlocking?: boolean;
}

/** A message that explains what a card does next. It stays on its wire. */
export interface StageReceipt {
  card: string;
  /** The box at the wire's other end. */
  peer: string;
  /** When it arrives or is lost. */
  from: Instant;
  text: string;
  short: string;
  isReply: boolean;
  isLost: boolean;
}

export type CountedReceipt = StageReceipt & { count: number };

/** @returns a wire's receipts so far. A run of equal ones becomes one, with a count. */
export function receiptsOn(
  all: readonly StageReceipt[],
  [card, peer]: readonly string[],
  now: Instant,
): CountedReceipt[] {
  const own = all.filter((one) => one.card === card && one.peer === peer && hasHappened(one.from, now));
  const starts = own.flatMap(({ text }, index) => (text === own[index - 1]?.text ? [] : [index]));
  return starts.map((start, nth) => ({ ...own[start]!, count: (starts[nth + 1] ?? own.length) - start }));
}

/** @returns for a screen reader, what the tickets add to the znodes that exist: those that are gone, and the receipts. */
export function ticketFacts({ line, wires }: Stage, now: Instant, nameOf: (card: string) => string): string[] {
  if (!line) return [];
  const gone = line.tickets.filter(({ to }) => hasHappened(to, now));
  const receipts = wires.flatMap(({ between }) => receiptsOn(line.receipts, between, now).slice(-3));
  return [
    ...gone.map(({ owner, title, status }) => `${nameOf(owner)}’s ${title} is gone (${valueAt(status, now)?.text})`),
    ...receipts.map(({ card, text }) => `on ${nameOf(card)}’s wire: ${text}`),
  ];
}

/** Where a tier begins and ends, as shares of the stage's width or height. */
type Extents = Record<'above' | 'code' | 'below', readonly [from: number, to: number]>;

const columns = {
  bare: { below: [0, 0], code: [0, 0.25], above: [0.52, 1] },
  stock: { below: [0, 0.18], code: [0.3, 0.505], above: [0.705, 1] },
  bills: { below: [0, 0.29], code: [0.345, 0.59], above: [0.715, 1] },
} satisfies Record<string, Extents>;

const rows = {
  bare: { above: [0, 0.52], code: [0.8, 1], below: [1, 1] },
  stock: { above: [0, 0.36], code: [0.555, 0.75], below: [0.865, 1] },
  bills: { above: [0, 0.29], code: [0.39, 0.725], below: [0.765, 1] },
} satisfies Record<string, Extents>;

function layoutOf({ boxes }: Stage): keyof typeof rows {
  const atStake = boxes.find(({ tier }) => tier === 'below');
  if (atStake?.kind !== 'panel') return 'bare';
  return atStake.parts[0]?.is === 'bills' ? 'bills' : 'stock';
}

/** @param head the height of ZooKeeper's heading, which stays clear of the cards' rows. */
export function ticketFrames(stage: Stage, room: Box, head: number, isAcross: boolean): Map<string, Box> {
  const extents = (isAcross ? columns : rows)[layoutOf(stage)];
  const cards = stage.boxes.filter(({ tier }) => tier === 'code');
  const tallest = layoutOf(stage) === 'bills' ? 132 : 88;
  const frames = stage.boxes.map((box): [string, Box] => {
    const [from, to] = extents[box.tier];
    const place = cards.indexOf(box);
    if (isAcross) {
      const column = { ...room, x: room.x + room.width * from, width: room.width * (to - from) };
      const pitch = (room.height - head + 4) / cards.length;
      const height = Math.min(tallest, pitch - 6);
      const y = room.y + head - 4 + (place + 0.5) * pitch - height / 2;
      return [box.id, place < 0 ? column : { ...column, y, height }];
    }
    const row = { ...room, y: room.y + room.height * from, height: room.height * (to - from) };
    const pitch = (room.width + 6) / cards.length;
    return [box.id, place < 0 ? row : { ...row, x: room.x + place * pitch, width: pitch - 6 }];
  });
  return new Map(frames);
}
