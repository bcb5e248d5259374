import { requestsIn } from '../facts/calls.ts';
import { listingsOf } from '../facts/holdings.ts';
import { stepsOf } from '../facts/steps.ts';
import type { Arrow } from '../frame/figure/figure.ts';
import { arrowOf } from './messages.ts';
import type { LaneOf, RunView } from '../frame/figure/run.ts';
import { during } from '../frame/figure/spans.ts';
import { beliefs } from './beliefs.ts';
import { owned } from './lock.ts';
import { silencesOf } from './silences.ts';

/**
 * A service's registry entry as clients find it: a ghost once its process is dead, and a gap once it is deleted. The gap
 * is harm while the service runs and believes that it is registered.
 */
export function entry(who: string, name: string, id = 'entry'): LaneOf {
  return (run) => {
    const listings = listingsOf(run.trace).filter(({ participant }) => participant === who);
    const left = { label: 'left by the dead process', short: 'old', says: 'left over' };
    const spans = owned(
      run,
      listings,
      () => ({ label: run.nameOf(who), says: 'on the list' }),
      'missing',
      () => left,
    );
    const believed = (registration(who)(run)?.spans ?? []).filter(({ look }) => look === 'bar');
    return {
      id,
      name,
      spans: during(spans, believed, ({ look }) => look === 'gap' && { tone: 'harm' }),
      wedges: silencesOf(run, listings),
      arrows: attempts(run, who, id),
    };
  };
}

/** What a service believes about its entry. */
export function registration(who: string): LaneOf {
  return beliefs(who, {
    machine: 'registrar',
    holdings: ({ trace }) => listingsOf(trace),
    says: 'still thinks so',
    truth: () => 'it’s gone',
  });
}

/** An arrow for each attempt to create the entry, after the first successful one. */
function attempts(run: RunView, who: string, entry: string): Arrow[] {
  const tries = requestsIn(stepsOf(run.trace, `${who}/registrar`), 'submit', 'replied').filter(
    ({ request }) => request['id'] === 'register',
  );
  const first = tries.findIndex(({ answer }) => answer?.event['error'] === null);
  return tries.slice(first + 1).map((interval): Arrow => {
    const arrow = arrowOf(interval, who, entry);
    const isThere = interval.answer?.event['error'] === 'NodeExists';
    return isThere ? { ...arrow, refused: true, label: 'already there', short: 'exists' } : arrow;
  });
}
