import { stepsOf } from '../../../core/analysis/facts/steps.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { callsTo } from '../../../core/analysis/facts/calls.ts';

/** A question, or a try of some layer to have it answered. */
export interface TracedCall {
  /** `ana/asker#1.3.2` is the second try of the third try at the question `ana/asker#1`. */
  id: string;
  from: string;
  /** The caller has left by then. */
  isForNobody: boolean;
}

/** @returns a question and all the calls that it causes, in order. @throws {RangeError} if the run has no such question. */
export function callsFor(question: string, trace: Trace): TracedCall[] {
  const [asker = ''] = question.split('#', 1);
  const leftSeq = stepsOf(trace, asker).find(({ to }) => to === 'gone')?.seq ?? Infinity;
  const calls = callsTo(trace)
    .map(({ seq, event }) => ({ id: String(event['call']), from: String(event['from']), isForNobody: seq > leftSeq }))
    .filter(({ id }) => id === question || id.startsWith(`${question}.`));
  if (calls.length === 0) throw new RangeError(`nobody asks "${question}" in this run`);
  return calls;
}
