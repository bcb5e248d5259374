/** What ZooKeeper holds for a pool of workers, and how many requests they keep it busy with. */

import type { ZooKeeperBox } from '../../frame/stage/stage.ts';
import { textOf } from '../../trace/fields.ts';
import { machineOf } from '../../trace/participant-of.ts';
import type { Trace } from '../../trace/record.ts';
import { joinPath, parentOf } from '../../zk/paths.ts';
import { inputOf } from '../code/listing.ts';
import type { BoxRole } from '../roles.ts';
import type { Run } from '../run.ts';
import { countAlive, totalOf } from './tracks.ts';
import { znodeLivesOf } from './tree.ts';

/** @returns nothing unless the workers are a crowd. */
export function talliesIn({ trace, actors }: Run, roles: readonly BoxRole[]): Pick<ZooKeeperBox, 'tallies'> {
  const path = textOf(inputOf(actors, 'taskSeeker'), 'path');
  if (path === undefined || !roles.some(({ kind }) => kind === 'crowd')) return {};
  const childrenOf = (list: string) =>
    countAlive(znodeLivesOf(trace).filter((life) => parentOf(life.path) === joinPath(path, list)));
  const tallies: ZooKeeperBox['tallies'] = [
    { label: 'tasks', tone: 'done', count: childrenOf('open') },
    { label: 'claimed', tone: 'holds', count: childrenOf('claims') },
    { label: 'in queue', tone: 'calls', count: waitingRequests(trace) },
  ];
  // A recording doesn't see what reaches ZooKeeper.
  return { tallies: trace.header.vantage === 'client' ? tallies.slice(0, -1) : tallies };
}

/** The requests that clients have sent and no server has taken up yet, heartbeats included. */
function waitingRequests({ records }: Trace) {
  const isRequest = (seq: number | null) => {
    const record = records[seq ?? -1];
    return record?.kind === 'send' && machineOf(record.actor) === 'session' && record.message.type === 'request';
  };
  const changes = records.filter(({ kind, seq, cause }) =>
    isRequest(kind === 'arrive' || kind === 'lost' ? cause : seq),
  );
  return totalOf(changes, ({ kind }) => (kind === 'send' ? 1 : -1));
}
