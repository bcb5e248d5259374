/**
 * Why an ephemeral is gone.
 *
 *   released   its owner deleted it             expired   the session timed out
 *   closed     its owner closed the session     unseen    it went where the log has a gap
 *   removed    another client deleted it
 */
export type End = 'released' | 'closed' | 'removed' | 'expired' | 'unseen';

/**
 * What an ephemeral is for.
 *
 *   exclusive   waits for all before it: a lock, a writer, a candidate
 *   shared      waits only for exclusive ones: a reader
 *   lease       a permit of a semaphore
 *   entry       waits for nobody: a registration
 *   turn        queues for a lease
 */
export type EphemeralKind = 'exclusive' | 'shared' | 'lease' | 'entry' | 'turn';

/**
 * The life of an ephemeral znode. Times are in milliseconds since 1970, by the leader's clock, and never go back: see `steadyClock`.
 */
export interface Ephemeral {
  path: string;
  kind: EphemeralKind;
  /** Its sequence number; -1 if its name has none. */
  number: number;
  /** Of how many leases it waits for one; absent unless its name says so. */
  leases: number | undefined;
  session: string;
  /** Its czxid, which serves as a lock's fencing token; 0 if it was created before the log. */
  token: number;
  /** Of the last transaction before the gap in which it was created. */
  fromZxid?: number | undefined;
  /** -Infinity if it was created before the log. */
  fromMs: number;
  /** Since when it has waited for nobody, and so held what the line is for; absent if it never did. */
  heldFromMs: number | undefined;
  /** Absent while it exists, as is `end`. */
  toMs: number | undefined;
  end: End | undefined;
  /** The transaction that ended it; the last one before a gap, if it went in there. */
  endZxid?: number | undefined;
  /** Which session deleted it, if that was not its own. */
  removedBy?: string | undefined;
  /** The session timeout that the ensemble granted; absent if that was before the log. */
  timeoutMs: number | undefined;
  /** When its session was opened; absent if that was before the log. */
  openedMs?: number | undefined;
  /** Its predecessor may be missing from the log, so it may have been waiting when it seems to have held. */
  isDoubtful?: boolean;
  /** Kept only when asked for. */
  data: Uint8Array | undefined;
}

/** The ephemerals below one znode, or those that contend with each other. */
export interface EphemeralQueue {
  path: string;
  /** The latest, in the order in which they went; those that still exist come last. */
  ephemerals: Ephemeral[];
  /** How many there have been in all. */
  count: number;
  /** False if there may be others, created before the log or where it has a gap. */
  isWhole: boolean;
  /** After which transactions others are missing that no snapshot makes up for; 0 is the time before the log. */
  missedAt?: readonly number[];
  /** Those that had gone by this zxid are not all there; who held until then is said by `heldFromMs`. */
  cutAt?: number;
  /** When ZooKeeper itself deleted the znode above them, a container or one with a time to live, and nobody made it again. */
  sweptMs?: number | undefined;
  /** The log itself records the holder, and `heldFromMs` comes from there. */
  recordsHolders?: boolean;
}
