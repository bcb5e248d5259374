import { harmAt, neverHappens } from '../../core/analysis/check/harm.ts';
import { isComplete, stepsOf, stepsInto, effectsIn } from '../../core/analysis/facts/steps.ts';
import { didNotHappen, type Check, type Finding } from '../../core/analysis/check/verdict.ts';
import { formatDuration } from '../../core/text/duration.ts';
import { participantOf } from '../../core/trace/participant-of.ts';
import type { Trace } from '../../core/trace/record.ts';
import { topic, recordOf } from '../kit/outcome/note.ts';
import type { OutcomeReader } from '../kit/outcome/outcome.ts';

export const store = 'store';
export const warehouse = 'warehouse';

/**
 * Of all writes to a store that keeps the later stamp, the one that was made last is there in the end. Measures how much older
 * its stamp is than that of the write which is there instead.
 */
export const lastWriteKept: Check = (trace) => {
  const { last, stored, outcomes } = writesIn(trace);
  if (!last || stored.length === 0 || !isComplete(trace)) return { verdict: 'unknown' };
  if (stored.includes(last.id)) return { verdict: 'holds' };
  const [winner, loser] = [outcomes.get(stored[0]!)!, outcomes.get(last.id)];
  // The write was lost in transit, which has nothing to do with clocks.
  if (!loser) return { ...didNotHappen(trace, `the ${last.id} never reaches the ${store}`), records: [last.seq] };
  const why = `the ${last.id} was written last, and the ${winner.id} is stored`;
  return { verdict: 'broken', why, records: [last.seq, loser.seq], ...olderBy(winner, loser) };
};

/** This write was made last, and that one is stored instead. Measured as above. */
export function replacedBy(lost: string, instead: string): Check {
  return (trace) => {
    const { last, stored, outcomes } = writesIn(trace);
    const [winner, loser] = [outcomes.get(instead), outcomes.get(lost)];
    const isLost = last?.id === lost && !stored.includes(lost);
    if (!isLost || !winner || !stored.includes(instead) || !isComplete(trace))
      return didNotHappen(trace, `the ${lost} is not replaced by the ${instead}`);
    return { verdict: 'holds', records: [last.seq], ...(loser && olderBy(winner, loser)) };
  };
}

/** The parcel leaves: nobody has to choose between two addresses first. */
export const ships: Check = (trace) => {
  const steps = stepsOf(trace, warehouse);
  if (stepsInto(trace, warehouse, 'shipped').length > 0) return { verdict: 'holds' };
  return { ...didNotHappen(trace, 'the parcel doesn’t leave'), records: steps.slice(-1).map(({ seq }) => seq) };
};

interface Outcome {
  seq: number;
  id: string;
  clock: string;
  time: number | null;
  stored: readonly string[];
}

/** @returns the writes that were sent to the store. */
function sentIn(trace: Trace) {
  const posted = stepsOf(trace).flatMap(({ seq, effects }) =>
    effects
      .filter(({ type, to }) => type === 'post' && to === store)
      .map(({ message }) => ({ seq, ...(message as { type: string; id: string; replaces?: number }) })),
  );
  return posted.filter(({ type }) => type !== 'read');
}

/** @returns the write that was made last, whether or not it has arrived; what is stored in the end; and what became of each. */
function writesIn(trace: Trace) {
  const refusals = effectsIn(stepsOf(trace, store), 'refused');
  // A refused write isn't lost: its writer is told.
  const made = sentIn(trace).filter(
    ({ id, replaces }) => !refusals.some(({ effect }) => effect['id'] === id && effect['replaces'] === replaces),
  );
  const results = stepsOf(trace, store).flatMap(({ seq, effects }) =>
    effects
      .filter(({ type }) => type === 'kept' || type === 'dropped')
      .map((effect) => ({ ...(effect as unknown as Outcome), seq })),
  );
  const outcomes = new Map(results.map((outcome) => [outcome.id, outcome]));
  return { last: made.at(-1), stored: results.at(-1)?.stored ?? [], outcomes };
}

function olderBy(winner: Outcome, loser: Outcome): Pick<Finding, 'measured' | 'unit'> {
  return { measured: Number(winner.time) - Number(loser.time), unit: loser.clock === 'lamport' ? '' : 'ms' };
}

/** Says something only if the parcel can't leave, or leaves with the typo. */
export const parcelFate: OutcomeReader = (trace) => {
  const note = topic('parcel', 'Parcel sent');
  const wrong = stepsInto(trace, warehouse, 'shipped').find(({ event }) => event['id'] !== 'correction');
  if (wrong)
    return [note.harm([harmAt(wrong, 'broken-rule', 'the parcel goes to the wrong address.')], 'to the wrong address')];
  const held = stepsOf(trace, warehouse).find(({ to }) => to === 'undecided');
  const heading = 'Both addresses are kept, and the parcel waits until somebody picks one.';
  return held ? [note('open', 'no, there are two addresses', heading, held.atMs)] : [];
};

export const lastWrite: OutcomeReader = (trace) => {
  const goal = lastWriteKept(trace);
  const note = topic('last-write', 'Last write kept');
  const what = `The ${sentIn(trace).at(-1)?.id ?? 'last write'}`;
  if (goal.verdict === 'holds') return [note('well', 'yes', `${what} is kept.`)];
  if (goal.verdict === 'unknown') return [note('open', 'nothing is stored', 'Nothing is stored.')];
  if (goal.didNotOccur)
    return [note.harm([neverHappens(trace, store, `${what} never reaches the store.`)], 'no, it never arrives')];
  const older =
    goal.unit === 'ms' && goal.measured ? `looks ${formatDuration(goal.measured)} older` : 'doesn’t look newer';
  const made = recordOf(trace, goal)!;
  const dropped = stepsOf(trace, store).findLast(({ effects }) =>
    effects.some(({ type }) => type === 'kept' || type === 'dropped'),
  )!;
  const harm = harmAt(dropped, 'lost-update', `${what} is lost.`, {
    sinceMs: made.atMs,
    culprit: participantOf(made.actor),
  });
  return [note.harm([harm], `no, its stamp ${older}`, [`${what} is written last`, 'but it’s lost.'])];
};
