/** Where clients contend, and how many may hold at a time. Readers exclude only writers. */
export const permits = {
  '/nemesis/lock': 1,
  '/nemesis/election': 1,
  '/nemesis/semaphore': 2,
  '/nemesis/read-write-lock': 1,
  '/nemesis/idle': 1,
} as const;

export type Line = keyof typeof permits;

/** The parent of what clients register, each under its own name. */
export const services = '/nemesis/services';

/** One thing that happened in a run, in milliseconds since 1970: all its processes are on one machine. */
export type Entry = { atMs: number } & (Told | Logged | Done);

/** What a client believes. `token`: its fencing token, the czxid of its znode. */
export type Told = { who: string } & (
  | { is: 'connected'; session: string }
  | { is: 'asks' | 'released'; line: Line }
  | { is: 'holds'; line: Line; token: number }
  /** A client that sends probes finds its lock `held`, or its signal not aborted, at this time or just after. */
  | { is: 'certain'; line: Line; token: number }
  /**
   * It still holds as far as it has heard, after a write to ZooKeeper that it asked for at this time. Whatever had been committed by
   * then, the server has told it before it answered.
   */
  | { is: 'stillHolds'; line: Line; token: number }
  /** `taken` is the answer of the resource that the lock protects. */
  | { is: 'writes'; line: Line; token: number; taken: boolean }
  /** It reports, and may ask again. */
  | { is: 'failed'; line: Line | typeof services; why: string }
  /** It has closed its session, and something still keeps its process alive. */
  | { is: 'lingers'; why: string }
);

/** What the servers have committed: an ephemeral comes and goes. */
export type Logged =
  | { is: 'created'; path: string; token: number; session: string }
  | { is: 'deleted'; path: string; token: number; how: 'byClient' | 'sessionClosed' | 'sessionExpired' };

/** What was done to them. */
export type Done =
  | { is: 'fault'; what: string }
  /** ZooKeeper has confirmed to the operator that this znode is deleted. */
  | { is: 'removed'; path: string; token: number }
  /** There are no more faults from here on, and then clients are asked to finish. */
  | { is: 'calm' | 'finishing' }
  /** A process is gone; `why` if it should not be, or not like this. */
  | { is: 'ended'; who: string; why?: string };
