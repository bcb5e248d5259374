/**
 * What a ZooKeeper client library does about its connection, where libraries differ: plain data that configures the one
 * session machine. `clientPresets` has the well-known ones.
 */
export interface ClientBehaviour {
  /** When an idle client tells the ensemble that it is alive. */
  ping: {
    /** What restarts the wait: only sending, or receiving too. Only the first is safe. */
    since: 'sent' | 'sentOrHeard';
    /** The wait as a share of the session timeout. */
    share: number;
    /** Up to this much is taken off at random, drawn for each connection. */
    jitterMs: number;
  };
  /** What makes it hang up on a silent server: having heard nothing for 2/3 of the timeout, or no answer to its last ping. */
  hangsUp: 'afterReadTimeout' | 'onUnansweredPing';
  /** How long it waits for a TCP connection: the session timeout divided by the number of servers, or all of it. */
  dialling: 'shareOfTimeout' | 'wholeTimeout';
  reconnect: {
    /** A random wait of up to this much comes before every dial, once a server has taken a connection. */
    randomMs: number;
    /** What counts as a failed round: coming back to the server that last took us, or to the head of the list. */
    round: 'fromLastAccepted' | 'fromFirst';
    /** The wait after a round: `firstMs`, times `factor` after each further one up to `mostMs`, give or take `spread`. */
    afterRound: { firstMs: number; factor: number; spread: number; mostMs: number };
  };
  /** What happens to requests made while disconnected: they fail with each failed attempt, or they wait. */
  queued: 'failWithAttempt' | 'waitForConnection';
  /** Whether watches are restored on the next connection, with any missed events, or lost with the old one. */
  watches: 'setAgain' | 'forgotten';
  /**
   * Whether the client itself declares its session expired, and when: after `share` of the session timeout since it last
   * heard from a server, or since it was suspended. Null: it leaves that to the ensemble.
   */
  givesUp: {
    share: number;
    since: 'heard' | 'suspended';
    /** Also a share of the session timeout: the longest it waits once suspended. */
    mostSuspended?: number;
    /** Whether it waits indefinitely for its first session. */
    waitsForFirst?: boolean;
  } | null;
  /** Whether it opens a new session by itself after one has expired. */
  afterExpiry: 'ends' | 'opensAnother';
}

/**
 * The Java client of ZooKeeper 3.8, and our own client: it never declares its session expired by itself.
 *
 * `timeToNextPing` takes off a second and ends at ten, but only when something wakes the client's thread in between. That is not
 * modelled: an idle client sleeps through both and pings after a third of its timeout.
 *
 * Source: `ClientCnxn.SendThread` (timeToNextPing, connectTimeout, readTimeout, startConnect, cleanup, primeConnection),
 * `StaticHostProvider.next`, of Apache ZooKeeper 3.8.0.
 */
const zooKeeper38: ClientBehaviour = {
  ping: { since: 'sent', share: 1 / 3, jitterMs: 0 },
  hangsUp: 'afterReadTimeout',
  dialling: 'shareOfTimeout',
  reconnect: {
    randomMs: 1000,
    round: 'fromLastAccepted',
    afterRound: { firstMs: 1000, factor: 1, spread: 0, mostMs: 1000 },
  },
  queued: 'failWithAttempt',
  watches: 'setAgain',
  givesUp: null,
  afterExpiry: 'ends',
};

/**
 * The Java client of 3.9.3: it expires its session itself once it has heard from no server for 4/3 of the timeout, and gives up
 * waiting for its first session likewise. A TCP connection that is taken counts as hearing (`ClientCnxnSocketNIO.doTransport`).
 * Its thread looks at the clock only between two attempts, so that it may say so a little later than here.
 *
 * Source: ZOOKEEPER-4508, apache/zookeeper pull request 2058, `ClientCnxn.expirationTimeout`.
 */
const zooKeeper393: ClientBehaviour = { ...zooKeeper38, givesUp: { share: 4 / 3, since: 'heard' } };

/**
 * The Java client since 3.9.4: it gives up only a session that it has.
 *
 * Source: ZOOKEEPER-4921, `ClientCnxn` of Apache ZooKeeper 3.9.4 and 3.9.5.
 */
const zooKeeper394: ClientBehaviour = {
  ...zooKeeper38,
  givesUp: { share: 4 / 3, since: 'heard', waitsForFirst: true },
};

/**
 * Curator 5 up to 5.8, over a Java client before 3.9.3: SUSPENDED on Disconnected, LOST by its own clock after the whole timeout from then
 * (`simulatedSessionExpirationPercent` is 100 unless set), and then a new handle with a new session and no watches.
 *
 * Source: `ConnectionStateManager.checkSessionExpiration`, `ConnectionState.handleExpiredSession` of Apache Curator 5;
 * Curator Tech Notes 12 and 14.
 */
const curator5: ClientBehaviour = {
  ...zooKeeper38,
  givesUp: { share: 1, since: 'suspended' },
  afterExpiry: 'opensAnother',
};

