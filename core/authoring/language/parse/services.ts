import type { PresetId, Service } from '../../../machines/lock-service/presets.ts';
import type { Token } from './tokens.ts';

/** Where a lock lives. */
export type LockHost = Service | 'ZooKeeper';

const hosts = new Map<string, LockHost>([
  ['zookeeper', 'ZooKeeper'],
  ['redis', 'Redis'],
  ['etcd', 'etcd'],
  ['kubernetes', 'Kubernetes'],
  ['k8s', 'Kubernetes'],
  ['postgres', 'PostgreSQL'],
  ['postgresql', 'PostgreSQL'],
]);

export const hostWords = [...hosts.keys()];

export const hostNamed = (word = ''): LockHost | undefined => hosts.get(word.toLowerCase());

/** Duplicates the presets' ids, so that a page needn't load the presets for a text on ZooKeeper. */
export const clientsOn = {
  ZooKeeper: ['kazoo', 'curator', 'curator-5-8', 'zookeeper'],
  Redis: ['redis-py', 'redis-py-default', 'redlock', 'redlock-using', 'redisson'],
  etcd: ['etcd'],
  Kubernetes: ['client-go', 'client-go-release'],
  PostgreSQL: ['pg-advisory', 'pg-keepalive', 'pg-idle-timeout', 'pg-lease'],
} as const satisfies Record<Service, readonly PresetId[]> & Record<'ZooKeeper', readonly string[]>;

export type Client = (typeof clientsOn)[LockHost][number];

export function hostOfClient(client: string | undefined): LockHost | undefined {
  return [...hosts.values()].find((host) => clientsOn[host].some((candidate) => candidate === client));
}

/** @returns undefined for a text on ZooKeeper. A client implies its service. */
export function serviceOf({ on, client }: { on?: LockHost; client?: Client }): Service | undefined {
  const host = on ?? hostOfClient(client);
  return host === 'ZooKeeper' ? undefined : host;
}

/**
 * Finds `on Redis` at the start of a sentence, as a clause, or after the lock. In `write the report on Postgres` it isn't about the lock.
 *
 * @returns the host, and the sentence without it.
 */
export function findHost(tokens: readonly Token[]): { on?: LockHost; rest: readonly Token[] } {
  const at = tokens.findIndex(({ text }, i) => text === 'on' && hostNamed(tokens[i + 1]?.text));
  const before = tokens[at - 1];
  if (at === -1 || (before?.kind === 'word' && !/^(lock|leader)$/.test(before.text))) return { rest: tokens };
  const hasMark = at === 0 && tokens[2]?.kind === 'mark';
  const rest = tokens.toSpliced(at, hasMark ? 3 : 2);
  return { on: hostNamed(tokens[at + 1]!.text)!, rest: rest.at(-1)?.text === ',' ? rest.slice(0, -1) : rest };
}
