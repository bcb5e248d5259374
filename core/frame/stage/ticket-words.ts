import type { Stage } from './stage.ts';
import { receiptsOn } from './tickets.ts';
import { hasHappened, type Instant, valueAt } from './track.ts';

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