/**
 * Curator 5.9, which comes with the Java client of 3.9.3: LOST when that expires its session, or by Curator's own clock
 * if that is earlier. A client that gives up waiting for its first session is silently replaced by another.
 *
 * Source: the dependencies of Apache Curator 5.9.0; LOST came 14.5 s after SUSPENDED, with a timeout of 20 s and no server to reach.
 */
const curator59: ClientBehaviour = {
  ...curator5,
  givesUp: { share: 4 / 3, since: 'heard', mostSuspended: 1, waitsForFirst: true },
};

/**
 * kazoo 2.8: any incoming message restarts its ping timer, so a client that receives a lot and sends nothing never
 * pings. It restores no watches: watchers get None and are forgotten. Limitation: kazoo draws its jitter for each wait
 * and shuffles its servers for each round, whereas here that is once per connection and once in all.
 *
 * Source: `ConnectionHandler._connect_attempt`, `_connect`, `zk_loop`; `KazooClient._session_callback`,
 * `_reset_watchers`, `_RETRY_COMPAT_DEFAULTS` (the longest wait between two rounds is an hour); `KazooRetry.__call__`,
 * of kazoo 2.8.0.
 */
const kazoo28: ClientBehaviour = {
  ping: { since: 'sentOrHeard', share: 1 / 3, jitterMs: 400 },
  hangsUp: 'onUnansweredPing',
  dialling: 'wholeTimeout',
  reconnect: {
    randomMs: 0,
    round: 'fromFirst',
    afterRound: { firstMs: 100, factor: 2, spread: 0.4, mostMs: 3_600_000 },
  },
  queued: 'waitForConnection',
  watches: 'forgotten',
  givesUp: null,
  afterExpiry: 'opensAnother',
};

/**
 * kazoo 2.11: pings by the time since it last sent something, whatever it hears.
 *
 * Source: commit 89e0660 of kazoo, in each version since 2.9.0.
 */
const kazoo211: ClientBehaviour = { ...kazoo28, ping: { ...kazoo28.ping, since: 'sent' } };

export const clientPresets = {
  zooKeeper38,
  zooKeeper393,
  zooKeeper394,
  curator5,
  curator59,
  kazoo28,
  kazoo211,
} satisfies Record<string, ClientBehaviour>;

export type ClientPreset = keyof typeof clientPresets;

export function pingIntervalMs({ ping }: ClientBehaviour, timeoutMs: number, draw: number): number {
  const jitterMs = fraction(draw) * ping.jitterMs;
  return Math.max(timeoutMs * ping.share - jitterMs, jitterMs);
}

export function readTimeoutMs(timeoutMs: number): number {
  return (timeoutMs * 2) / 3;
}

/** How long to wait for a TCP connection, with this many servers to try. */
export function dialTimeoutMs({ dialling }: ClientBehaviour, timeoutMs: number, servers: number): number {
  return dialling === 'wholeTimeout' ? timeoutMs : timeoutMs / servers;
}

/** Which server is next, and how long to wait before it is dialled. */
interface NextDial {
  server: number;
  waitMs: number;
  /** The wait after the next failed round. */
  roundMs: number;
}

/** @param at the server dialled last, the one that last took us, if any did, and the wait after this round if it failed. */
export function nextDial(
  { reconnect }: ClientBehaviour,
  at: { server: number; home: number; met: boolean; roundMs: number; servers: number },
  draw: number,
): NextDial {
  const { randomMs, round, afterRound } = reconnect;
  const server = (at.server + 1) % at.servers;
  const beforeMs = at.met ? draw * randomMs : 0;
  if (server !== (round === 'fromFirst' ? 0 : at.home)) return { server, waitMs: beforeMs, roundMs: at.roundMs };
  const { factor, spread, mostMs } = afterRound;
  const spreadMs = at.roundMs * (1 - spread + 2 * spread * draw);
  return { server, waitMs: beforeMs + spreadMs, roundMs: Math.min(mostMs, spreadMs * factor) };
}

/**
 * How much longer to wait for a server before the client declares its session expired itself.
 * @param silentMs how long it had heard nothing when it was suspended.
 */
export function remainingWaitMs({ givesUp }: ClientBehaviour, timeoutMs: number, silentMs: number): number {
  if (givesUp === null) throw new Error('a client that never gives up has no expiry timer');
  return Math.max(0, timeoutMs * givesUp.share - (givesUp.since === 'heard' ? silentMs : 0));
}

/** Derives a second draw from the low digits of one, which are independent of the high digits. */
function fraction(draw: number): number {
  return (draw * 65_536) % 1;
}

/**
 * The order in which a client tries its servers: shuffled once, so that not all clients go to the first.
 *
 * Source: `StaticHostProvider` of Apache ZooKeeper 3.8.
 *
 * @param draw returns random numbers in [0, 1).
 */
export function shuffled(servers: number, draw: () => number): number[] {
  const order = Array.from({ length: servers }, (_, index) => index);
  for (let last = servers - 1; last > 0; last--) {
    const other = Math.floor(draw() * (last + 1));
    [order[last], order[other]] = [order[other]!, order[last]!];
  }
  return order;
}
