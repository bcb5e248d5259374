/** How a client keeps its connection alive and recovers it, in the points where ZooKeeper's client libraries differ. */
export interface ClientBehaviour {
  /**
   * When an idle client sends a heartbeat. It waits for `share` of the session timeout, less a random time of up to
   * `jitterMs`, and `since` says which messages restart the wait.
   */
  ping: {
    /** What restarts the wait: only sending, or receiving too. Only the first is safe. */
    since: 'sent' | 'sentOrHeard';
    /** The wait as a share of the session timeout. */
    share: number;
    /** Up to this much is taken off at random, drawn for each connection. */
    jitterMs: number;
  };
  /**
   * Whether the client leaves a silent server after two thirds of the session timeout, or when a heartbeat goes
   * unanswered.
   */
  hangsUp: 'afterReadTimeout' | 'onUnansweredPing';
  /** Whether a TCP connection may take the session timeout divided by the number of servers, or all of it. */
  dialling: 'shareOfTimeout' | 'wholeTimeout';
  /**
   * The waits between attempts to connect: a random wait before each attempt, and a backoff after each round of the
   * servers.
   */
  reconnect: {
    /** A random wait of up to this much comes before every dial, once a server has taken a connection. */
    randomMs: number;
    /** What counts as a failed round: coming back to the server that last took us, or to the head of the list. */
    round: 'fromLastAccepted' | 'fromFirst';
    /** The wait after a round: `firstMs`, times `factor` after each further one up to `mostMs`, give or take `spread`. */
    afterRound: { firstMs: number; factor: number; spread: number; mostMs: number };
  };
  /** Whether a request that is made while disconnected fails when the next attempt to connect does, or waits. */
  queued: 'failWithAttempt' | 'waitForConnection';
  /** Whether watches are restored on the next connection, with any missed events, or lost with the old one. */
  watches: 'setAgain' | 'forgotten';
  /** When the client itself treats its session as expired. With `null`, it waits for a server to say so. */
  givesUp: {
    share: number;
    since: 'heard' | 'suspended';
    /** Also a share of the session timeout: the longest it waits once suspended. */
    mostSuspended?: number;
    /** Whether it waits indefinitely for its first session. */
    waitsForFirst?: boolean;
  } | null;
  /** Whether the client opens a new session after one has expired. */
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

/**
 * Settings for the option `behaviour`, which make the client act like another library when it can't reach ZooKeeper.
 * They are modelled on ZooKeeper's `ClientCnxn`, Curator's `ConnectionStateManager` and kazoo's `ConnectionHandler`.
 * @see docs/client/sessions.md#behave-like-another-library
 */
export const clientPresets = {
  /** The default, like the Java client up to 3.9.2. It waits for a server to say that the session has expired. */
  zooKeeper38,
  /** Like the Java client 3.9.3, which gives up after a silence of 4/3 of the session timeout. */
  zooKeeper393,
  /** Like the Java client from 3.9.4, which does the same, but only once it has had a session. */
  zooKeeper394,
  /**
   * Like Curator up to 5.8, which gives up one session timeout after it became `suspended`, and opens a new session.
   */
  curator5,
  /** Like Curator 5.9, which also gives up after a silence of 4/3 of the timeout, if that comes first. */
  curator59,
  /**
   * Like kazoo 2.8, which never gives up, but opens a new session after an expiry. It forgets its watches when it
   * reconnects, and its requests wait for a connection. It notices a silent server only when a heartbeat goes
   * unanswered, and any message that it sends or receives postpones the next heartbeat. So a busy client doesn't notice
   * the silence.
   */
  kazoo28,
  /** Like kazoo from 2.9, where only sending a message postpones the next heartbeat. */
  kazoo211,
} satisfies Record<string, ClientBehaviour>;

/** The name of one of {@link clientPresets}, such as `'curator5'`. */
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
