import type { Status, ZooKeeperBox } from '../../frame/stage/stage.ts';
import { valueAt } from '../../frame/stage/track.ts';
import { byName } from '../../text/names.ts';
import { formatList } from '../../text/sentence.ts';
import { machineOf, participantOf } from '../../trace/participant-of.ts';
import type { RecordOf, Trace } from '../../trace/record.ts';
import type { BoxRole, StagedRun } from '../roles.ts';
import { conditionOf } from './condition.ts';
import { derived, trackOf } from './tracks.ts';
import { znodeLivesOf } from './tree.ts';

const looking: Status = { text: 'has no leader', tone: 'doubtful' };
const positions: Partial<Record<RecordOf<'ensemble'>['change'], Status>> = {
  looking,
  following: { text: 'follows', tone: 'done' },
  leading: { text: 'leads', tone: 'holds' },
};

/** @returns the servers of an ensemble. If the run has one znode with data, each also says what its own copy has. */
export function serversIn(
  run: StagedRun,
  { members }: BoxRole,
  znodes: ZooKeeperBox['znodes'],
): ZooKeeperBox['servers'] {
  const { trace, capitalize, nameOf } = run;
  if (members.length < 2 || trace.header.vantage === 'client') return [];
  const [shared, another] = znodes.filter(({ hasData }) => hasData);
  const path = another ? undefined : shared?.path;
  const versions = znodeLivesOf(trace).flatMap((life) => (life.path === path ? life.versions : []));
  const dataByZxid = new Map(versions.map(({ zxid, data }) => [zxid, data]));
  const latest = trackOf(versions, ({ zxid }) => zxid);
  const clients = clientsOf(trace);
  return members.map((id) => {
    const records = trace.records.filter(({ actor }) => actor === id);
    const position = trackOf(records, (own) => (own.kind === 'ensemble' ? positions[own.change] : undefined), looking);
    const applied = trackOf(records, (own) => (own.kind === 'znode' && own.path === path ? own.zxid : undefined));
    const condition = conditionOf(trace, [id]);
    const status = derived([position, applied, latest, condition], (now): Status => {
      const [fault, own, zxid] = [valueAt(condition, now), valueAt(position, now)!, valueAt(applied, now) ?? 0];
      if (fault) return { text: fault, tone: 'done' };
      const data = dataByZxid.get(zxid);
      if (zxid >= (valueAt(latest, now) ?? 0))
        return data ? { text: `${own.text}: ${data}`, short: own.text, tone: own.tone } : own;
      return { text: data ? `behind: ${data}` : 'behind', short: 'behind', tone: 'waits' };
    });
    const own = clients.get(id) ?? [];
    const whose = own.length > 0 && own.length <= 2 ? `: ${formatList(own.map((who) => `${nameOf(who)}’s`))}` : '';
    return { id, name: capitalize(nameOf(id)) + whose, status };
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
