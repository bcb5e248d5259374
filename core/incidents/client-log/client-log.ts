import type { TimeRange } from '../ephemeral.ts';
import type { FindingDetails, FindingKind } from './explain-finding.ts';

/**
 * What the log of one process shows about its ZooKeeper sessions and its work.
 *
 * `readClientLogs` builds it, and `diagnoseLogs` says why a session or connection was lost. Session ids and znodes that
 * the log merely mentions are not included.
 *
 * Times are milliseconds since 1970, corrected by `clock`. If the lines have no timestamps, times are NaN and only the
 * order counts.
 */
export interface ClientLog {
  /** As given, or the pod's name if one file has several processes' lines, as from `kubectl logs -l`. */
  name: string;
  /** What to call it in a note: its files' names, if it has any. */
  title: string;
  /** From the first line to the last of each file, in order. */
  covers: TimeRange[];
  /** The longest intervals without a line, in order. */
  silences: TimeRange[];
  clock: ClockCorrection;
  /** The client's own sessions, in the order in which it opened them. */
  sessions: OwnSession[];
  /**
   * Whether it had several sessions at once: several clients in one process, or several processes whose lines can't be
   * told apart. A write may then belong to any of them.
   */
  isShared: boolean;
  /** Whether the library logs its successful connections here. In a log of warnings alone, it doesn't. */
  showsConnections: boolean;
  /** Paths of ephemeral znodes that this client created, from its library's DEBUG log. */
  created: string[];
  /** In order. */
  losses: LostConnection[];
  /** The lines that report them, and the expiries. */
  problems: LogMessage[];
  /** Pauses of the process that its own log reports, such as a long garbage collection or a late timer. */
  pauses: LogMessage[];
  /** Session events, lock events and writes, in order. */
  entries: LogEntry[];
  /** Whether any entry is clearly a write. If none is, the program probably uses words that we don't recognise. */
  mentionsWrites: boolean;
  /** For a server's log, the sessions of its clients. Empty for a client's log. */
  served: ServedSession[];
  /** Problems that lines name outright. Those of one kind are in order. */
  findings: LogFinding[];
  unknownErrors: UnknownErrors;
  /** The session timeouts that its clients asked for. A server may have granted others. */
  askedTimeoutsMs: number[];
  /** Whether any line is certainly from ZooKeeper, one of its client libraries, or a program's report about them. */
  isRecognised: boolean;
  /** The first warnings and errors, or else the first lines: enough to look for lessons that match. */
  excerpt: string;
}

/** A recognised line, or several that say the same. */
export interface LogLines {
  count: number;
  atMs: number;
  lastMs: number;
  /** The first and last timestamps as the log writes them, so that a reader can search for them. */
  time: string | undefined;
  lastTime: string | undefined;
  /** Where the first is: the file, with the pod if it has several. */
  file: string;
  /** One of them without its timestamp, for quoting. */
  text: string;
}

/** Lines that name a problem outright. */
export interface LogFinding extends LogLines, FindingDetails {
  kind: FindingKind;
}

/** The ERROR and FATAL records, and the stack traces, about ZooKeeper that no pattern recognises. */
export interface UnknownErrors {
  /** Includes those that weren't kept. */
  count: number;
  /** Their times are as logged, without the clock's correction. */
  kept: UnknownError[];
}

export interface UnknownError extends LogLines {
  isFatal: boolean;
}

/** The correction that has been applied to a log's times. */
export interface ClockCorrection {
  /**
   *   record   the ensemble's record of one of its sessions shows the offset
   *   zone     its lines name their time zone; the clock itself may still be off
   *   local    no zone is named, so this machine's is assumed
   *   none     no date, or no time at all: the order is usable, but the times can't be compared with other clocks
   */
  knownBy: 'record' | 'zone' | 'local' | 'none';
  /** How far the log was ahead. */
  offMs: number;
  /** An offset too large for a time zone or a slow clock. The times are then uncorrected and not comparable. */
  strayMs?: number;
}

