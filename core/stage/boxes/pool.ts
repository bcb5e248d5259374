/** What ZooKeeper holds for a pool of workers, and how many requests they keep it busy with. */

import type { ZooKeeperBox } from '../../frame/stage/stage.ts';
import type { Track } from '../../frame/stage/track.ts';
import type { Feed } from '../../trace/feed.ts';
import { textOf } from '../../trace/fields.ts';
import { machineOf, participantOf } from '../../trace/participant-of.ts';
import { joinPath, parentOf } from '../../zk/paths.ts';
import type { Cast } from '../cast.ts';
import { inputOf } from '../code/listing.ts';
import { totalOf, trackOf } from '../fold.ts';
import type { BoxRole } from '../roles.ts';
import { growthBy, treeOf } from './tree.ts';

/** @returns nothing unless the workers are a crowd. */
export function poolIn(feed: Feed, cast: Cast, roles: readonly BoxRole[]): Pick<ZooKeeperBox, 'pool'> {
  const path = textOf(inputOf(cast.actors, 'taskSeeker'), 'path');
  const crowd = roles.find(({ kind }) => kind === 'crowd');
  if (!crowd) return {};
  const polls = `${crowd.members[0]}/poller` in cast.actors;
  if (path === undefined) return polls ? { pool: { queue: waitingRequests(feed, cast, crowd) } } : {};
  const childrenOf = (list: string) =>
    totalOf(feed, treeOf(feed, cast), (own) =>
      parentOf(own.path) === joinPath(path, list) ? growthBy[own.change] : 0,
    );
  return {
    pool: { tasks: childrenOf('open'), claims: childrenOf('claims'), queue: waitingRequests(feed, cast, crowd) },
  };
}

/** The requests that clients have sent and no server has taken up yet, heartbeats included. */
function waitingRequests(feed: Feed, { actors }: Cast, { members }: BoxRole): Track<string> {
  const isNeighbour = (who: string) => `${who}/call` in actors && !members.includes(who);
  const sent = new Map<number | null, string>();
  return trackOf(feed, feed.all, (record) => {
    if (record.kind === 'send' && record.message.type === 'request' && machineOf(record.actor) === 'session')
      sent.set(record.seq, isNeighbour(participantOf(record.actor)) ? 'o' : 'w');
    else if ((record.kind !== 'arrive' && record.kind !== 'lost') || !sent.delete(record.cause)) return undefined;
    return [...sent.values()].join('');
  });
}
