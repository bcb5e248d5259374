/**
 * Decides whether the end of a run fails its test. A broken run always does. So does an untested one, unless it was about
 * something else than a rule that many tests share.
 */
import { holdsUnless, wordsOf, type Gap, type Verdict } from '../../text/verdict.ts';
import type { ServiceReview } from '../calls/service-host.ts';
import type { TrialReview } from '../serve/trial/trial-verdict.ts';

interface ZooSetting {
  /** Whether the ensemble outlives the test, so that its app may connect only when it has work. */
  hasSharedEnsemble: boolean;
  /** Whether the checks come from Playwright's configuration. */
  isConfigured: boolean;
}

/** @param own gaps that only the fixture knows of. @returns why the ensemble fails the test, if it does. */
export function zooFailure(
  { verdict, gaps }: TrialReview,
  { hasSharedEnsemble, isConfigured }: ZooSetting,
  own: readonly Gap[],
): string | undefined {
  if (verdict.status === 'broken') return verdict.why;
  const isExcused = ({ code }: Gap): boolean =>
    code === 'not-exercised' ||
    (code === 'no-client' && hasSharedEnsemble) ||
    (code === 'lock-unused' && (hasSharedEnsemble || isConfigured));
  return wordsOfGaps([...own, ...gaps.filter((gap) => !isExcused(gap))]);
}

interface ServiceSetting {
  /** The text of the service. Faults that the test injects come after its last line. */
  text: string;
  /** Whether that text comes from Playwright's configuration. */
  isConfigured: boolean;
  /** False if the service runs only because a check needs it. */
  isAskedFor: boolean;
  hasSharedEnsemble: boolean;
  /** Whether the test has made a fault of ZooKeeper, after which the app may rightly do nothing. */
  hasZooFault: boolean;
}

/** @param own gaps that only the fixture knows of. @returns why the service fails the test, if it does. */
export function serviceFailure(
  { result, gaps, needsRequest }: ServiceReview,
  { text, isConfigured, isAskedFor, hasSharedEnsemble, hasZooFault }: ServiceSetting,
  own: readonly Gap[],
): string | undefined {
  if (result.status === 'broken') return result.why;
  const isUnused = result.requests().length === 0;
  const lastLine = text.trimEnd().split('\n').length;

  function isExcused({ code, line = Infinity }: Gap): boolean {
    if (code === 'not-at-risk') return isConfigured || hasZooFault;
    if (code === 'fault-hits-nothing') return isConfigured && isUnused && line <= lastLine;
    if (code !== 'no-request') return false;
    return needsRequest ? isConfigured && !isAskedFor : isConfigured || hasSharedEnsemble || hasZooFault;
  }

  const missing = [...own, ...gaps];
  if (missing.every(isExcused)) return undefined;
  // Even if the text needs no request, the lack of one explains why a fault hit nothing.
  return wordsOfGaps(missing.filter((gap) => gap.code === 'no-request' || !isExcused(gap)));
}

/** What `test.fail` needs to know of a run. */
export interface RunSummary {
  isBroken: boolean;
  /** What the run left untested, if that could explain why an assertion failed. */
  untested: string | undefined;
}

/**
 * An assertion that fails early leaves things untested, and is still the test's own failure. That doesn't hold if a fault has
 * missed, or if the assertion could be about a verdict of “not tested”.
 *
 * @param seenStatus of the last verdict that the test has read.
 * @param failure why the run fails the test, if it does.
 */
export function runSummary(
  status: Verdict['status'],
  seenStatus: Verdict['status'] | undefined,
  gaps: readonly Gap[],
  failure: string | undefined,
): RunSummary {
  const isSuspect = seenStatus === 'unknown' || gaps.some(({ code }) => code.startsWith('fault-'));
  return { isBroken: status === 'broken', untested: isSuspect ? failure : undefined };
}

function wordsOfGaps(gaps: readonly Gap[]): string | undefined {
  return gaps.length === 0 ? undefined : wordsOf(holdsUnless(gaps, ''));
}
