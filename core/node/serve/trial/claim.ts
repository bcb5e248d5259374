/** What the two kinds of check have in common: their text, and what judging one yields. */
import type { Finding } from '../../../analysis/check/verdict.ts';
import type { Proposal } from '../../../simulator/sim/changes/proposal.ts';
import type { CheckPaths, CoverageGap } from './check-coverage.ts';
import type { CuratorReader } from './curator-readers.ts';
import type { Exposure } from './exposure.ts';
import type { CalledEvent, Journal } from './journal.ts';
import { checkPattern, starsIn } from './path-pattern.ts';
import type { ServiceCall, ServiceState } from './test-context.ts';
import type { TransactionObserver } from './transaction-observer.ts';

/** A write without the lock, or without having it to oneself. */
export interface Violation {
  atMs: number;
  /** Of a write. */
  zxid?: number;
  /** Of a request to the service, whose `session` may be only a guess. */
  event?: CalledEvent;
  path: string;
  lock: string;
  session: string;
  /** The session that held the lock. With `isOver`, the later holder whose write was overwritten. */
  holder: string;
  isOver: boolean;
  /** Set if nobody held the lock, but the writer had lost it. `holder` is then the session that lost it. */
  isAfterLoss?: true;
  /** The client that probably made it, on a new session without a name. */
  likelyName?: string | undefined;
  /** Set if the writer did hold the lock, but one of these readers held it too after a downgrade. */
  readers?: readonly CuratorReader[];
}

/** A request, with the sessions of whoever sent it. There are none if that isn't known. */
export type SentCall = Omit<ServiceCall, 'pid'> & { sessions: readonly string[] };

export interface ClaimContext {
  observer: TransactionObserver;
  journal: Journal;
  /** All the checks of the run. */
  checks: readonly CheckPaths[];
  /** Whether tests take turns with the ensemble. A single backend has no rival, so any write after losing the lock counts. */
  isShared: boolean;
}

/** A reason why a check's result proves less than it seems to. */
export interface Caveat {
  text: string;
  /** Set if it is normal in a correct test, such as one without faults. The verdict then has it, but no warning is printed. */
  isQuiet?: boolean;
}

export type CheckFinding = Finding & { unused?: string; caveats: Caveat[] };

/** Judges one check: of writes to znodes, or of requests to the test's service. */
export interface LockClaim extends CheckPaths {
  statement: string;
  readonly violations: Violation[];
  exposure: Exposure;
  /** @returns the lock that a write to this znode needs, if any. */
  lockNeededFor: (written: string) => string | undefined;
  /** Call it with each transaction, after the observer has seen it. */
  onTransaction: (proposal: Proposal) => void;
  onCall: (call: SentCall) => void;
  onService?: (state: ServiceState) => void;
  gap: () => CoverageGap | undefined;
  finding: () => CheckFinding;
}

/** @returns `/report under /lock`, or `POST /charges under /lock`. */
export function formatCheck({ method, path, lock }: CheckPaths): string {
  return `${method === undefined ? '' : `${method} `}${path} under ${lock}`;
}

/**
 * @param claim such as `/report under /lock`.
 * @param seesService whether it may be about requests, as `POST /charges under /lock` is.
 * @throws {RangeError} if it has another form.
 */
export function readClaim(claim: string, seesService = false): CheckPaths {
  const [, method, path, lock] = /^(?:(GET|POST|PUT|PATCH|DELETE) )?(\/\S*) under (\/\S+)$/i.exec(claim.trim()) ?? [];
  if (path === undefined || lock === undefined)
    throw new RangeError(
      `"${claim}" is not a claim; try "/report under /lock"${seesService ? ' or "POST /charges under /lock"' : ''}`,
    );
  [path, lock].forEach(checkPattern);
  if (method !== undefined && !seesService)
    throw new RangeError(
      `"${claim}" is about requests to zooService, so it works only in zooOptions of zootrope/playwright`,
    );
  // A request may name its item in its body, so any lock of the pattern will do.
  if (method !== undefined) return { method: method.toUpperCase(), path, lock };
  if (starsIn(lock) > starsIn(path))
    throw new RangeError(
      `"${claim}" doesn't say which lock a write needs; each * of the lock repeats one of the path, as in "/orders/* under /locks/*"`,
    );
  return { path, lock };
}
