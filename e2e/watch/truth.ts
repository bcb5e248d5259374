/** What really happened in a run, from sources that the recording never sees. Every time is on the host's monotonic clock. */
import type { Replica } from './plan.ts';

export const nowMs = (): number => Number(process.hrtime.bigint()) / 1e6;

/** An instant is known only to lie between two readings of the clock. */
export type Bracket = readonly [earliestMs: number, latestMs: number];

/** A line of own-log.js. */
export interface LogEntry {
  /** With `givesUp`, a `withLock` has ended before its work began. A receipt is `posted` once it has been answered. */
  type:
    | ('beat' | 'turn' | 'believes' | 'stops' | 'givesUp' | 'expired')
    | ('tries' | 'tried' | 'rejected' | 'breaker' | 'posts' | 'posted');
  at: Bracket;
  /** When the line was written, unless it is a `beat` or a `turn`. */
  notedMs?: number;
  receipt?: number;
  /** The path of the lock under which the work runs. Each job has its own retry and breaker. */
  job?: string;
  attempt?: number;
  outcome?: 'succeeded' | 'failed' | 'aborted';
  state?: string;
  session?: string;
}

/** One process. A replica that is restarted has several. */
export interface Life extends Replica {
  pid: number;
  log: LogEntry[];
  /** From SIGSTOP to SIGCONT. */
  freezes: { fromMs: number; toMs: number }[];
  /** From SIGKILL, or from when a frozen process was last seen, until the process was gone. */
  killed?: Bracket;
  /** The time of the last line in its recording. A killed process takes the later lines with it. */
  recordedUntilMs: number;
  /** When its recording has a message to ZooKeeper. The line is written first, so a freeze can keep the message itself from leaving. */
  recordedSendsMs: number[];
  /** Whether its recorder wrote each line at once. */
  isPrompt: boolean;
}

/** An ephemeral znode, according to the server. Each bracket runs from the transaction until the observer heard of it. */
export interface ServerZnode {
  path: string;
  session: string;
  created: Bracket;
  deleted?: Bracket;
  /** The time that the server wrote into the transaction that deleted it. */
  stamped?: Bracket;
}

export interface ServerSession {
  id: string;
  name?: string;
  expiredMs?: number;
  /** A fault has expired it before its timeout. */
  isForced?: true;
}

export interface Truth {
  lives: Life[];
  /** In the order of their creation. */
  znodes: ServerZnode[];
  sessions: ServerSession[];
  /** When the recording was closed. */
  closed: Bracket;
}
