import type { PresetId, Service } from '../../machines/lock-service/presets.ts';
import type { Token } from './tokens.ts';

/** Where a lock lives. */
export type LockHost = Service | 'ZooKeeper';

const places = new Map<string, LockHost>([
  ['zookeeper', 'ZooKeeper'],
  ['redis', 'Redis'],
  ['etcd', 'etcd'],
  ['kubernetes', 'Kubernetes'],
  ['k8s', 'Kubernetes'],
  ['postgres', 'PostgreSQL'],
  ['postgresql', 'PostgreSQL'],
]);

export const hostWords = [...places.keys()];

export const hostNamed = (word = ''): LockHost | undefined => places.get(word.toLowerCase());

/** Repeats what the presets say, which a page loads only for a text that needs them. */
export const clientsOn = {
  ZooKeeper: ['kazoo', 'curator', 'curator-5-8', 'zookeeper'],
  Redis: ['redis-py', 'redis-py-default', 'redlock', 'redlock-using', 'redisson'],
  etcd: ['etcd'],
  Kubernetes: ['client-go', 'client-go-release'],
  PostgreSQL: ['pg-advisory', 'pg-keepalive', 'pg-idle-timeout', 'pg-lease'],
} as const satisfies Record<Service, readonly PresetId[]> & Record<'ZooKeeper', readonly string[]>;

export type Client = (typeof clientsOn)[LockHost][number];

export function hostOfClient(client: string | undefined): LockHost | undefined {
  return (Object.keys(clientsOn) as LockHost[]).find((place) =>
    clientsOn[place].some((candidate) => candidate === client),
  );
}

/** @returns nothing for a text on ZooKeeper. A client implies its service. */
export function serviceOf({ on, client }: { on?: LockHost; client?: Client }): Service | undefined {
  const place = on ?? hostOfClient(client);
  return place === 'ZooKeeper' ? undefined : place;
}

/**
 * Finds `on Redis` at the start of a sentence, as a clause, or after the lock. In `write the report on Postgres` it isn't about the lock.
 *
 * @returns the place, and the sentence without it.
 */
export function findHost(tokens: readonly Token[]): { on?: LockHost; rest: readonly Token[] } {
  const at = tokens.findIndex(({ text }, i) => text === 'on' && hostNamed(tokens[i + 1]?.text));
  const before = tokens[at - 1];
  if (at === -1 || (before?.kind === 'word' && !/^(lock|leader)$/.test(before.text))) return { rest: tokens };
  const hasMark = at === 0 && tokens[2]?.kind === 'mark';
  const rest = tokens.toSpliced(at, hasMark ? 3 : 2);
  return { on: hostNamed(tokens[at + 1]!.text)!, rest: rest.at(-1)?.text === ',' ? rest.slice(0, -1) : rest };
}
