/** Runs `zootrope run --on` against an Apache ZooKeeper of its own, and collects what both sides wrote down. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { connect } from '../../../core/node/client.ts';
import { readTrace } from '../../../core/trace/ndjson.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { transactionsIn } from '../../../core/zk/disk/log-file.ts';
import type { Transaction } from '../../../core/zk/disk/transaction.ts';
import { type Member, startEnsemble } from '../../servers/start-ensemble.ts';

export interface Capture {
  /** What the clients saw. */
  trace: Trace;
  /** The command's exit status: 0 if every claim of the variant holds. */
  status: number | null;
  /** The lines of each server's log. */
  logs: string[][];
  transactions: Transaction[];
  /** The number of the server that led, from 1. */
  leader: number;
}

const cli = resolve(import.meta.dirname, '../../../dist/core/node/cli.js');
const logger = 'org.slf4j.simpleLogger';
const serverLogger = `${logger}.log.org.apache.zookeeper.server`;

/** Logs expiries, every request, and the ephemeral znodes that go with a session. */
const properties = {
  'user.timezone': 'UTC',
  [`${logger}.showDateTime`]: 'true',
  [`${logger}.dateTimeFormat`]: "yyyy-MM-dd'T'HH:mm:ss.SSSX",
  [`${logger}.showThreadName`]: 'false',
  [`${logger}.showShortLogName`]: 'true',
  [`${serverLogger}.ZooKeeperServer`]: 'debug',
  [`${serverLogger}.FinalRequestProcessor`]: 'debug',
  [`${serverLogger}.DataTree`]: 'debug',
};

/** @param args of `zootrope run`, without `--on`. */
export async function capture(args: readonly string[], servers: 1 | 3 | 5): Promise<Capture> {
  const { members, leader, stop } = await startEnsemble({ servers, properties, config: { preAllocSize: 1024 } });
  try {
    const first = members[0]!;
    const ensemble = `Apache ZooKeeper ${String(await first.serving())}`;
    for (const member of members) await warmUp(member);
    const out = join(first.dataDir, '../run.ndjson');
    const on = members.map(({ hostPort }) => hostPort).join(',');
    const run = spawn(process.execPath, [cli, 'run', ...args, '--on', on, '--out', out], { stdio: 'inherit' });
    const [status] = (await once(run, 'exit')) as [number | null];
    const { header, records } = readTrace(readFileSync(out, 'utf8'));
    const { startedAt: _, ...kept } = header;
    return {
      trace: { header: { ...kept, ensemble }, records },
      status,
      logs: members.map(({ dataDir }) => readFileSync(join(dataDir, '../log'), 'utf8').split('\n')),
      transactions: transactionsOf(first),
      leader: (await leader()).id,
    };
  } finally {
    await stop();
  }
}

/** A new JVM loads classes for its first requests, which would delay the start of the run. */
async function warmUp({ hostPort }: Member): Promise<void> {
  const zk = await connect(hostPort);
  await zk.create('/warm-up');
  await zk.exists('/warm-up');
  await zk.delete('/warm-up');
  await zk.close();
}

function transactionsOf({ dataDir }: Member): Transaction[] {
  const folder = join(dataDir, 'version-2');
  return readdirSync(folder)
    .filter((name) => name.startsWith('log.'))
    .flatMap((name) => [...transactionsIn([readFileSync(join(folder, name))])].flat());
}
