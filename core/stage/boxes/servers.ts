import { affectedBy, faultRecordsOf } from '../../facts/faults.ts';
import type { StageServer, Status, ZooKeeperBox } from '../../frame/stage/stage.ts';
import { valueAt } from '../../frame/stage/track.ts';
import { byName } from '../../text/names.ts';
import { machineOf, participantOf } from '../../trace/participant-of.ts';
import type { RecordOf, Trace } from '../../trace/record.ts';
import type { BoxRole } from '../roles.ts';
import type { Run } from '../run.ts';
import { conditionOf } from './condition.ts';
import { derived, trackOf } from './tracks.ts';

const looking: Status = { text: 'has no leader', tone: 'doubtful' };
const behind: Status = { text: 'is behind', short: 'behind', tone: 'waits' };
const positions: Partial<Record<RecordOf<'ensemble'>['change'], Status>> = {
  looking,
  following: { text: 'follows', tone: 'done' },
  leading: { text: 'leads', tone: 'holds' },
};

/** @returns the servers of an ensemble. If the run has one znode, and that has data, each shows its own copy. */
export function serversIn(run: Run, { members }: BoxRole, znodes: ZooKeeperBox['znodes']): StageServer[] {
  const { trace, capitalize, nameOf } = run;
  if (members.length < 2 || trace.header.vantage === 'client') return [];
  const path = znodes.length === 1 && znodes[0]!.hasData && !znodes[0]!.to ? znodes[0]!.path : undefined;
  const changes = trace.records.filter((record) => record.kind === 'znode').filter((change) => change.path === path);
  let newest = 0;
  const latest = trackOf(changes, ({ version = 0 }) => (newest = Math.max(newest, version)));
  const clients = clientsOf(trace);
  const servers = members.map((id): StageServer => {
    const records = trace.records.filter(({ actor }) => actor === id);
    const position = trackOf(records, (own) => (own.kind === 'ensemble' ? positions[own.change] : undefined), looking);
    const applied = changes.filter(({ actor }) => actor === id);
    const copy = trackOf(applied, ({ data = '', version = 0 }) => ({ data, version }));
    const condition = conditionOf(trace, [id]);
    const status = derived([position, copy, latest, condition], (now): Status => {
      const fault = valueAt(condition, now);
      if (fault) return { text: fault, tone: 'done' };
      return (valueAt(copy, now)?.version ?? -1) < (valueAt(latest, now) ?? -1) ? behind : valueAt(position, now)!;
    });
    const own = { id, name: capitalize(nameOf(id)), status, clients: clients.get(id) ?? [] };
    return path === undefined ? own : { ...own, copy };
  });
  return path === undefined ? servers : aroundLeader(trace, servers, changes);
}

/** Puts the only leader that three servers ever have in the middle, with a link to either side. */
function aroundLeader(trace: Trace, servers: StageServer[], changes: readonly RecordOf<'znode'>[]): StageServer[] {
  const [leader, another] = servers.filter(({ status }) => status.some(([, , { tone }]) => tone === 'holds'));
  if (!leader || another || servers.length !== 3) return servers;
  const [left, right] = servers
    .filter((server) => server !== leader)
    .sort((a, b) => byName(a.clients[0] ?? '', b.clients[0] ?? ''))
    .map((follower) => ({ ...follower, link: linkOf(trace, follower.id, leader.id, changes) }));
  return [left!, leader, right!];
}

/** A cut holds up the leader's changes, and a follower's `sync`, which asks the leader to flush them. */
function linkOf(trace: Trace, follower: string, leader: string, changes: readonly RecordOf<'znode'>[]) {
  const isCut = trackOf(faultRecordsOf(trace), (record) => {
    const cutsLink = [follower, leader].every((server) => affectedBy(record).includes(server));
    return record.fault.type === 'partition' && cutsLink ? record.change === 'begins' : undefined;
  });
  const versionAt = (server: string) => trackOf(changes, (own) => (own.actor === server ? own.version : undefined));
  const [own, leaders] = [versionAt(follower), versionAt(leader)];
  const syncs = trackOf(trace.records, (record) => {
    if (record.kind !== 'send') return undefined;
    if (record.actor === follower && record.message.type === 'flush') return true;
    return record.to === follower && record.message.type === 'flushed' ? false : undefined;
  });
  return derived([isCut, own, leaders, syncs], (now): Status | null => {
    const [has, wanted] = [valueAt(own, now) ?? 0, valueAt(leaders, now) ?? 0];
    if (!valueAt(isCut, now)) return has > 0 ? { text: `version ${has} copied`, short: 'copied', tone: 'calls' } : null;
    if (valueAt(syncs, now)) return { text: 'sync is stuck', tone: 'doubtful' };
    const words = has < wanted ? { text: `version ${wanted} is stuck`, short: 'stuck' } : { text: 'network down' };
    return { ...words, tone: 'doubtful' };
  });
}

/** @returns by server, the clients that talk only to it. */
function clientsOf({ records }: Trace): Map<string, string[]> {
  const servers = new Map<string, Set<string>>();
  for (const record of records) {
    if (record.kind !== 'send' || machineOf(record.actor) !== 'session') continue;
    const who = participantOf(record.actor);
    servers.set(who, (servers.get(who) ?? new Set<string>()).add(record.to));
  }
  const clients = new Map<string, string[]>();
  for (const [who, [server = '', another]] of servers)
    if (another === undefined) clients.set(server, [...(clients.get(server) ?? []), who].sort(byName));
  return clients;
}
