import { nameOf } from '../text/names.ts';
import type { Arrow } from '../frame/figure/figure.ts';
import { arrowOf, asksIn } from './messages.ts';
import { type LaneOf, type RunView, stepsOf } from '../frame/figure/run.ts';
import { during } from '../frame/figure/spans.ts';
import { beliefs } from './beliefs.ts';
import { listingsOf } from './session.ts';
import { owned } from './lock.ts';
import { silencesOf } from './silences.ts';

/**
 * Somebody's entry on a list, as others find it: a ghost once the process that made it is dead, a gap where it has gone. The gap
 * does harm while its owner runs and thinks that it is there.
 */
export function entry(who: string, name: string, id = 'entry'): LaneOf {
  return (run) => {
    const listings = listingsOf(run).filter(({ participant }) => participant === who);
    const left = { label: 'left by the dead process', short: 'old', says: 'left over' };
    const spans = owned(
      run,
      listings,
      () => ({ label: nameOf(who), says: 'on the list' }),
      'missing',
      () => left,
    );
    const counted = (registration(who)(run)?.spans ?? []).filter(({ look }) => look === 'bar');
    return {
      id,
      name,
      spans: during(spans, counted, ({ look }) => look === 'gap' && { tone: 'harm' }),
      wedges: silencesOf(run, listings),
      arrows: attempts(run, who, id),
    };
  };
}

/** What a service believes of its entry. */
export function registration(who: string): LaneOf {
  return beliefs(who, {
    machine: 'registrar',
    holdings: listingsOf,
    says: 'still thinks so',
    truth: () => 'it’s gone',
  });
}

/** Each time somebody tries to make their entry; the first, with which a run begins, goes without saying. */
function attempts(run: RunView, who: string, entry: string): Arrow[] {
  const tries = asksIn(stepsOf(run, `${who}/registrar`), 'submit', 'replied').filter(
    ({ request }) => request['id'] === 'register',
  );
  const first = tries.findIndex(({ answer }) => answer?.event['error'] === null);
  return tries.slice(first + 1).map((interval): Arrow => {
    const arrow = arrowOf(interval, who, entry);
    const isThere = interval.answer?.event['error'] === 'NodeExists';
    return isThere ? { ...arrow, refused: true, label: 'already there', short: 'exists' } : arrow;
  });
}
