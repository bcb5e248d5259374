/**
 * What the log of one process says about its ZooKeeper session and its work.
 *
 * `readClientLogs` reads it, and `judge` says why the session or the connection was lost. An id or a znode that the log merely mentions isn't
 * in it, and a log that doesn't cover a moment has nothing to say about it.
 *
 * Times are milliseconds since 1970, put right by `clock`. Where lines have no time at all, it is NaN, and only their order counts.
 */
export interface ClientLog {
  /** As given. If one log has the lines of several processes, as from `kubectl logs -l`, each has the name of its own pod. */
  name: string;
  /** From the first line to the last of each file, in order. */
  covers: LogInterval[];
  /** The longest times without a line within `covers`, in order. */
  silences: LogInterval[];
  clock: ClockCorrection;
  /** The client's own sessions, in the order in which it opened them. */
  sessions: OwnSession[];
  /**
   * Whether it had several sessions at a time. Then these are several clients in one process, or several processes whose lines cannot be told
   * apart: what was written may be anybody's of them.
   */
  isShared: boolean;
  /** Paths of ephemeral znodes that this client created, from its library's DEBUG log. */
  created: string[];
  /** Each time that it lost its connection, in order. */
  losses: LostConnection[];
  /** Times in which the process stood still, by the word of its own log: a long garbage collection, a late timer. */
  pauses: Pause[];
  /** What it knew of its session and its lock, and its writes; in order. */
  entries: LogEntry[];
  /** Whether any of them is a write: otherwise, the program has other words for it. */
  mentionsWrites: boolean;
  /** What a ZooKeeper server's own log says of its clients. Empty in a client's log. */
  served: Served[];
  /** How that server put it when it turned clients away. */
  refusals: string[];
}

export interface LogInterval {
  fromMs: number;
  toMs: number;
}

/** By how much the times in a log were off. They have been put right. */
export interface ClockCorrection {
  /**
   *   record   the ensemble's record of one of its sessions shows it
   *   zone     its lines name their time zone; the clock itself may still be off
   *   local    times without a zone, taken as this machine's
   *   none     lines without a date, or without any time: good for their order, not to be compared with other clocks
   */
  knownBy: 'record' | 'zone' | 'local' | 'none';
  /** How far the log was ahead. */
  offMs: number;
  /** The same where it is too much for a time zone or a slow clock. Then the times are as they were, and not to be compared. */
  strayMs?: number;
}

export interface OwnSession {
  /** As in `0x10000075abc0000`; undefined if the library doesn't log it, as kazoo doesn't at its usual level. */
  id: string | undefined;
  /** When the log first speaks of it: when it was opened, unless the log is younger. */
  fromMs: number;
  /** Whether the log shows that it was opened then. */
  opened: boolean;
  /** As ZooKeeper granted it. */
  timeoutMs: number | undefined;
  /** When the client learned that it had expired, or closed it. */
  toMs: number | undefined;
  end: 'expired' | 'closed' | undefined;
}

/** A connection that failed. */
export interface ConnectionFailure {
  atMs: number;
  /**
   *   connected   it had a session and lost the connection
   *   dialling    it was trying to reach a server
   *   greeting    it had reached one, and waited for the answer to its request to connect
   */
  phase: 'connected' | 'connecting' | 'handshake';
  /**
   *   silent    it heard nothing for too long            unreachable   no way led there, or its name is unknown
   *   hungUp    the server closed the connection         unsaid        the log doesn't say
   *   refused   nobody listened there                    denied        it didn't accept the credentials, or the encryption
   *                                                      tooLarge      an answer or a request was larger than allowed
   */
  why: 'silent' | 'hungUp' | 'refused' | 'unreachable' | 'denied' | 'tooLarge' | 'unknown';
  /** For how long it had heard nothing, by its own count. */
  silentMs: number | undefined;
  /** After how long it gives up in this phase; undefined if the log doesn't say enough. */
  limitMs: number | undefined;
  /** By how much the process was late to notice, by its own word: 0 if it was on time. */
  lateMs: number | undefined;
  /** The line that tells of it, to be quoted. */
  text: string;
  /** Whether the application passed it on, perhaps late, and its library is silent. */
  isSecondhand: boolean;
}

