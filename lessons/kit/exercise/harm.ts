/** Places the failure of an exercise's run at the record from which it is true. */

import { type Harm, harmAt, recordFrom } from '../../../core/analysis/check/harm.ts';
import { claimsOf } from '../../../core/analysis/facts/claims.ts';
import { faultRecordsOf } from '../../../core/analysis/facts/faults.ts';
import { actsOf } from '../../../core/analysis/facts/programs.ts';
import { expiriesOf } from '../../../core/analysis/facts/sessions.ts';
import type { JudgedRun } from '../../../core/analysis/search/opponent.ts';
import { excerpt } from '../../../core/text/excerpt.ts';
import type { Trace } from '../../../core/trace/record.ts';

/** A judge reports only the worst failure, so there is at most one. */
export function exerciseHarms({ trace, failure }: JudgedRun): Harm[] {
  if (!failure) return [];
  const { verdict, blame, atMs, kind = verdict === 'incomplete' ? 'never' : 'broken-rule' } = failure;
  const record = atMs === undefined && blame ? trace.records[blame.seq]! : recordFrom(trace, atMs ?? settledMs(trace));
  const text = excerpt(failure.text, 200).replace(/\.?$/, '.');
  const sinceMs = failure.sinceMs ?? Math.min(record.atMs, blame?.atMs ?? Infinity);
  return [harmAt(record, kind, text, { culprit: blame?.who, blame, sinceMs })];
}

/** @returns when the last thing happened that code could be waiting for. Waiting is only wrong from then on. */
export function settledMs(trace: Trace): number {
  const reasons = [
    ...actsOf(trace, 'finishedWork'),
    ...faultRecordsOf(trace),
    ...expiriesOf(trace).map(({ record }) => record),
  ];
  return Math.max(0, ...reasons.map(({ atMs }) => atMs), ...claimsOf(trace).map(({ fromMs }) => fromMs));
}
