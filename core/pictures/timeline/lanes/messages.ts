import type { RecordOf } from '../../../trace/record.ts';
import type { RequestInterval } from '../../../analysis/facts/calls.ts';
import { oncePerTrace, recordsOfKind, type Step } from '../../../analysis/facts/steps.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { Arrow } from '../timeline.ts';
import type { RunView } from '../run-view.ts';

/** A message, and the step that it caused. */
export interface Message {
  sent: RecordOf<'send'>;
  arrivedMs: number | null;
  heard?: Step;
}

const wordsByType: Readonly<Record<string, string>> = {
  call: 'request',
  settled: 'reply',
  answered: 'reply',
  refused: 'error',
};

/** By `seq`: the last arrival or step that a record causes. */
const consequencesOf = oncePerTrace(({ records }) => {
  const caused = records.filter(({ kind }) => kind === 'arrive' || kind === 'step');
  return new Map(caused.map((record) => [record.cause, record]));
});

/**
 * Draws the messages that a participant sends and receives.
 *
 * @param lookOf returns what is special about a message's arrow, or undefined to leave it out.
 */
export function arrowsOf(
  { trace }: RunView,
  who: string,
  lookOf: (message: Message) => Partial<Arrow> | undefined,
): Arrow[] {
  const ends = consequencesOf(trace);
  return recordsOfKind(trace, 'send').flatMap((sent): Arrow[] => {
    const [from, to] = [participantOf(sent.actor), participantOf(sent.to)];
    if (from !== who && to !== who) return [];
    const arrival = ends.get(sent.seq);
    const heard = arrival && ends.get(arrival.seq);
    const message: Message = { sent, arrivedMs: arrival?.atMs ?? null, ...(heard?.kind === 'step' && { heard }) };
    const look = lookOf(message);
    const says = wordsByType[sent.message.type];
    return look ? [{ from, to, sentMs: sent.atMs, arrivedMs: message.arrivedMs, tone: 'calls', says, ...look }] : [];
  });
}

/** Draws a request as one arrow, which ends when the answer arrives. */
export function arrowOf({ fromMs, toMs, answer }: RequestInterval, from: string, to: string): Arrow {
  return { from, to, sentMs: fromMs, arrivedMs: answer ? toMs : null, tone: 'calls', says: 'request' };
}
