/** Milliseconds since 1970. */
export interface TimeRange {
  fromMs: number;
  toMs: number;
}

/**
 * Why an ephemeral was deleted.
 *
 *   released   its owner deleted it             expired   the session timed out
 *   closed     its owner closed the session     unseen    it was deleted in a gap of the log
 *   removed    another client deleted it; without `removedBy`, its session may have expired instead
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

/** An ephemeral znode's lifetime. Times are milliseconds since 1970, from `steadyClock` over the leader's clock. */
export interface Ephemeral {
  path: string;
  kind: EphemeralKind;
  /** Its sequence number; -1 if its name has none. */
  number: number;
  /** The size of its semaphore, if its name includes that. */
  leases: number | undefined;
  session: string;
  /** Its czxid, which serves as a lock's fencing token; 0 if it was created before the log. */
  token: number;
  /** If it was created in a gap, the last zxid before that gap. */
  fromZxid?: number | undefined;
  /** -Infinity if it was created before the log. */
  fromMs: number;
  /** When it had no predecessor left to wait for, and so held the lock; absent if it never did. */
  heldFromMs: number | undefined;
  /** Absent while it exists, as is `end`. */
  toMs: number | undefined;
  end: End | undefined;
  /** Set if `toMs` is only when its owner, or another client, found out. The znode may have been gone long before that. */
  endKnownBy?: 'owner' | 'others' | undefined;
  /** Set if only its owner's belief shows how long it was held. */
  provenUntilMs?: number | undefined;
  /** Whether its owner's trace shows that it learned of its turn; absent without a trace. */
  hasBelieved?: boolean | undefined;
  /** When its owner's trace has the request that created it. */
  askedMs?: number | undefined;
  /** The transaction that deleted it; if that is in a gap, the last one before the gap. */
  endZxid?: number | undefined;
  /** Which session deleted it, if that was not its own. */
  removedBy?: string | undefined;
  /** The session timeout that the ensemble granted; absent if that was before the log. */
  timeoutMs: number | undefined;
  /** When its session was opened; absent if that was before the log. */
  openedMs?: number | undefined;
  /** Its predecessor may be missing from the log, so it may have been waiting when it seems to have held. */
  isDoubtful?: boolean;
  /** It got to the front after missing transactions, so a client from those may still have been ahead of it. */
  isPresumed?: true;
  /**
   * A Curator reader that queued behind a writer while its own session held the write lock. If the same thread asked,
   * Curator before 5.5 granted it at once, long before `heldFromMs`. False if the client was seen to wait.
   */
  mayBeDowngrade?: boolean;
  /** Another znode stands for the same request for a lease. */
  isDuplicate?: boolean;
  /** Kept only when asked for. */
  data: Uint8Array | undefined;
}

/** Has every field from the start: engines are slow with objects that grow, and a log has millions of these. */
export function newEphemeral(
  path: string,
  { kind, number = -1, leases }: { kind: EphemeralKind; number?: number; leases?: number },
  session: string,
  token: number,
  fromMs: number,
): Ephemeral {
  return {
    path,
    kind,
    number,
    leases,
    session,
    token,
    fromZxid: undefined,
    fromMs,
    heldFromMs: undefined,
    toMs: undefined,
    end: undefined,
    endZxid: undefined,
    removedBy: undefined,
    timeoutMs: undefined,
    openedMs: undefined,
    data: undefined,
  };
}

/** Orders creations, including those before the log or in a gap. */
export function creationZxid({ token, fromZxid = 0 }: Ephemeral): number {
  return token || fromZxid;
}

/** Whether its owner lost it, as opposed to giving it up. */
export function isLoss({ end }: Ephemeral): boolean {
  return end === 'expired' || end === 'removed';
}

/** The ephemerals below one znode, or those that contend with each other. */
export interface EphemeralQueue {
  path: string;
  /** The most recent ones, in order of deletion; those that still exist come last. */
  ephemerals: Ephemeral[];
  /** How many there have been in all. */
  count: number;
  /** False if there may be others, created before the log or where it has a gap. */
  isWhole: boolean;
  /** The zxids after which there is a gap that no snapshot makes up for; 0 stands for the time before the log. */
  missedAt?: readonly number[];
  /** The queue was trimmed up to this zxid. The holder at that point has its `heldFromMs` set. */
  cutAt?: number;
  /** When ZooKeeper itself deleted the parent, a container or TTL znode, if it has not been created again. */
  sweptMs?: number | undefined;
  /** The source records the holders, so `heldFromMs` need not be inferred. */
  recordsHolders?: boolean;
}
