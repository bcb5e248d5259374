import type { Lane } from '../frame/figure/figure.ts';
import { effectsIn, type LaneOf, type RunView, type Step, stepsOf } from '../frame/figure/run.ts';
import { owned } from './lock.ts';
import { silencesOf } from './silences.ts';
import { beliefs } from './beliefs.ts';
import { stopAt, markOf } from './states.ts';
import { fieldOf, textOf } from '../trace/fields.ts';
import { participantOf } from '../trace/participant-of.ts';
import type { Holding } from './holdings.ts';

/** Whether somebody has a session, by ZooKeeper's word: their entry on a list lives exactly as long. */
export function session(who: string, name: string): LaneOf {
  return (run) => {
    const lives = listingsOf(run).filter(({ participant }) => participant === who);
    const spans = owned(run, lives, (_, i) => ({ label: i === 0 ? 'alive' : 'a new one', says: 'alive' }), 'ended');
    return { id: 'session', name, spans, wedges: silencesOf(run, lives) };
  };
}

/**
 * What a client says of its connection, and when it is told that its session has expired.
 *
 * @param lane its id and name, where somebody has another lane of their own.
 */
export function connection(who: string, lane?: Pick<Lane, 'id' | 'name'>): LaneOf {
  const said = beliefs(who, { machine: 'session', holdings: () => [], says: '' });
  return (run) => {
    const told = effectsIn(stepsOf(run, `${who}/session`), 'expired');
    const believed = said(run);
    return believed && { ...believed, ...lane, marks: [...(believed.marks ?? []), ...told.map(stopAt)] };
  };
}

/**
 * @returns when there was an entry on a list, and whose: as found by somebody who looks it up whenever it changes, but there from
 * the moment at which its owner was told so.
 */
export function listingsOf(run: RunView): Holding[] {
  const looks = stepsOf(run, 'lookup');
  const readers = new Set(looks.map(({ actor }) => actor));
  return [...readers].flatMap((reader) =>
    listingsBy(
      looks.filter(({ actor }) => actor === reader),
      run,
    ),
  );
}

/** @param looks of somebody who looks up one entry. */
function listingsBy(looks: readonly Step[], run: RunView): Holding[] {
  const made = stepsOf(run, 'registrar').filter(({ event }) => event['id'] === 'register' && event['error'] === null);
  const listings: Holding[] = [];
  let found: string | undefined;
  for (const step of looks) {
    const { atMs, event } = step;
    if (event.type !== 'replied' || !['holds', 'lost'].includes(markOf(run, step))) continue;
    const session = textOf(fieldOf(event['body'], 'stat'), 'ephemeralOwner');
    if (session === found) continue;
    found = session;
    const participant = run.index.sessions.owners.get(session ?? '') ?? '';
    const last = listings.at(-1);
    const isTold = (record: Step) => participantOf(record.actor) === participant && record.atMs <= atMs;
    const told = made.findLast((record) => isTold(record) && record.atMs > (last?.fromMs ?? 0));
    const fromMs = told?.atMs ?? atMs;
    if (last) last.toMs = Math.min(last.toMs, fromMs);
    if (session !== undefined) listings.push({ participant, session, fromMs, toMs: Infinity });
  }
  return listings;
}