/** A connection that was lost, and what became of the session. If all that the log says is that it expired, `why` is `unsaid`. */
export interface LostConnection extends ConnectionFailure {
  session: OwnSession | undefined;
  /** Failed attempts to connect again. Of a long row of them, the first and the last ones. */
  attempts: ConnectionFailure[];
  /** How many there were. */
  tried: number;
  /** When it was connected again, and with which session. */
  backMs: number | undefined;
  backWith: OwnSession | undefined;
  /** How it learned that the session had expired meanwhile. */
  expiry: Expiry | undefined;
}

export interface Expiry {
  atMs: number;
  /** Who said so: a server, or the client by its own clock, without having reached one. */
  by: 'server' | 'client';
  /** How long it had been without a server, if it says so. */
  silentMs: number | undefined;
  /** The line, to be quoted. */
  text: string;
}

export interface Pause extends LogInterval {
  /** The line, to be quoted. */
  text: string;
}

export interface LogEntry {
  atMs: number;
  /**
   *   connected      its library has a session                 wrote      it wrote something
   *   disconnected   it knows that it may lose its session     mayWrite   "saved", "sent", "inserted": perhaps a write
   *   expired        it knows that its session is over         refused    a write that was refused or failed
   *   acquired       it says that it has a lock or leads       skipped    a write that it didn't try
   *   released       it says that it has given it up
   */
  kind: 'connected' | 'disconnected' | 'expired' | WorkEvent;
  /** The line without its time, to be quoted. */
  text: string;
  /** The session that it learned something of. */
  session?: OwnSession | undefined;
  /** Where the line is, if that was given. */
  file?: string | undefined;
}

export type WorkEvent = 'acquired' | 'released' | 'wrote' | 'mayWrite' | 'refused' | 'skipped';

/** A client's session in a server's log. */
export interface Served {
  session: string;
  /** As in `10.0.0.5:39560`. */
  address: string | undefined;
  timeoutMs: number | undefined;
  /** When the server lost the connection or closed it, for the last time. */
  hungUpMs: number | undefined;
  /** When the server ended the session for want of a heartbeat. */
  expiredMs: number | undefined;
}

/** A file to read. Several with one name are one client's, such as `app.log.1` and `app.log`, in any order. */
export interface LogFile {
  name: string;
  /** Where its lines are, for those who look them up. */
  file?: string | undefined;
  /** Called again if the log turns out to be in another time zone and was too long to be kept whole. UTF-16 may be decoded as UTF-8. */
  lines: () => Iterable<string>;
}

export interface ReadOptions {
  /** When the ensemble opened each session, by id: shows by how much a log's clock or zone is off. */
  openedMs?: ReadonlyMap<string, number>;
  /** When it ended those that expired: shows the time zone of a log that begins later. */
  expiredMs?: ReadonlyMap<string, number>;
  /** The times that matter. Of a long log, writes from other times are dropped; sessions and losses never are. */
  around?: readonly LogInterval[];
  /**
   * For times without a zone: how far the zone that they are in is ahead of UTC at that local time; UTC unless given. This machine's is
   * `(localMs) => localMs - Date.parse(new Date(localMs).toISOString().slice(0, -1))`.
   */
  aheadMs?: (localMs: number) => number;
  /** A time near that of the log, such as now: for lines that don't name the year, or write 05/12/26. */
  nearMs?: number;
}

/** Why a session or a connection was lost, by the log alone. */
export interface LossDiagnosis {
  /** A few sentences: what happened, and how the log shows it. */
  text: string;
  /**
   *   client     its own process stood still
   *   ensemble   the process ran; the servers or the network were silent, down, or hung up
   *   unknown    these lines can't tell
   */
  whose: 'client' | 'ensemble' | 'unknown';
  /** Whether a session was lost, and not only a connection. */
  expired: boolean;
  atMs: number | undefined;
  silentMs: number | undefined;
  timeoutMs: number | undefined;
}
