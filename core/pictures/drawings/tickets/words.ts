import type { Stage } from '../../stage/stage.ts';
import { hasHappened, type Instant, valueAt } from '../../stage/track.ts';
import { receiptsOn, type StageTickets } from './data.ts';

/** @returns for a screen reader, what the tickets add to the znodes that exist: those that are gone, and the receipts. */
export function ticketFacts({ boxes, wires }: Stage, line: StageTickets, now: Instant): string[] {
  function nameOf(card: string): string {
    const { name, fullName = name } = boxes.find(({ id }) => id === card)!;
    return fullName;
  }
  const gone = line.tickets.filter(({ to }) => hasHappened(to, now));
  const receipts = wires.flatMap(({ between }) => receiptsOn(line.receipts, between, now).slice(-3));
  return [
    ...gone.map(({ owner, title, status }) => `${nameOf(owner)}’s ${title} is gone (${valueAt(status, now)?.text})`),
    ...receipts.map(({ card, text }) => `on ${nameOf(card)}’s wire: ${text}`),
  ];
}
