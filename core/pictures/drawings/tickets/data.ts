/** A lock's line, for stories in which its znodes decide: each is a large ticket, level with its owner's card. */
import type { Lifetime, StageWatch, Status } from '../../stage/status.ts';
import { hasHappened, type Instant, type Track } from '../../stage/track.ts';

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
