import type { Counter, ScriptEvent } from '../parse/events.ts';
import type { Assertion } from '../parse/script.ts';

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
  strayCall: 1,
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

/** Whether an expectation shows harm, shows a symptom of a fault, or states a requirement and so rules harm out. */
export function roleOf(claim: Assertion, permits: number): 'harm' | 'symptom' | 'requirement' {
  const isExpected = 'how' in claim ? claim.how !== 'never' : claim.least > 0;
  if (!isExpected) return 'event' in claim && claim.event.does === 'recover' ? 'harm' : 'requirement';
  if (symptoms.includes('counter' in claim ? claim.counter.id : claim.event.does)) return 'symptom';
  if ('event' in claim) return claim.event.does === 'missing' ? 'harm' : 'requirement';
  const harmful = claim.counter.id === 'worker' ? permits + 1 : harmfulCounts[claim.counter.id];
  return claim.least >= (harmful ?? Infinity) ? 'harm' : 'requirement';
}
