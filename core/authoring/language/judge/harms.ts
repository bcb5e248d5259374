/** The harms of a text's run, whether or not its author expects them. A false belief, or a write without the lock that overwrites nothing, is only a risk. */

import { extraCharges } from '../../../analysis/check/charged-once.ts';
import { type Harm, harmAt, neverHappens, recordFrom } from '../../../analysis/check/harm.ts';
import { isSuccess } from '../../../analysis/facts/calls.ts';
import { deathOf } from '../../../analysis/facts/faults.ts';
import { throttlesOf } from '../../../analysis/facts/overload.ts';
import { isComplete, stepsOf, stepsWith } from '../../../analysis/facts/steps.ts';
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import { wordsFor } from '../../../pictures/words/state-words.ts';
import type { Setup } from '../build/setup.ts';
import type { Counter } from '../parse/events.ts';
import { timesOf } from './event-times.ts';
import { callResultsOf, occurrences } from './occurrences.ts';
import { heldThing } from './wording.ts';

/** @returns them in the order of their records. */
export function harmsOf(run: RunView, setup: Setup): Harm[] {
  const { trace } = run;
  const counted = (id: Counter['id'], kind: Harm['kind']) =>
    occurrences({ id }, run, setup).map(({ atMs, says, step, culprit }) =>
      harmAt(step ?? recordFrom(trace, atMs), kind, `${says}.`, { culprit }),
    );
  const deadlocks = counted('deadlock', 'deadlock');
  return [
    ...(setup.isGuarded === false ? [] : counted('lateWrite', 'late-write')),
    ...counted('lostUpdate', 'lost-update'),
    ...(deadlocks.length > 0 ? deadlocks : leftWaiting(run, setup)),
    ...unlisted(run, setup),
    ...extraCharges(trace),
    // Real clients take a 429 in their stride, so only the outcome of their calls counts.
    ...(trace.header.ownCode ? [] : throttlesOf(trace)).map(({ step }) =>
      harmAt(step, 'failed-call', 'a call is throttled.'),
    ),
    ...failedCalls(run, setup),
  ].sort((a, b) => a.seq - b.seq);
}

function failedCalls({ trace }: RunView, setup: Setup): Harm[] {
  if (setup.served === undefined) return [];
  // The customer of a shop that pays is no participant of the text.
  const results = callResultsOf(trace, {
    ...setup,
    names: [...new Set([...setup.names, ...Object.keys(setup.starts)])],
  });
  // Other things may happen at the instant when a call ends.
  const ends = new Map(
    stepsWith(trace, 'settled')
      .filter(({ effects }) => !effects.some(isSuccess))
      .map((step) => [step.atMs, step]),
  );
  return results.flatMap(({ atMs, failed, isOpen, who: victim = 'callers' }) => {
    if (!failed) return [];
    if (isOpen) return neverHappens(trace, victim, 'a call is never answered.', atMs);
    return harmAt(ends.get(atMs) ?? recordFrom(trace, atMs), 'failed-call', 'a call fails.', { victim });
  });
}

/** Those who have never had the lock, and still wait for it. To give up is their own choice. */
function leftWaiting(run: RunView, setup: Setup): Harm[] {
  const { trace, words, nameOf } = run;
  if (setup.holds !== 'lock' || setup.served || !isComplete(trace)) return [];
  return setup.names.flatMap((who) => {
    const last = stepsOf(trace, `${who}/lock`).at(-1);
    if (!last || deathOf(trace, who) || ['idle', 'done', 'lost'].includes(wordsFor(words, last.actor, last.to).mark))
      return [];
    const hasHeld = timesOf({ who, does: 'hold' }, run, setup).length > 0;
    return hasHeld ? [] : neverHappens(trace, who, `${nameOf(who)} never gets ${heldThing(setup)}.`);
  });
}

/** Services that are alive, and whose entry is gone for good. */
function unlisted(run: RunView, setup: Setup): Harm[] {
  if (setup.holds !== 'registrar') return [];
  return setup.names.flatMap((who) => {
    const gap = timesOf({ who, does: 'missing' }, run, setup).find(({ toMs }) => toMs === Infinity);
    if (!gap || deathOf(run.trace, who)) return [];
    return harmAt(recordFrom(run.trace, gap.fromMs), 'unlisted', `nobody can find ${run.nameOf(who)}.`, {
      victim: who,
    });
  });
}
