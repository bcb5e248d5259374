import { stepsOf } from '../../core/facts/steps.ts';
import type { Trace } from '../../core/trace/record.ts';

/** A question, or a try of some layer to have it answered. */
export interface TracedCall {
  /** `ana/asker#1.3.2` is the second try of the third try at the question `ana/asker#1`. */
  id: string;
  from: string;
  /** The caller has left by then. */
  isForNobody: boolean;
}

/** @returns a question and all the calls that it sets off, in their order. @throws {RangeError} when nobody asks it. */
export function callsFor(question: string, trace: Trace): TracedCall[] {
  const [asker = ''] = question.split('#', 1);
  const left = stepsOf(trace, asker).find(({ to }) => to === 'gone');
  const calls = trace.records.flatMap((record): TracedCall[] => {
    if (record.kind !== 'step' || record.event.type !== 'call') return [];
    const [id, from] = [String(record.event['call']), String(record.event['from'])];
    const isPart = id === question || id.startsWith(`${question}.`);
    return isPart ? [{ id, from, isForNobody: left !== undefined && record.seq > left.seq }] : [];
  });
  if (calls.length === 0) throw new RangeError(`nobody asks "${question}" in this run`);
  return calls;
}
