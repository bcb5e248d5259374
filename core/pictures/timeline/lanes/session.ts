import type { Lane, Arrow } from '../timeline.ts';
import type { LaneOf, RunView } from '../run-view.ts';
import { listingsOf } from '../../../analysis/facts/holdings.ts';
import { effectsIn, stepsOf } from '../../../analysis/facts/steps.ts';
import { owned, silencesOf } from './lock.ts';
import { beliefs } from './beliefs.ts';
import { stopsAt } from './states.ts';
import { requestsIn } from '../../../analysis/facts/calls.ts';
import { arrowOf } from './messages.ts';
import { during } from '../spans.ts';
import { faultIntervals } from '../../../analysis/facts/faults.ts';

/** Whether a client has a session according to ZooKeeper. Read from its registry entry, which lives exactly as long. */
export function session(who: string, name: string): LaneOf {
  return (run) => {
    const lives = listingsOf(run.trace).filter(({ participant }) => participant === who);
    const spans = owned(run, lives, (_, i) => ({ label: i === 0 ? 'alive' : 'a new one', says: 'alive' }), 'ended');
    return { id: 'session', name, spans, wedges: silencesOf(run, lives) };
  };
}

/**
 * What a client believes about its connection, and when it learns that its session has expired.
 *
 * @param lane its id and name, if the client also has another lane.
 */
export function connection(who: string, lane?: Pick<Lane, 'id' | 'name'>): LaneOf {
  const states = beliefs(who, { machine: 'session', holdings: () => [], says: '' });
  return (run) => {
    const expiries = effectsIn(stepsOf(run.trace, `${who}/session`), 'expired');
    const believed = states(run);
    return (
      believed && {
        ...believed,
        ...lane,
        marks: [...(believed.marks ?? []), ...stopsAt(expiries, 'learns that the session has expired')],
      }
    );
  };
}

/**
 * A service's registry entry as clients find it: a ghost once its process is dead, and a gap once it is deleted. The gap
 * is harm while the service runs and believes that it is registered.
 *
 * @param twin another process that registers under the same path.
 */
export function entry(who: string, name: string, id = 'entry', twin?: string): LaneOf {
  return (run) => {
    const listings = listingsOf(run.trace).filter(({ participant }) => participant === who || participant === twin);
    const listed = () => ({ label: 'on the list', short: 'listed', says: 'on the list' });
    const left = () => ({ label: 'left by the dead process', short: 'left over', says: 'left over' });
    const spans = owned(run, listings, listed, 'missing', left);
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
    says: 'hasn’t noticed',
    lapse: 'thinks it is still registered',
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
    return isThere
      ? { ...arrow, refused: true, label: 'refused: the znode exists', short: 'already exists' }
      : { ...arrow, says: 'registers' };
  });
}

const up = { fromMs: 0, toMs: Infinity, look: 'ground', tone: 'holds', says: 'up' } as const;
const down = { look: 'silent', tone: 'done', label: 'down', isTimed: true, says: 'down' } as const;

/** Whether the network is up between a client and ZooKeeper. */
export function network(who: string): LaneOf {
  return ({ trace }) => {
    const outages = faultIntervals(trace, 'partition', who);
    return { id: 'network', name: 'The network', spans: during([up], outages, down) };
  };
}
