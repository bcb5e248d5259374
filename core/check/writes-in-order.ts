import type { RecordOf, Trace } from '../trace/record.ts';
import { participantOf } from '../trace/participant-of.ts';
import { isComplete, stepsOf } from '../facts/steps.ts';
import type { Check } from './verdict.ts';
import { grantsOf } from './grants.ts';

/**
 * The resource accepts writes in the order their writers got the lock: never an earlier holder's write after a later
 * holder's. Goes by who had the lock when, so it also works without tokens. Measures the number of late writes.
 */
export const writesInOrder: Check = (trace) => {
  const { late } = lateWritesIn(trace, ({ actor }) => actor === 'resource');
  const found = { measured: late.length, expected: 0, unit: 'late' };
  const [first] = late;
  if (!first)
    return { verdict: isComplete(trace) && stepsOf(trace, 'resource').length > 0 ? 'holds' : 'unknown', ...found };
  const why = `the resource takes a write of ${first.who} after one of ${first.after}, who took the lock later`;
  return { verdict: 'broken', why, records: late.map(({ taken }) => taken.seq), ...found };
};

/** A write that was accepted after a later holder's write. */
interface LateWrite {
  taken: RecordOf<'step'>;
  who: string;
  /** Whose write had been taken. */
  after: string;
}

/**
 * Each write belongs to the last grant its writer knew of when sending it, however long it was in flight.
 *
 * @param counts which accepted writes to consider.
 * @returns their number, and the late ones.
 */
export function lateWritesIn(
  trace: Trace,
  counts: (taken: RecordOf<'step'>) => boolean,
): { taken: number; late: LateWrite[] } {
  const turns = new Map<string, number>();
  const sent = new Map<string, number>();
  const grants = new Map(grantsOf(trace).map((grant) => [grant.heard.seq, grant]));
  const late: LateWrite[] = [];
  let latest = { turn: -1, who: '' };
  let taken = 0;
  for (const record of trace.records) {
    if (record.kind !== 'step') continue;
    const { actor, seq, event, effects } = record;
    const grant = grants.get(seq);
    if (grant) turns.set(grant.who, grant.turn);
    for (const { to, message } of effects as { to?: string; message?: { type: string; write?: string } }[])
      if (message?.type === 'write') sent.set(`${actor} ${to} ${message.write}`, turns.get(participantOf(actor)) ?? -1);
    if (event.type !== 'write' || !isTaken(record) || !counts(record)) continue;
    taken++;
    const [from, write] = [String(event['from']), String(event['write'])];
    const who = participantOf(from);
    const turn = sent.get(`${from} ${actor} ${write}`) ?? turns.get(who) ?? -1;
    if (turn >= latest.turn) latest = { turn, who };
    else late.push({ taken: record, who, after: latest.who });
  }
  return { taken, late };
}

function isTaken({ effects }: RecordOf<'step'>): boolean {
  return effects.some(({ message }) => (message as { type?: string } | undefined)?.type === 'written');
}
