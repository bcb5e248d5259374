/** What the two kinds of check have in common: their text, and what judging one yields. */
import type { Ephemeral } from '../../../incidents/ephemeral.ts';
import type { Proposal } from '../../../simulator/sim/changes/proposal.ts';
import type { Gap } from '../../../text/verdict.ts';
import type { Request } from '../../../zk/messages.ts';
import type { CheckPaths, Mismatch } from './check-coverage.ts';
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
  /** The other session in the story: the lock's holder, the later holder that was overwritten, or the session that lost it. */
  holder?: string | undefined;
  /** The znodes of all who held the lock, for a write. */
  holders?: readonly Ephemeral[];
  kind: 'beside-holder' | 'over-later-holder' | 'after-loss' | 'lock-free' | 'under-read-lock';
  /** The client that probably made it, on a new session without a name. */
  likelyName?: string | undefined;
  /** Set if the writer did hold the lock, but one of these readers held it too after a downgrade. */
  readers?: readonly CuratorReader[];
}

/** A request, and what is known of its sender. */
export interface SentCall extends Pick<ServiceCall, 'method' | 'path' | 'client'> {
  /** The sessions of whoever sent it. There are none if that isn't known. */
  sessions: readonly string[];
  /** Set if those sessions were found by their process, which is either the test's own or that of an app. */
  process?: 'test' | 'app' | undefined;
}

export interface ClaimContext {
  observer: TransactionObserver;
  journal: Journal;
  /** All the checks of the run. */
  checks: readonly CheckPaths[];
}

/** What a check has observed. Whether the run put it at risk is decided in `claim-verdict.ts`. */
export interface CheckFinding {
  whyBroken?: string;
  /** What may have hidden a violation from the check. */
  gaps: Gap[];
  /** What the check can't know, even in a good test of a correct program. */
  caveats: string[];
  /** The check's lock if nobody held it, or its path if nobody used it. */
  unused?: string | undefined;
}

/** Judges one check: of writes to znodes, or of requests to the test's service. */
export interface LockClaim extends CheckPaths {
  statement: string;
  readonly violations: Violation[];
  exposure: Exposure;
  /** @returns the lock that a write to this znode needs, if any. */
  lockNeededFor: (written: string) => string | undefined;
  /** Call it with each transaction, after the observer has seen it. */
  onTransaction: (proposal: Proposal) => void;
  /** Call it with each request to ZooKeeper, before the ensemble has it. */
  onRequest?: (session: string, request: Request) => void;
  onCall: (call: SentCall) => void;
  onService?: (state: ServiceState) => void;
  /** @returns a sign that the check names the wrong path or lock. It matters only if the check saw no work. */
  mismatch: () => Mismatch | undefined;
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
