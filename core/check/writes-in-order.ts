import { type Check, holdsSoFar } from './verdict.ts';
import { stepsOf } from '../facts/steps.ts';
import { writesOf, isLate } from '../facts/writes.ts';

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