export interface OwnSession {
  /** As in `0x10000075abc0000`; undefined if the library doesn't log it, as kazoo doesn't at its usual level. */
  id?: string;
  /** When the log first mentions it: when it was opened, unless the log starts later. */
  fromMs: number;
  /** Whether the log shows that it was opened then. */
  opened: boolean;
  /** As negotiated with the server. */
  timeoutMs?: number;
  /** When the client learned that it had expired, or closed it. */
  toMs?: number;
  end: 'expired' | 'closed' | undefined;
}

/** `reasonLabels` says what each means. */
export type FailureReason = 'silent' | 'ownTimeout' | 'hungUp' | 'refused' | 'unreachable' | 'unresolved' | 'unknown';

/** What a message's wording shows. */
export interface MessageTraits {
  /**
   *   timedOut   the Java client heard nothing for too long, which may or may not end the session
   *   gaveUp     the session is over by the client's own clock
   *   closing    the program has begun to close its session
   *   active     a line that only a connected client logs
   *   reached    it shows only that the log is a client's
   *   server…    from a server's log
   */
  kind:
    | 'clientCreated'
    | 'connecting'
    | 'connected'
    | 'failed'
    | 'expired'
    | 'timedOut'
    | 'gaveUp'
    | 'closing'
    | 'closed'
    | 'paused'
    | 'znodeCreated'
    | 'active'
    | 'reached'
    | 'serverAccepted'
    | 'serverClosed'
    | 'serverExpired'
    | 'serverEnded';
  /** What got no answer, if the client wasn't simply waiting for any sign of the server. */
  awaited?: 'heartbeat' | 'request';
  /** For a connection, whether it is the first of a client object or a later one. Only Curator says. */
  madeBy?: 'newClient' | 'sameClient';
  /** A timeout that the program can configure, in a line that needn't say how long it was. */
  isClientTimer?: true;
  /** The library also logs this when the program closes its session. */
  isAlsoOnClose?: true;
  /** How late the process noticed a timeout; 0 if only a running process can log this. */
  lateMs?: number;
  /** The client was not connected at that time. */
  isAttempt?: true;
  /** Logged by an application or wrapper, perhaps late. Used only if the library logged no such event. */
  isSecondhand?: true;
}

/** A line about a connection or a session. */
export interface LogMessage extends LogLines, MessageTraits {
  why: FailureReason;
  /** Whether the line alone shows that it is about ZooKeeper. */
  isCertain: boolean;
  /** A line without a timestamp has the previous line's time. */
  hasOwnTime: boolean;
  /** Nothing in the log shows that the client waited long enough for an answer. */
  mayBeOwnTimeout?: true;
  /** The kind of host that Java marked as `<unresolved>`, which it does since version 14. */
  unresolvedHost: 'name' | 'needsNoDns' | undefined;
  /** How long the server had been silent, by the client's own count. */
  silentMs: number | undefined;
  /** How long Curator had been SUSPENDED. That begins only when the client notices a silence. */
  suspendedMs: number | undefined;
  /** The timeout that ran out, if the line gives one other than the session's. */
  limitMs: number | undefined;
  pausedMs: number;
  session: string | undefined;
  timeoutMs: number | undefined;
  address: string | undefined;
  path: string | undefined;
}

/** The first line about a lost connection, and what followed. If the log shows only the expiry, `why` is `unknown`. */
export interface LostConnection extends Omit<LogMessage, 'session'> {
  /** Whether the client had a connection, or was trying to get one. */
  phase: 'connected' | 'connecting';
  session: OwnSession | undefined;
  /** The session's id, if the log had named it by then. */
  sessionId: string | undefined;
  /** Whether the failure's own line has that id. */
  namesSession: boolean;
  /** Whether it hasn't, and the log may have several clients. */
  mayBeOfOther: boolean;
  /** Whether the log shows the connection being established. */
  wasConnected: boolean;
  /** The reasons that later lines give for failing to connect, up to `lastMs`. */
  retries: Set<FailureReason>;
  /** Whether one of those lines is certainly about an attempt, and not about a new connection that broke. */
  hasFailedAttempt?: boolean;
  /** Whether the first of those lines came as soon as a client tries again. */
  failedAgainSoon?: boolean;
  /** The failures stopped for a while, without a line about a reconnection. */
  wentQuiet?: true;
  /** When it was connected again, and with which session. A connection without an id is taken for the same one. */
  backMs?: number;
  backWith?: OwnSession;
  backBy?: MessageTraits['madeBy'];
  /** The proof that the session survived: a later line that only a connected client logs, with the same id. */
  resumed?: { id: string; atMs: number };
  /** When the client closed the session, if no line shows it reconnecting before that. */
  closedMs?: number;
  /** How it learned that the session had expired meanwhile. */
  expiry?: Expiry;
}

