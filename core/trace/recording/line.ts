/**
 * What a recorded process writes: one line of JSON for each fact, in the order in which the facts happened.
 *
 * A recording is a series of files, `ID.0.steps`, `ID.1.steps` and so on. A file is complete once the next one exists, and
 * only the newest few are kept. Each begins with a `process` line, and declares a machine before it mentions it, so a reader
 * can start at any file. The empty file `ID.behind` exists while the disk refuses the lines.
 */

import type { Json, Typed } from '../record.ts';

/** A running process writes a line at least this often. */
export const beatMs = 250;

/** Stands for the path or name of a znode that belongs to no lock, election or registration. */
export const unlisted = '…';

interface Timed {
  /** Milliseconds on the host's monotonic clock, which all its processes share. */
  at: number;
}

export interface ProcessLine extends Timed {
  kind: 'process';
  pid: number;
  /** 0 for the main thread. Each worker thread has a recording of its own. */
  thread: number;
  /** On Linux, the system's id of a worker thread, which can end without a last line. `/proc` and `kill` take it like a pid. */
  task?: number | undefined;
  /** Whether each line is in the file before the program goes on. Otherwise a frozen or killed process may lack its last lines. */
  isPrompt: boolean;
}

/** `beat` says only that the event loop is running. A process that is ended by a signal writes no `exit`. */
export interface LifeLine extends Timed {
  kind: 'beat' | 'exit';
}

/** Lines were dropped between `fromMs` and `at`, so nothing is known about that period. */
export interface GapLine extends Timed {
  kind: 'gap';
  fromMs: number;
  dropped: number;
}

/** Declares a machine. After a gap and in each new file, it is repeated at once for every machine that isn't at rest. */
export interface MachineLine extends Timed {
  kind: 'machine';
  /** Unique in the recording. */
  id: number;
  /** The id of the statechart, such as `session`, `lock`, `election`, `retry` or `breaker`. */
  machine: string;
  /** The listed settings. `Number.MAX_VALUE` stands for Infinity. */
  input: Record<string, Json>;
  /** Its state, if it has taken steps before this line. */
  state?: string | undefined;
  /** A session's `name`. */
  name?: string | undefined;
  /** A session's id and the timeout that it was granted, if it has connected before this line. */
  granted?: { sessionId: string; timeoutMs: number } | undefined;
  /** A session machine that was closed while work still ran under its lock. This one keeps the same session open. */
  continues?: number | undefined;
  /** The session machine of a lock, an election or a registrar. A lock's `input.path` is relative to that session's `input.chroot`. */
  session?: number | undefined;
  /** The lock of an election. */
  lock?: number | undefined;
  /** A lock's znode, if it has held the lock before this line. */
  znode?: string | undefined;
  /** The stack of policies around one function. Each stack numbers its calls from `call#1`. */
  stack?: number | undefined;
  /** A policy's name in its stack, such as `retry` or `retry-2`. A retry has one machine for each concurrent call. */
  policy?: string | undefined;
  /** The policy that this one wraps. It is absent if the policy calls the function itself. */
  wraps?: string | undefined;
  /** A policy's address in its stack, such as `retry/1`, as it appears in the `from` and `to` of calls. */
  address?: string | undefined;
}

/** A machine's step, with the listed fields of its event and effects. */
export interface StepLine extends Timed {
  kind: 'step';
  id: number;
  event: Typed;
  from: string | null;
  to: string;
  effects: Typed[];
  /** The timers that it set, with their delays from `at`. */
  set?: Record<string, number> | undefined;
  cancelled?: string[] | undefined;
  /** After its work, `withLock` checks its znode by feigning a lost connection. This marks every step of that check. */
  isCheck?: true | undefined;
  /** The nearest try around the code that asks for a lock. Only a lock's `acquire` has it. */
  within?: Scope['within'];
}

/**
 * An XState actor was stopped, and takes no more steps. A session that was connected has asked the server to close it, unless
 * another machine `continues` it. A lock is stopped only when it has given up its znode.
 */
export interface StopLine extends Timed {
  kind: 'stop';
  id: number;
}

/** Where in the program something was started. */
export interface Scope {
  /** The machine of the nearest `withLock` or `lead` around it. A lock from `lock()` encloses no code, so it is never named here. */
  lock?: number | undefined;
  /** The nearest try around it. */
  within?: { stack: number; call: string } | undefined;
}

/** The program has called a stack of policies. */
export interface CallLine extends Timed, Scope {
  kind: 'call';
  stack: number;
  /** Such as `call#3`. */
  call: string;
}

/** A stack is about to run its function. */
export interface TryLine extends Timed {
  kind: 'try';
  stack: number;
  /** Such as `call#3.2`, which is a retry's second try at `call#3`. */
  call: string;
}

/**
 * Why a try was abandoned: a time limit ran out, its lock was lost or in doubt, the caller cancelled it for another reason, or a
 * policy had no more use for it, as when another copy of a hedged call has answered.
 */
export type WhyAbandoned = 'timeout' | 'lockLost' | 'caller' | 'policy';

/** A stack has stopped waiting for a try that was still running. */
export interface AbandonedLine extends Timed {
  kind: 'abandoned';
  stack: number;
  call: string;
  why: WhyAbandoned;
}

/** The process is sending an HTTP request with `fetch` or `node:http`. */
export interface RequestLine extends Timed, Scope {
  kind: 'request';
  /** The local port of the connection, which the server sees as the remote port. */
  port: number;
}

export type Line =
  | ProcessLine
  | LifeLine
  | GapLine
  | MachineLine
  | StepLine
  | StopLine
  | CallLine
  | TryLine
  | AbandonedLine
  | RequestLine;
