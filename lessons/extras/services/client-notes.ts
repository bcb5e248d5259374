import { presets } from '../../../core/machines/lock-service/presets.ts';
import type { LockRules } from '../../../core/machines/lock-service/rules.ts';
import type { ServiceNote } from './service-notes.ts';
import type { SourcedStatement } from './statements.ts';
import type { ClientId } from './trials.ts';

/** What no run shows about a client. */
export interface ClientNote {
  service: ServiceNote['name'];
  name: string;
  /** What its users tend not to expect. */
  surprise: SourcedStatement;
  /** How a holder learns that the lock is gone. */
  hears: SourcedStatement;
  /** The number that could be a fencing token. */
  number: SourcedStatement;
  /** The settings that change the times, with their defaults. */
  settings: readonly SourcedStatement[];
}

const fsync: SourcedStatement = {
  text: 'The append-only file keeps the lock through a crash. A power cut needs `appendfsync always`.',
  from: 'redis',
};

const redisPy = {
  service: 'Redis',
  hears: {
    text: 'Only if she asks: `owned()` is false, and `extend()` and `release()` raise `LockNotOwnedError`.',
    from: 'redisPy',
  },
  number: { text: 'None. `INCR` a counter in the script that takes the lock. A crash can set it back.' },
  settings: [{ text: '`timeout`: none by default. `extend()` adds time.', from: 'redisPy' }, fsync],
} as const;

const redlock = {
  service: 'Redis',
  number: { text: 'None: its servers share no counter.', from: 'redis' },
  settings: [
    { text: 'You choose the duration. By default a waiter gives up after about 2 s (`retryCount`).', from: 'redlock' },
    { ...fsync, text: `${fsync.text} Or keep a crashed server down for longer than the longest lock.` },
  ],
} as const;

const clientGo = {
  service: 'Kubernetes',
  number: {
    text: '`leaseTransitions` in the Lease. Your callbacks don’t get it, and it restarts at 0 if the Lease is deleted.',
    from: 'clientGo',
  },
  settings: [
    {
      text: '`LeaseDuration`, `RenewDeadline`, `RetryPeriod`: 15, 10 and 2 s in Kubernetes’ own components. `ReleaseOnCancel`: off.',
      from: 'clientGo',
    },
    { text: 'Bo polls, and counts from the last change he saw.', from: 'clientGo' },
  ],
} as const;

const advisory = {
  service: 'PostgreSQL',
  hears: { text: 'If it’s gone, her next statement on that connection fails.', from: 'advisoryLocks' },
  number: {
    text: 'None, but a write on the connection that held the lock fails once that is gone.',
    from: 'advisoryLocks',
  },
  settings: [
    {
      text: '`tcp_keepalives_idle`, `tcp_keepalives_interval`, `tcp_keepalives_count`: the system’s, on Linux 2 h, 75 s and 9. A dead machine keeps the lock for idle + interval × count, so set all three.',
      from: 'keepalives',
    },
    { text: '`client_connection_check_interval`: off, so a killed holder’s running query keeps the lock.' },
    {
      text: '`idle_session_timeout`, `idle_in_transaction_session_timeout`: off. A hang in a query isn’t idle: set `statement_timeout`.',
      from: 'idleTimeouts',
    },
  ],
} as const;

const zooKeeper = {
  service: 'ZooKeeper',
  surprise: {
    text: '`release()` succeeds even if the lock was lost long ago. Only a state listener is told. Add one.',
    shownBy: ['frozen'],
  },
  hears: {
    text: 'If her own link is cut, `SUSPENDED` comes after 4 to 5 s, before Bo has the lock. If her server is cut off, it may come too late. The times here are for `LOST`.',
    shownBy: ['cut-off'],
  },
  number: { text: 'The `czxid` of the lock’s node. Read it with `exists`: the client doesn’t hand it over.' },
} as const;

