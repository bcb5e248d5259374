import type { StageWatch, ZooKeeperBox } from '../../../stage.ts';
import { instantOf } from '../../../track.ts';
import type { Feed, Stream } from '../../../../../trace/feed.ts';
import { textOf } from '../../../../../trace/fields.ts';
import { participantOf } from '../../../../../trace/participant-of.ts';
import type { Cast, WatchEvent } from '../../cast.ts';
import { add, merged, openList, openTrack, picked } from '../../open-tracks.ts';
import type { BoxRole } from '../../roles.ts';
import { usesSemaphore } from '../line.ts';
import { endsSession, sessionOwnersOf } from './sessions.ts';

/**
 * @returns the watches of the cards. Those of a crowd would be too many to draw, and are counted, except in a semaphore's
 * queue, where each waiter has several.
 */
export function watchesIn(
  feed: Feed,
  cast: Cast,
  roles: readonly BoxRole[],
): Pick<ZooKeeperBox, 'watches' | 'crowdWatches'> {
  const cards = new Set(roles.filter(({ kind }) => kind === 'card').map(({ id }) => id));
  const counted = roles.filter(({ kind, members }) => kind === 'crowd' && !usesSemaphore(cast, members[0]!));
  const crowd = new Set(counted.flatMap(({ members }) => members));
  const [watches, crowdWatches] = [openList<StageWatch>(feed), openTrack(feed, 0)];
  const persistent = persistentWatchesOf(feed);
  /** By session, then by path. */
  const open = new Map<string, Map<string, StageWatch>>();
  (cast.hindsight?.watchEvents ?? recordedEvents(feed)).forEach((event) => {
    const { participant: owner = '', session, change, path = '' } = event;
    const own = open.get(session) ?? new Map<string, StageWatch>();
    const end = (watch: StageWatch) => {
      Object.assign(watch, { to: instantOf(event), end: change });
      own.delete(watch.path);
      if (crowd.has(watch.owner)) add(crowdWatches, event, -1);
    };
    // After a reconnect, a client sets the watches that it has again.
    if (change === 'set' && !own.has(path)) {
      open.set(session, own.set(path, { owner, path, from: instantOf(event) }));
      if (cards.has(owner)) watches.push(own.get(path)!);
      if (crowd.has(owner)) add(crowdWatches, event, 1);
    }
    if (change === 'lost') own.forEach(end);
    if (change === 'fired' && own.has(path) && !persistent.has(`${owner} ${path}`)) end(own.get(path)!);
    if (own.size === 0) open.delete(session);
  });
  return { watches, ...(crowd.size > 0 && { crowdWatches }) };
}

/** These stay when they fire. */
function persistentWatchesOf(feed: Feed): Set<string> {
  const watches = new Set<string>();
  feed.records('send').forEach(({ actor, message: { request } }) => {
    if (textOf(request, 'op') === 'addWatch') watches.add(`${participantOf(actor)} ${textOf(request, 'path')}`);
  });
  return watches;
}

function recordedEvents(feed: Feed): Stream<WatchEvent> {
  const owners = sessionOwnersOf(feed);
  return merged<WatchEvent>(
    picked(feed.records('watch'), (record) => ({ ...record, participant: owners.get(record.session) })),
    picked(feed.records('session'), (record) => (endsSession(record) ? { ...record, change: 'lost' } : undefined)),
  );
}
