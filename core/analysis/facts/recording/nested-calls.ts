/**
 * A retry's function may take a permit, and call the service through a breaker of its own. The service sees only the inner
 * call, and the program's caller only the outer one, so the inner tries become those of the outer call.
 *
 * Limitation: a try that has made such a call is taken to send nothing else. A wait is known only at the lock that is shown.
 */
import { groupBy } from '../../../collections/group-by.ts';
import { textOf } from '../../../trace/fields.ts';
import type { RecordedCall, RecordedTry } from './calls.ts';
import type { RecordedMachine } from './machines.ts';
import { finishOf, periodBetween, type RecordPlace, startOf } from './periods.ts';

/** @param calls of one process, in order. @returns those that weren't made for another. */
export function foldNested(calls: readonly RecordedCall[], locks: readonly RecordedMachine[]): RecordedCall[] {
  const tries = new Map(calls.flatMap((call) => call.tries.map((made) => [made.call, made])));
  const byTry = groupBy(calls, (call) => {
    const outer = tries.get(call.within ?? '');
    return outer && isMadeFor(call, outer) ? outer.call : undefined;
  });
  const grants = grantsByTry(locks);
  const folded = (call: RecordedCall): RecordedCall => ({
    ...call,
    tries: call.tries.flatMap((made) => {
      const inner = byTry.get(made.call)?.flatMap((own) => folded(own).tries);
      if (inner?.length) return inPlaceOf(made, inner);
      return grants.has(made.call) ? afterWait(made, grants.get(made.call)) : made;
    }),
  });
  return (byTry.get(undefined) ?? []).map(folded);
}

/** A call that outlasts the try stands by itself, unless it is cancelled along with the try. */
function isMadeFor({ toSeq, outcome }: RecordedCall, outer: RecordedTry): boolean {
  return toSeq <= outer.toSeq || outcome === 'cancelled' || outcome === 'timedOut';
}

/** @returns for each try that has asked for the lock, when it first got the lock, if it did. */
function grantsByTry(locks: readonly RecordedMachine[]): Map<string, RecordPlace | undefined> {
  const grants = new Map<string, RecordPlace | undefined>();
  for (const { periods } of locks) {
    let asker: string | undefined;
    for (const period of periods) {
      if (period.entry?.event.type === 'acquire') asker = textOf(period.entry.event, 'within');
      if (asker !== undefined)
        grants.set(asker, grants.get(asker) ?? (period.state === 'held' ? startOf(period) : undefined));
    }
  }
  return grants;
}

function inPlaceOf(outer: RecordedTry, inner: readonly RecordedTry[]): RecordedTry[] {
  const { attempt, limit, dueMs, nextMs, outcome } = outer;
  const tries = inner.map((made) => (made.attempt === undefined ? { ...made, attempt, limit, dueMs } : made));
  if (outcome === undefined || outcome === 'ok') return tries;
  const last = tries.reduce((a, b) => (b.toSeq > a.toSeq ? b : a));
  if (last.outcome === 'ok') return [...tries, { ...atEnd(outer), isAfterCalls: true }];
  return tries.map((made) => (made === last ? { ...made, nextMs } : made));
}

/** A try that waits for the lock isn't in flight yet. */
function afterWait(made: RecordedTry, grant: RecordPlace | undefined): RecordedTry[] {
  if (grant && grant.seq < made.toSeq) return [{ ...made, fromMs: grant.atMs, fromSeq: grant.seq }];
  const hasFailed = made.outcome === 'failed' || made.outcome === 'timedOut';
  return hasFailed ? [{ ...atEnd(made), outcome: 'refused', endedBy: 'lock' }] : [];
}

function atEnd(made: RecordedTry): RecordedTry {
  return { ...made, ...periodBetween(finishOf(made), finishOf(made)) };
}