/** In the order in which they are offered. */
export const clientNotes: Readonly<Record<ClientId, ClientNote>> = {
  'redis-py': {
    ...redisPy,
    name: 'redis-py, timeout=10',
    surprise: {
      text: 'Nothing renews the lock. A healthy holder that takes longer than the timeout loses it, too.',
      shownBy: ['hung'],
    },
  },
  'redis-py-default': {
    ...redisPy,
    name: 'redis-py, no timeout',
    surprise: { text: 'This is the default: the lock stays until `release()` is called.', from: 'redisPy' },
  },
  redlock: {
    ...redlock,
    name: 'redlock 4',
    surprise: { text: '`npm install redlock` gives version 4, which has no `using` and doesn’t renew by itself.' },
    hears: { text: 'Only if she asks: `unlock()` rejects with `LockError`.', shownBy: ['frozen', 'cut-off'] },
  },
  'redlock-using': {
    ...redlock,
    name: 'redlock 5 beta',
    settings: [
      ...redlock.settings,
      { text: 'With ioredis’s `commandTimeout`, a holder that is cut off is told sooner.' },
    ],
    surprise: {
      text: '`using` renews the lock. If she is cut off, its `AbortSignal` fires long after Bo has it.',
      shownBy: ['hung', 'cut-off'],
    },
    hears: {
      text: '`using` rejects with `ExecutionError`, or its `AbortSignal` fires.',
      shownBy: ['frozen', 'cut-off'],
    },
  },
  redisson: {
    service: 'Redis',
    name: 'Redisson',
    surprise: { text: 'Its watchdog renews the lock. With a `leaseTime`, the lock just runs out.', from: 'redisson' },
    hears: { text: 'Only if she asks: `unlock()` throws `IllegalMonitorStateException`.', from: 'redisson' },
    number: { text: 'None with `RLock`. `RFencedLock` hands out a token.', from: 'redisson' },
    settings: [
      { text: '`lockWatchdogTimeout`: 30 s.', from: 'redisson' },
      {
        text: 'Bo sleeps until an unlock is published, or for the time that the lock had left. If Redis loses the lock, he sleeps on, but a newcomer gets it at once.',
        from: 'redissonLock',
      },
      {
        text: 'By default one replica has to confirm the lock. A failover to another replica can still lose it.',
        from: 'redissonReplicas',
      },
    ],
  },
  etcd: {
    service: 'etcd',
    name: 'etcdctl lock',
    surprise: {
      text: 'These runs are without a command. With one, it never tells you that the lock is lost, and on SIGTERM it waits for the command.',
      from: 'etcdctl',
    },
    hears: {
      text: '`etcdctl` is built on Go’s `Mutex` and its session, whose `Done()` closes. In Go, watch it.',
      from: 'etcdctl',
    },
    number: {
      text: 'The create revision of the lock’s key. A command gets `$ETCD_LOCK_REV`, which also grows.',
      shownBy: ['lock-revision'],
    },
    settings: [
      { text: 'In Go, `WithTTL` is 60 s by default. Close the session yourself on SIGTERM.', from: 'etcdSession' },
      {
        text: 'A restart or a new etcd leader starts every lease’s time again, so Bo can wait longer.',
        shownBy: ['killed-restart', 'killed-failover'],
      },
    ],
  },
  'client-go': {
    ...clientGo,
    name: 'client-go',
    hears: {
      text: '`OnStoppedLeading` is called and her context is cancelled, once `RenewDeadline` is over.',
      shownBy: ['frozen', 'cut-off'],
    },
    surprise: {
      text: 'A leader that wakes up keeps leading until `RenewDeadline` is over, next to the new one.',
      shownBy: ['frozen'],
    },
  },
  'client-go-release': {
    ...clientGo,
    name: 'client-go, ReleaseOnCancel',
    surprise: {
      text: 'A leader that is cut off tries to release the Lease before she is told to stop. Bo can lead before that attempt ends: two leaders.',
      shownBy: ['cut-off'],
    },
    hears: {
      text: '`OnStoppedLeading` is called and her context is cancelled only after the attempt to release, up to another `RenewDeadline` later.',
      shownBy: ['cut-off'],
    },
    settings: [
      ...clientGo.settings,
      { text: 'If work is still running when you cancel, there can be two leaders, too.', from: 'clientGo' },
    ],
  },
  'pg-advisory': {
    ...advisory,
    name: 'advisory lock',
    surprise: {
      text: 'Behind PgBouncer in transaction mode, two clients get a session’s lock without any fault.',
      shownBy: ['pgbouncer'],
    },
  },
  'pg-keepalive': {
    ...advisory,
    name: 'advisory lock, keepalives',
    hears: { ...advisory.hears, shownBy: ['cut-off'] },
    surprise: {
      text: 'Keepalives (here `tcp_keepalives_idle=5`, `tcp_keepalives_interval=1`, `tcp_keepalives_count=5`) notice a cut, not a freeze: her kernel still answers.',
      shownBy: ['cut-off', 'frozen'],
    },
  },
  'pg-idle-timeout': {
    ...advisory,
    name: 'transaction lock, idle timeout',
    hears: { ...advisory.hears, shownBy: ['frozen', 'cut-off'] },
    surprise: {
      text: 'When `idle_in_transaction_session_timeout` ends her transaction, her writes in it fail. Writes elsewhere get through.',
      shownBy: ['frozen'],
    },
  },
  'pg-lease': {
    service: 'PostgreSQL',
    name: 'lease in a table',
    surprise: {
      text: 'Check the lease `FOR UPDATE` in the statement that writes, and a late write to the same database is refused.',
      from: 'rowLocks',
    },
    hears: { text: 'Only if she asks: her `UPDATE` matches no row.', shownBy: ['frozen', 'cut-off'] },
    number: { text: 'A column of your own, from `RETURNING token`.' },
    settings: [{ text: 'You choose the duration. Replication is asynchronous by default.', from: 'replication' }],
  },
  kazoo: {
    ...zooKeeper,
    name: 'kazoo',
    settings: [{ text: '`timeout`, of the session: 10 s.', from: 'kazoo' }],
  },
  curator: {
    ...zooKeeper,
    name: 'Curator up to 5.8',
    settings: [
      { text: '`sessionTimeoutMs`: 60 s.', from: 'curatorDefaults' },
      { text: 'By default a server grants at most 20 ticks: 40 s with a `tickTime` of 2 s.', from: 'sessions' },
    ],
  },
};

/** ZooKeeper has no preset. Its clients keep their session alive from a thread. */
export function rulesOf(client: ClientId): Pick<LockRules, 'watches' | 'termMs'> {
  return client === 'kazoo' || client === 'curator' ? { watches: 'thread', termMs: 10_000 } : presets[client];
}

export function timeoutOf(client: ClientId): string {
  return `${rulesOf(client).termMs! / 1000} s`;
}