export interface Expiry extends Pick<LogMessage, 'atMs' | 'silentMs' | 'suspendedMs' | 'text'> {
  /** Whether a server reported it, or the client gave up by its own clock without reaching one. */
  by: 'server' | 'client';
  /** Curator's repeated attempts to expire the session, if the log ends before one succeeds. */
  injections?: LogLines;
}

export interface LogEntry {
  atMs: number;
  /**
   *   connected      it has a session                      wrote      a write
   *   disconnected   it knows that it may lose it          mayWrite   "saved", "sent", "inserted": perhaps a write
   *   expired        it knows that the session is over     refused    a write that was refused or failed
   *   acquired       it got a lock, or leads               skipped    a write that it didn't attempt
   *   released       it gave that up
   */
  kind: 'connected' | 'disconnected' | 'expired' | WorkEvent;
  /** The line without its timestamp, for quoting. */
  text: string;
  /** For a session event, the session. */
  session?: OwnSession | undefined;
  /** The name of the file, if known. */
  file?: string | undefined;
}

export type WorkEvent = 'acquired' | 'released' | 'wrote' | 'mayWrite' | 'refused' | 'skipped';

/** A client's session in a server's log. */
export interface ServedSession {
  session: string;
  /** As in `10.0.0.5:39560`. */
  address: string | undefined;
  timeoutMs: number | undefined;
  /** When the server last lost or closed the connection. */
  hungUpMs?: number;
  /** The line in which the server expired it. */
  expiry?: LogMessage;
  /** The line in which the server ended it, which follows both an expiry and a client's request to close it. */
  ending?: LogMessage;
}

/** Files with the same `name` belong to one client, such as `app.log.1` and `app.log`. Their order doesn't matter. */
export interface LogFile {
  name: string;
  /** The file name to show next to quoted lines. */
  file?: string | undefined;
  /** Called again if the log turns out to be in another time zone and was too long to be kept whole. */
  lines: () => Iterable<string>;
}

export interface ReadOptions {
  /** When the ensemble opened each session, by id. This reveals the offset of a log's clock or time zone. */
  openedMs?: ReadonlyMap<string, number>;
  /** When each expired session ended. This reveals the time zone of a log that starts after its session did. */
  expiredMs?: ReadonlyMap<string, number>;
  /** Corrects a log whose own session ids didn't show its clock's offset. */
  correctionOf?: (log: ClientLog) => ClockCorrection | undefined;
  /** The intervals of interest. In a long log, writes outside them are dropped; sessions and losses never are. */
  around?: readonly TimeRange[];
  /** For times without a zone: the offset from UTC at that local time. The default is UTC. */
  aheadMs?: (localMs: number) => number;
  /** A time close to the log's, such as now, for lines that have no year or an ambiguous date such as 05/12/26. */
  nearMs?: number;
}

/** Why a session or a connection was lost, by the log alone. */
export interface LossDiagnosis {
  /** A few sentences: what happened, and how the log shows it. */
  text: string;
  /**
   *   client     the client's own process was paused, or most likely was, or its own timeout was too short
   *   ensemble   the process was running; the servers or the network were silent, down, or closed the connection
   *   unknown    the log doesn't show which
   */
  whose: 'client' | 'ensemble' | 'unknown';
  /** Whether a session was lost, and not only a connection. */
  expired: boolean;
  /** Set if a later line proves that the session outlived this failure. Without it or `expired`, the log can't tell. */
  survived?: true;
  atMs?: number;
  silentMs?: number;
  timeoutMs?: number;
}

export interface LossCause extends Pick<LossDiagnosis, 'text' | 'whose'> {
  /** The client is at fault, but it wasn't paused. */
  isOwnTimeout?: true;
}
