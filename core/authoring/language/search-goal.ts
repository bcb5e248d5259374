/** What the search for faults counts as breaking a text. */
import { coverageOf } from './judge/untested.ts';
import { emptyHanded, worstCounted } from './judge/verdict.ts';
import type { Counter, ScriptEvent } from './parse/events.ts';
import type { Assertion } from './parse/script.ts';
import type { TextRun } from './run.ts';

/** How many of each are harm. */
const harmfulCounts: Partial<Record<Counter['id'], number>> = {
  lateWrite: 1,
  lostUpdate: 1,
  strayWrite: 1,
  falseHolder: 1,
  falseLeader: 1,
  deadlock: 1,
  failedCall: 1,
  throttledCall: 1,
  charge: 2,
};

/** These follow from a fault, but their absence is no harm. */
const symptoms: readonly (Counter['id'] | ScriptEvent['does'])[] = [
  'refusedWrite',
  'refusedCall',
  'refuse',
  'lose',
  'expire',
  'giveUp',
  'open',
  'throttle',
  'wait',
];

/** An expectation of harm breaks the text when it is true, and a requirement when it is false. */
function roleOf(claim: Assertion, permits: number): 'harm' | 'symptom' | 'requirement' {
  const isExpected = 'how' in claim ? claim.how !== 'never' : claim.least > 0;
  if (!isExpected) return 'event' in claim && claim.event.does === 'recover' ? 'harm' : 'requirement';
  if (symptoms.includes('counter' in claim ? claim.counter.id : claim.event.does)) return 'symptom';
  if ('event' in claim) return claim.event.does === 'missing' ? 'harm' : 'requirement';
  const harmful = claim.counter.id === 'worker' ? permits + 1 : harmfulCounts[claim.counter.id];
  return claim.least >= (harmful ?? Infinity) ? 'harm' : 'requirement';
}

/** @returns the answers that break a text, if its run decides them; undefined if no expectation says what matters. */
export function apparentFailuresIn({ script, judged = [], setup }: TextRun): TextRun['judged'] {
  const roles = script.expects.map(({ claim }) => roleOf(claim, setup!.permits));
  if (roles.every((role) => role === 'symptom')) return undefined;
  return judged.filter(({ holds }, at) => roles[at] === (holds ? 'harm' : 'requirement'));
}

/** @returns how a valid text's run is broken, in a sentence. Without an expectation that says what matters, any harm counts. */
export function failureIn(played: TextRun): string | undefined {
  const { judged, run, setup } = played;
  if (!judged || !run || !setup) return undefined;
  const failures = apparentFailuresIn(played);
  if (failures) {
    if (failures.length === 0) return undefined;
    const { undecided } = coverageOf(played);
    return failures.find(({ line }) => !undecided.includes(line))?.says;
  }
  // A false belief alone is not harm.
  const harm = worstCounted(run, setup, setup.partitionable ? ['failedCall'] : ['lateWrite', 'lostUpdate', 'deadlock']);
  return (harm ?? (setup.holds === 'registrar' ? emptyHanded(run, setup) : undefined))?.says;
}
