import type { Lane } from '../frame/figure/figure.ts';
import type { LaneOf } from '../frame/figure/run.ts';
import { listingsOf } from '../facts/holdings.ts';
import { effectsIn, stepsOf } from '../facts/steps.ts';
import { owned } from './lock.ts';
import { silencesOf } from './silences.ts';
import { beliefs } from './beliefs.ts';
import { stopAt } from './states.ts';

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
    return believed && { ...believed, ...lane, marks: [...(believed.marks ?? []), ...expiries.map(stopAt)] };
  };
}
