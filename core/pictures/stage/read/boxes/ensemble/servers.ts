import { affectedBy, withActiveFaults } from '../../../../../analysis/facts/faults.ts';
import type { StageServer, Status } from '../../../stage.ts';
import type { Feed, Stream } from '../../../../../trace/feed.ts';
import type { RecordOf } from '../../../../../trace/record.ts';
import type { Cast } from '../../cast.ts';
import { inputOf } from '../../actors.ts';
import { derived, latest, picked, trackOf } from '../../open-tracks.ts';
import type { BoxRole } from '../../roles.ts';
import { conditionOf } from '../condition.ts';

const looking: Status = { text: 'has no leader', tone: 'doubtful' };
const behind: Status = { text: 'is behind', short: 'behind', tone: 'waits' };
const positions: Partial<Record<RecordOf<'ensemble'>['change'], Status>> = {
  looking,
  following: { text: 'follows', tone: 'done' },
  leading: { text: 'leads', tone: 'holds' },
};

/** @returns the servers of an ensemble. If the run is about the znode of a writer, each shows its own copy. */
export function serversIn(feed: Feed, cast: Cast, { members }: BoxRole): StageServer[] {
  if (members.length < 2) return [];
  const path = inputOf(cast.actors, 'writer')?.path;
  const changes = picked(feed.records('znode'), (change) => (change.path === path ? change : undefined));
  let highest = 0;
  const newest = trackOf(feed, changes, ({ version = 0 }) => (highest = Math.max(highest, version)));
  const servers = members.map((id): StageServer => {
    const position = trackOf(
      feed,
      feed.records('ensemble'),
      (own) => (own.actor === id ? positions[own.change] : undefined),
      looking,
    );
    const copy = trackOf(feed, changes, ({ actor, data = '', version = 0 }) =>
      actor === id ? { data, version } : undefined,
    );
    const condition = conditionOf(feed, [id]);
    const status = derived(feed, [position, copy, newest, condition], (): Status => {
      const fault = latest(condition);
      if (fault) return { text: fault, tone: 'done' };
      return (latest(copy)?.version ?? -1) < (latest(newest) ?? -1) ? behind : latest(position)!;
    });
    const own = { id, name: cast.capitalize(cast.nameOf(id)), status, clients: cast.clients?.get(id) ?? [] };
    return path === undefined ? own : { ...own, copy };
  });
  const leader = servers.find(({ id }) => id === cast.leader);
  if (!leader?.copy || servers.length !== 3) return servers;
  return servers.map((server) =>
    server === leader ? server : { ...server, ...linkOf(feed, server.id, leader.id, changes) },
  );
}

/** A cut holds up the leader's changes, and a follower's `sync`, which asks the leader to flush them. */
function linkOf(feed: Feed, follower: string, leader: string, changes: Stream<RecordOf<'znode'>>) {
  const isCutAfter = withActiveFaults((record, active) => {
    const cutsLink = [follower, leader].every((server) => affectedBy(record).includes(server));
    return record.fault.type === 'partition' && cutsLink ? active.has('partition', follower, leader) : undefined;
  });
  const isCut = trackOf(feed, feed.records('fault'), isCutAfter);
  const mendedMs = derived(feed, [isCut], ({ atMs }) => (isCut.length > 1 && !latest(isCut) ? atMs : undefined));
  const versionAt = (server: string) =>
    trackOf(feed, changes, (own) => (own.actor === server ? own.version : undefined));
  const [own, leaders] = [versionAt(follower), versionAt(leader)];
  const syncs = trackOf(feed, feed.records('send'), (record) => {
    if (record.actor === follower && record.message.type === 'flush') return true;
    return record.to === follower && record.message.type === 'flushed' ? false : undefined;
  });
  // Only the leader checks versions. A follower passes its refusal on.
  const isRefused = trackOf(feed, feed.records('send'), ({ actor, message }) =>
    actor === follower && message.type === 'reply' ? message['error'] === 'BadVersion' : undefined,
  );
  const link = derived(feed, [isCut, own, leaders, syncs, isRefused], (): Status | null => {
    if (latest(isRefused)) return { text: 'the leader refuses', tone: 'waits' };
    const [has, wanted] = [latest(own) ?? 0, latest(leaders) ?? 0];
    if (!latest(isCut)) return has > 0 ? { text: `version ${has} copied`, short: 'copied', tone: 'calls' } : null;
    if (latest(syncs)) return { text: 'cut: sync is stuck', tone: 'doubtful' };
    const words = has < wanted ? { text: `cut: version ${wanted} is stuck`, short: 'stuck' } : { text: 'cut' };
    return { ...words, tone: 'doubtful' };
  });
  return { link, mendedMs };
}
