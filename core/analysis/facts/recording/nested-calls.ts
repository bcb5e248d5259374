/**
 * A retry's function may take a permit, and call the service through a breaker of its own. The service sees only the inner
 * call, and the program's caller only the outer one, so the inner tries become those of the outer call.
 *
 * Limitation: a try that has made such a call is taken to send nothing else.
 */
import { groupBy } from '../../../collections/group-by.ts';
import { textOf } from '../../../trace/fields.ts';
import type { RecordOf } from '../../../trace/record.ts';
import type { RecordedCall, RecordedTry } from './calls.ts';
import { finishOf, periodBetween } from './periods.ts';

type Send = RecordOf<'send'>;

/** @param calls of one process, in order. @returns those that weren't made for another. */
export function foldNested(calls: readonly RecordedCall[], sends: readonly Send[]): RecordedCall[] {
  const tries = new Map(calls.flatMap((call) => call.tries.map((made) => [made.call, made])));
  const byTry = groupBy(calls, (call) => {
    const outer = tries.get(call.within ?? '');
    return outer && isMadeFor(call, outer) ? outer.call : undefined;
  });
  const lockStates = groupBy(
    sends.filter(({ to }) => to === 'gate'),
    ({ message }) => textOf(message, 'call'),
  );
  const folded = (call: RecordedCall): RecordedCall => ({
    ...call,
    tries: call.tries.flatMap((made) => {
      const inner = byTry.get(made.call)?.flatMap((own) => folded(own).tries);
      if (inner?.length) return inPlaceOf(made, inner);
      return lockStates.has(made.call) ? underLock(made, lockStates.get(made.call)!) : made;
    }),
  });
  return (byTry.get(undefined) ?? []).map(folded);
}

/** A call that outlasts the try stands by itself, unless it is cancelled along with the try. */
function isMadeFor({ toSeq, outcome }: RecordedCall, outer: RecordedTry): boolean {
  return toSeq <= outer.toSeq || outcome === 'cancelled' || outcome === 'timedOut';
}

function inPlaceOf(outer: RecordedTry, inner: readonly RecordedTry[]): RecordedTry[] {
  const { attempt, limit, dueMs, nextMs, outcome } = outer;
  const tries = inner.map((made) => (made.attempt === undefined ? { ...made, attempt, limit, dueMs } : made));
  if (outcome === undefined || outcome === 'ok') return tries;
  const last = tries.reduce((a, b) => (b.toSeq > a.toSeq ? b : a));
  if (last.outcome === 'ok') return [...tries, { ...atEnd(outer), isAfterCalls: true }];
  return tries.map((made) => (made === last ? { ...made, nextMs } : made));
}

/** A try that ends this soon after its release has done nothing more. */
const endsAtOnceMs = 50;

/** A try that takes a lock is in flight only while it has that lock. @param states those that its lock entered, in order. */
function underLock(made: RecordedTry, states: readonly Send[]): RecordedTry[] {
  const [held, releasing, released] = ['held', 'releasing', 'idle'].map((state) => {
    const isIt = ({ message }: Send): boolean => message.type === state;
    return state === 'held' ? states.find(isIt) : states.findLast(isIt);
  });
  if (!held) {
    const hasFailed = made.outcome === 'failed' || made.outcome === 'timedOut';
    if (hasFailed) return [{ ...atEnd(made), outcome: 'refused', endedBy: 'lock' }];
    // A function that succeeds without the lock has had another way.
    return made.outcome === 'ok' ? [made] : [];
  }
  const isLast = releasing && (!released || made.toMs - released.atMs <= endsAtOnceMs);
  const end = isLast && { releasing: { atMs: releasing.atMs, seq: releasing.seq } };
  return [{ ...made, fromMs: held.atMs, fromSeq: held.seq, ...end }];
}

function atEnd(made: RecordedTry): RecordedTry {
  return { ...made, ...periodBetween(finishOf(made), finishOf(made)) };
}
