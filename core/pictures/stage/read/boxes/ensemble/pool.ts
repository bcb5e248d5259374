/** What ZooKeeper holds for a pool of workers, and how many requests they keep it busy with. */

import { errorIn, isSuccess } from '../../../../../analysis/facts/calls.ts';
import type { Status, ZooKeeperBox } from '../../../stage.ts';
import type { Track } from '../../../track.ts';
import { formatDuration } from '../../../../../text/duration.ts';
import type { Feed } from '../../../../../trace/feed.ts';
import { machineOf, participantOf } from '../../../../../trace/participant-of.ts';
import type { Typed } from '../../../../../trace/record.ts';
import { joinPath, parentOf } from '../../../../../zk/paths.ts';
import type { Cast, TreeEvent } from '../../cast.ts';
import { inputOf } from '../../actors.ts';
import { latest, totalOf, trackOf } from '../../open-tracks.ts';
import type { BoxRole } from '../../roles.ts';
import { herdOf } from './herd.ts';
import { growthBy, treeOf } from './tree.ts';

/** @returns an empty object unless the workers are drawn as a crowd. */
export function poolIn(feed: Feed, cast: Cast, roles: readonly BoxRole[]): Pick<ZooKeeperBox, 'pool'> {
  const path = inputOf(cast.actors, 'taskSeeker')?.path;
  const crowd = roles.find(({ kind }) => kind === 'crowd');
  if (!crowd || (path === undefined && !(`${crowd.members[0]}/poller` in cast.actors))) return {};
  const neighbour = Object.keys(cast.actors)
    .map(participantOf)
    .find((who) => `${who}/call` in cast.actors && !crowd.members.includes(who));
  const requests = { queue: waitingRequests(feed, neighbour), read: lastRead(feed, cast, neighbour) };
  if (path === undefined) return { pool: requests };
  const growthOf = (list: string) => (own: TreeEvent) =>
    parentOf(own.path) === joinPath(path, list) ? growthBy[own.change] : 0;
  const tree = treeOf(feed, cast);
  const tasks = totalOf(feed, tree, growthOf('open'));
  const claims = totalOf(feed, tree, growthOf('claims'));
  const added = trackOf(feed, tree, (own) => (growthOf('open')(own) > 0 ? latest(claims)! > 0 : undefined));
  return { pool: { ...requests, tasks, claims, added, herd: herdOf(feed, cast, crowd.members) } };
}

/** The requests that clients have sent and no server has taken up yet, heartbeats included. */
function waitingRequests(feed: Feed, neighbour: string | undefined): Track<string> {
  const sent = new Map<number | null, string>();
  return trackOf(feed, feed.all, (record) => {
    if (record.kind === 'send' && record.message.type === 'request' && machineOf(record.actor) === 'session')
      sent.set(record.seq, participantOf(record.actor) === neighbour ? 'o' : 'w');
    else if (record.kind === 'step' && record.actor === `${neighbour}/timeout` && record.effects.some(isTimeout)) {
      for (const [seq, sign] of sent) if (sign === 'o') sent.set(seq, 'x');
    } else if ((record.kind !== 'arrive' && record.kind !== 'lost') || !sent.delete(record.cause)) return undefined;
    return [...sent.values()].join('');
  });
}

function isTimeout(effect: Typed): boolean {
  return effect.type === 'settled' && errorIn(effect) === 'timeout';
}

function lastRead(feed: Feed, { harms }: Cast, neighbour: string | undefined): Track<Status> {
  let askedMs = 0;
  return trackOf(feed, feed.steps(`${neighbour}/timeout`), ({ atMs, event, effects }): Status | undefined => {
    if (event.type === 'call') askedMs = atMs;
    const settled = effects.find(({ type }) => type === 'settled');
    if (!settled) return undefined;
    const took = formatDuration(atMs - askedMs);
    if (isSuccess(settled)) return { text: `answered in ${took}`, short: took, tone: 'holds' };
    const short = isTimeout(settled) ? 'timed out' : 'failed';
    return { text: `${short} after ${took}`, short, tone: harms.length > 0 ? 'harm' : 'doubtful' };
  });
}
