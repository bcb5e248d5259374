import type { Status, ZooKeeperBox } from '../../frame/stage/stage.ts';
import { valueAt } from '../../frame/stage/track.ts';
import type { RecordOf } from '../../trace/record.ts';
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
    return { id, name: capitalize(nameOf(id)), status };
  });
}
