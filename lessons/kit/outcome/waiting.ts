/** What became of Bo, who waited for somebody that hung. */

import { stepsInto } from '../../../core/check/steps.ts';
import { formatRoughDuration } from '../../../core/text/duration.ts';
import { boGetsHisTurn, patienceMs } from '../../dead-holder/checks.ts';
import { at, topic, type OutcomeReader } from './note.ts';

/** He got the lock, but too late, or couldn't finish under it. */
export const turnSpoiled: OutcomeReader = (trace, { goal }) => {
  const [got] = stepsInto(trace, 'bo/lock', 'held');
  const { verdict, measured = 0 } = boGetsHisTurn(trace);
  if (!got || goal.verdict !== 'broken' || verdict !== 'broken') return [];
  const note = topic('turn', 'Bo’s turn');
  if (measured <= patienceMs) return [note('harm', 'cut short', 'Bo gets the lock, but doesn’t finish his work.')];
  return [
    note(
      'harm',
      `after ${formatRoughDuration(measured)}`,
      `Bo waits ${formatRoughDuration(measured)} for the lock.`,
      got.atMs,
    ),
  ];
};

export const customerLeaves: OutcomeReader = (trace) =>
  stepsInto(trace, 'asker', 'gone').map(({ atMs }) =>
    topic('left', 'Bo leaves')('harm', at(atMs), `Bo leaves ${at(atMs)}, without his page.`, atMs),
  );
