/** What a trial reports. These types are published, so this file imports nothing. */

/** The result of one fault. */
export interface FaultStatus {
  /** The fault's sentence. */
  fault: string;
  /** When the fault happened, in milliseconds since 1970. It is absent until then. */
  atMs?: number;
  /** Why the fault could not happen. */
  failed?: string;
  /** The last session that the fault ended. */
  expired?: string;
  /** Present if the fault happened but had no effect, which makes the run not tested. */
  note?: string;
}

/** The result of one check. */
export interface ClaimStatus {
  /** The check as a sentence, such as “nobody writes /report without holding /lock”. */
  statement: string;
  /** The verdict on this check alone. */
  verdict: 'holds' | 'broken' | 'unknown';
  /** The reason, unless the check holds. */
  why?: string;
  /** The check's lock or path if nobody used it, which suggests a typo. */
  unused?: string;
  /** If the check holds, who lost the lock, and how much work the check saw. */
  evidence?: string;
  /** If the check holds, what limits that result, such as that nobody lost the lock. */
  note?: string;
}

export interface TrialDetails {
  /** The result of each check. */
  claims: readonly ClaimStatus[];
  /** The result of each fault. */
  faults: readonly FaultStatus[];
  /**
   * The sessions, in the order in which they were opened. A fault can refer to one by its `client` (such as `client-1`),
   * `name` or `session`. Its `note` says if it expired on a cut-off server, or sooner than its client had asked for.
   */
  clients: readonly { client: string; name?: string; session: string; note?: string }[];
  /** Present if there is no check, to say that no write was judged. */
  note?: string;
}

/**
 * The verdict on an ensemble's run.
 *
 * @see docs/test/failures.md
 */
export interface TestVerdict extends TrialDetails {
  /** Whether every fault has hit, and every check was tested and is unbroken. */
  holds: boolean;
  /** `unknown` means not tested. A run with neither a check nor a fault is not tested. */
  status: 'holds' | 'broken' | 'unknown';
  /** What is broken, or what was missing and how to get it. It is empty if the run holds. */
  why: string;
}

/** What `fault()` resolves to, on an ensemble or a service. */
export interface TestFault {
  /**
   * Ends the fault now, even if it has a duration. If the fault hasn't begun, this cancels it, and the verdict reports that
   * it never happened. You can call it more than once, and after `close()`.
   */
  heal(): Promise<void>;
}
