/** The znodes of a run, change by change. */

import type { Lifetime } from '../../../stage.ts';
import { instantOf, type Track } from '../../../track.ts';
import type { Feed, Stream } from '../../../../../trace/feed.ts';
import type { Cast, TreeEvent } from '../../cast.ts';
import { Channel, oncePerFeed, picked, trackOf } from '../../open-tracks.ts';
import { sessionOwnersOf } from './sessions.ts';

export interface ZnodeLife extends Lifetime {
  path: string;
  /** The participant whose session owns it, if it is ephemeral. */
  owner?: string;
  /** Where it stands now, if it is in a line. `turnsOf` sets it. */
  turn?: Turn;
}

/** `admitted`: it isn't first, but has one of several permits or shares a read lock. */
type Turn = 'first' | 'admitted' | 'waits';

export const treeOf = oncePerFeed((feed, { hindsight }: Cast): Stream<TreeEvent & { life: ZnodeLife }> => {
  const changes = new Channel<TreeEvent & { life: ZnodeLife }>();
  const existing = new Map<string, ZnodeLife>();
  (hindsight?.znodeChanges ?? recordedChanges(feed)).forEach((event) => {
    const { change, path, owner } = event;
    const isNew = change === 'created' && !existing.has(path);
    if (isNew) existing.set(path, { path, from: instantOf(event), ...(owner !== undefined && { owner }) });
    const life = existing.get(path);
    if (!life) return;
    if (change === 'deleted') {
      life.to = instantOf(event);
      existing.delete(path);
    }
    // A recording may have missed the deletion between two creations.
    changes.send({ ...event, change: isNew || life.to ? change : 'changed', life });
  });
  return changes;
});

/** Every server records a change when it applies it, in the order of zxids. The first server to do so counts. */
export function recordedChanges(feed: Feed): Stream<TreeEvent> {
  const owners = sessionOwnersOf(feed);
  let newest = { zxid: -1, actor: '' };
  return picked(feed.records('znode'), (record) => {
    const { atMs, seq, change, path, zxid, data, actor } = record;
    if (zxid > newest.zxid) newest = record;
    if (zxid < newest.zxid || actor !== newest.actor) return undefined;
    const owner = /^0x0*$/.test(record.owner) ? undefined : (owners.get(record.owner) ?? '');
    return { atMs, seq, change, path, zxid, owner, data };
  });
}

/** @returns the zxid of a znode's latest data. */
export function zxidOf(feed: Feed, cast: Cast, path: string | undefined): Track<number> {
  return trackOf(feed, treeOf(feed, cast), (own) =>
    own.path === path && own.change !== 'deleted' ? own.zxid : undefined,
  );
}

/** What a change adds to a count of znodes. */
export const growthBy = { created: 1, changed: 0, deleted: -1 };
