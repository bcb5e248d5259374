/** What ZooKeeper holds for a pool of workers, and how many requests they keep it busy with. */

import type { ZooKeeperBox } from '../../frame/stage/stage.ts';
import type { Track } from '../../frame/stage/track.ts';
import type { Feed } from '../../trace/feed.ts';
import { textOf } from '../../trace/fields.ts';
import { machineOf } from '../../trace/participant-of.ts';
import { joinPath, parentOf } from '../../zk/paths.ts';
import type { Cast } from '../cast.ts';
import { inputOf } from '../code/listing.ts';
import { totalOf } from '../fold.ts';
import type { BoxRole } from '../roles.ts';
import { growthBy, treeOf } from './tree.ts';

/** @returns nothing unless the workers are a crowd. */
export function talliesIn(feed: Feed, cast: Cast, roles: readonly BoxRole[]): Pick<ZooKeeperBox, 'tallies'> {
  const path = textOf(inputOf(cast.actors, 'taskSeeker'), 'path');
  if (path === undefined || !roles.some(({ kind }) => kind === 'crowd')) return {};
  const childrenOf = (list: string) =>
    totalOf(feed, treeOf(feed, cast), (own) =>
      parentOf(own.path) === joinPath(path, list) ? growthBy[own.change] : 0,
    );
  const tallies: ZooKeeperBox['tallies'] = [
    { label: 'tasks', tone: 'done', count: childrenOf('open') },
    { label: 'claimed', tone: 'holds', count: childrenOf('claims') },
    { label: 'in queue', tone: 'calls', count: waitingRequests(feed) },
  ];
  return { tallies };
}

/** The requests that clients have sent and no server has taken up yet, heartbeats included. */
function waitingRequests(feed: Feed): Track<number> {
  const sent = new Set<number | null>();
  return totalOf(feed, feed.all, (record) => {
    if (record.kind === 'arrive' || record.kind === 'lost') return sent.delete(record.cause) ? -1 : 0;
    if (record.kind !== 'send' || record.message.type !== 'request' || machineOf(record.actor) !== 'session') return 0;
    sent.add(record.seq);
    return 1;
  });
}
