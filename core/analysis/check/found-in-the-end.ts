import type { Trace, TraceRecord } from '../../trace/record.ts';
import { deathOf } from '../facts/faults.ts';
import { seesZnodes, requestedPath, znodeChanges } from '../facts/znodes.ts';
import { participantOf } from '../../trace/participant-of.ts';
import { entered, endMsOf, isComplete, stepsOf } from '../facts/steps.ts';
import { type Check, didNotHappen, type Finding, holdsSoFar } from './verdict.ts';

/**
 * At the end of the run, a client that looks a service up finds its entry. Measures how long the entry has been missing
 * by then.
 *
 * Only the entry counts: not what the service believes, nor whether the clients looking for it still have a session.
 */
export const foundInTheEnd: Check = (trace) => {
  const entry = entryIn(trace);
  if (!entry) return { verdict: 'unknown', why: 'nobody looks a service up' };
  const { isThere, since } = entry;
  const measured = isThere ? 0 : Math.round(endMsOf(trace) - (since?.atMs ?? 0));
  const found = { measured, expected: 0, unit: 'ms' };
  const records = since ? [since.seq] : [];
  if (!isThere && isComplete(trace))
    return { verdict: 'broken', why: 'nobody finds the service in the end', records, ...found };
  return holdsSoFar(trace, found);
};

/**
 * At the end of the run a live service believes it is registered, but nobody can find it. Measures how long its entry
 * has been missing.
 */
export const registeredInVain: Check = (trace) => {
  const { verdict, records = [], measured = 0 } = foundInTheEnd(trace);
  const found: Pick<Finding, 'measured' | 'unit'> = { measured, unit: 'ms' };
  const last = stepsOf(trace, 'registrar').findLast(({ actor }) => !deathOf(trace, participantOf(actor)));
  const believes = last?.to === 'registered';
  if (verdict !== 'broken' || !believes) return didNotHappen(trace, 'nobody is registered in vain', found);
  return { verdict: 'holds', records, ...found };
};

/** @returns undefined if no client looks for an entry. `since` created or deleted it, if it ever existed. */
function entryIn(trace: Trace): { isThere: boolean; since: TraceRecord | undefined } | undefined {
  const path = requestedPath(trace, 'lookup', 'look');
  if (path !== undefined && seesZnodes(trace)) {
    const since = znodeChanges(trace, path).findLast(({ change }) => change !== 'changed');
    return { isThere: since?.change === 'created', since };
  }
  const looked = trace.records.findLast(
    (record) => entered(record, 'lookup', 'found') || entered(record, 'lookup', 'missing'),
  );
  return looked && { isThere: entered(looked, 'lookup', 'found'), since: looked };
}
