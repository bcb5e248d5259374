/** The servers for a trial, and how they fail. */
import { setTimeout as delay } from 'node:timers/promises';
import type { TrialId } from '../../lessons/extras/services/trials.ts';
import type { Env, Server } from '../servers/run-server.ts';
import { etcdctl, startEtcd } from '../servers/start-etcd.ts';
import { psql, startPostgres } from '../servers/start-postgres.ts';
import { redisCli, startRedis } from '../servers/start-redis.ts';
import type { Kind } from './cases.ts';
import { openLine } from './line.ts';
import { movableClock } from './movable-clock.ts';

export interface Stage {
  /** Those that clients connect to. */
  servers: Server[];
  jumpClock?: () => void;
  outage?: {
    begin: () => Promise<unknown>;
    /** @returns the servers that take the places of `servers`. */
    end: () => Promise<Server[]>;
  };
}

/** Notes what has to be closed when all is over. */
export type Keep = <T extends { close: () => unknown }>(thing: T) => T;

/** @param trouble one of the server's; undefined for servers that stay well. */
export async function setStage(kind: Kind, trouble: TrialId | undefined, keep: Keep): Promise<Stage> {
  const isStale = trouble === 'stale-failover';
  if (trouble === 'failover' || isStale)
    return kind === 'etcd' ? electing(isStale, keep) : promoting(kind, isStale, keep);
  const clock = trouble === 'clock' ? keep(await movableClock()) : undefined;
  const servers = await startServers(kind, keep, clock?.env);
  if (trouble !== 'restart' && trouble !== 'killed-restart' && trouble !== 'crash')
    return { servers, ...(clock && { jumpClock: () => clock.setAhead(60) }) };
  // Of Redlock's three, a majority.
  const failing = servers.slice(0, 2);
  const begin = () => Promise.all(failing.map((server) => server.stop(trouble === 'crash' ? 'crash' : 'gently')));
  const end = () => Promise.all(failing.map((server) => server.start())).then(() => servers);
  return { servers, outage: { begin, end } };
}

async function startServers(kind: Kind, keep: Keep, env: Env = {}): Promise<Server[]> {
  if (kind === 'etcd') return (await startEtcd()).map(keep);
  if (kind === 'postgres') {
    const server = keep(await startPostgres({ env }));
    await psql(server, 'CREATE TABLE lease (name text PRIMARY KEY, holder uuid, ends timestamptz)');
    return [server];
  }
  // A replica gets its copy at once, not after 5 s.
  const start = async () => keep(await startRedis(['--repl-diskless-sync-delay', '0'], env));
  return Promise.all(Array.from({ length: kind === 'redlock' ? 3 : 1 }, start));
}

/** A primary crashes, and its replica is promoted. A stale one has heard nothing since before Ana took the lock. */
async function promoting(kind: Kind, isStale: boolean, keep: Keep): Promise<Stage> {
  const servers = await startServers(kind, keep);
  const line = keep(await openLine(servers[0]!.port));
  const isRedis = kind === 'redis';
  const replica = keep(
    await (isRedis
      ? startRedis(['--replicaof', '127.0.0.1', String(line.port)])
      : startPostgres({ standbyOf: line.port })),
  );
  await until('the replica follows', async () =>
    isRedis
      ? (await redisCli(replica, 'info', 'replication')).includes('master_link_status:up')
      : (await psql(replica, 'SELECT status FROM pg_stat_wal_receiver')) === 'streaming',
  );
  if (isStale) line.hold();
  const end = async () => {
    line.close();
    await (isRedis ? redisCli(replica, 'replicaof', 'no', 'one') : psql(replica, 'SELECT pg_promote()'));
    return [replica];
  };
  return { servers, outage: { begin: () => servers[0]!.stop('crash'), end } };
}

/** The leader of three crashes. A stale follower was down when Ana took the lock, and is needed for a majority now. */
async function electing(isStale: boolean, keep: Keep): Promise<Stage> {
  const servers = (await startEtcd(3)).map(keep);
  const leader = await leaderOf(servers);
  const stale = isStale ? servers.find((server) => server !== leader) : undefined;
  await stale?.stop('crash');
  const begin = async () => (await leaderOf(servers.filter((server) => server !== stale))).stop('crash');
  const end = async () => {
    await stale?.start();
    return servers;
  };
  return { servers, outage: { begin, end } };
}

async function leaderOf(members: Server[]): Promise<Server> {
  const rows = (await etcdctl(members, 'endpoint', 'status')).split('\n').map((row) => row.split(', '));
  const [endpoint] = rows.find(([, , , , isLeader]) => isLeader === 'true') ?? [];
  const leader = members.find(({ port }) => endpoint?.endsWith(`:${port}`));
  if (!leader) throw new Error(`etcd has no leader: ${rows.join('; ')}`);
  return leader;
}

async function until(what: string, isSo: () => Promise<boolean>): Promise<void> {
  const deadlineMs = performance.now() + 60_000;
  while (!(await isSo())) {
    if (performance.now() > deadlineMs) throw new Error(`waited a minute until ${what}`);
    await delay(100);
  }
}
