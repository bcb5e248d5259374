import { participantOf } from '../../../trace/participant-of.ts';
import type { SendRecord, TraceRecord } from '../../../trace/record.ts';

/** A message as a design's faults refer to it. */
export interface NthMessage {
  who: string;
  other: string;
  nth: number;
}

/** @returns a function that names a message `p1>p2:3`. Call it for every message of a run, in sending order. */
export function numberedMessages(): (sent: Pick<SendRecord, 'actor' | 'to'>) => string {
  const counts = new Map<string, number>();
  return ({ actor, to }) => {
    const link = `${participantOf(actor)}>${participantOf(to)}`;
    counts.set(link, (counts.get(link) ?? 0) + 1);
    return `${link}:${counts.get(link)}`;
  };
}

export const messageName = ({ who, other, nth }: NthMessage): string => `${who}>${other}:${nth}`;

export function parseMessage(name: string): NthMessage {
  const [who = '', other = '', nth] = name.split(/[>:]/);
  return { who, other, nth: Number(nth) };
}

export function sendsBetween(records: readonly TraceRecord[], who: string, other: string): SendRecord[] {
  return records.filter(
    (record): record is SendRecord =>
      record.kind === 'send' && participantOf(record.actor) === who && participantOf(record.to) === other,
  );
}
