import { type Check, holdsSoFar } from './verdict.ts';
import { stepsOf, isComplete } from '../facts/steps.ts';
import { writesOf, isLate } from '../facts/writes.ts';
import { grantsOf, type Grant } from '../facts/holdings.ts';

/** The resource accepts no late write: none by an earlier holder after one by a later holder. Measures their number. */
export const writesInOrder: Check = (trace) => {
  const late = writesOf(trace).filter(isLate);
  const found = { measured: late.length, expected: 0, unit: 'late' };
  const [first] = late;
  if (!first)
    return stepsOf(trace, 'resource').length > 0 ? holdsSoFar(trace, found) : { verdict: 'unknown', ...found };
  const why = describeLateWrite(first.who, first.lateAfter);
  return { verdict: 'broken', why, records: late.map(({ step }) => step.seq), ...found };
};

/**
 * The wording of a late write in findings, outcomes and verdicts.
 *
 * @param resource its name, if the reader gave it one: `the report`.
 */
export function describeLateWrite(writer: string, laterHolder: string, resource?: string): string {
  return resource === undefined
    ? `${writer} writes over ${laterHolder}`
    : `${writer} writes ${resource} over ${laterHolder}’s`;
}

/**
 * Each holder's fencing token is greater than those of all earlier holders: a resource that remembers the greatest
 * can refuse all others. A holder who regains what it held carries the same token again.
 */
export const fencingTokensGrow: Check = (trace) => {
  const grants = grantsOf(trace).toSorted((a, b) => a.turn - b.turn);
  let last: Grant | undefined;
  let taken = 0;
  for (const grant of grants) {
    const { who, token, step } = grant;
    if (token !== undefined && token === last?.token && who === last.who) continue;
    if (token === undefined || token <= (last?.token ?? -1)) {
      const why =
        token === undefined
          ? `${who} takes the lock without a token`
          : `${who} takes the lock with token ${token}, after ${last!.who} with ${last!.token}`;
      return { verdict: 'broken', why, records: [step.seq] };
    }
    last = grant;
    taken++;
  }
  return { verdict: isComplete(trace) && taken > 0 ? 'holds' : 'unknown', measured: taken };
};
