/**
 * Works out how safe it is to repeat a call, for every wrapper and actor. The retry and hedge machines act on the result.
 *
 * | safety           | when                                                 | a call that may have taken effect is repeated |
 * | ---------------- | ---------------------------------------------------- | --------------------------------------------- |
 * | `declared`       | the caller has said that it is safe                  | always                                        |
 * | `safeRequest`    | its method is idempotent, or it has a key            | unless an answer shows that it was a write    |
 * | `unknownRequest` | `http` can't see its method                          | if the client reports a safe request          |
 * | `opaque`         | nothing shows what the work does                     | unless its error comes from a possible write  |
 * | `unsafe`         | it is a write without a key, or the caller forbids it | never                                        |
 */

import type { RepeatableCall } from '../../machines/calls/may-repeat.ts';
import { statusOf } from '../wire/http-response.ts';
import { reportedSafety, type RequestSafety } from './request-method.ts';

export type Safety = 'declared' | 'unknownRequest' | 'opaque' | RequestSafety;

/** What a call's own function and arguments show. A `singleUse` body, such as a stream, can't be sent twice whoever allows it. */
export type Evidence = Exclude<Safety, 'declared'> | 'singleUse';

/** What the options of a wrapper and of those inside it say about the work. */
export interface RepeatSettings {
  /** By `whenUnsure: 'always'` or `hedges: 'everything'`. */
  allowsAny?: boolean;
  /** By `whenUnsure: 'ifIdempotent'` or `hedges: 'idempotent'`. It wins if two wrappers disagree. */
  needsProof?: boolean;
  /** Whether the outermost wrapper with a time limit is a retry, which would repeat a safe call that has timed out. */
  retriesTimeouts?: boolean;
}

export function combined(inner: RepeatSettings = {}, outer: RepeatSettings = {}): RepeatSettings {
  return {
    allowsAny: inner.allowsAny || outer.allowsAny,
    needsProof: inner.needsProof || outer.needsProof,
    retriesTimeouts: outer.retriesTimeouts ?? inner.retriesTimeouts,
  };
}

export function safetyOf(
  evidence: Evidence,
  { idempotent, key }: Pick<RepeatableCall, 'idempotent' | 'key'>,
  { allowsAny, needsProof }: RepeatSettings,
): Safety {
  if (evidence === 'singleUse' || idempotent === false) return 'unsafe';
  if (idempotent || (allowsAny && !needsProof)) return 'declared';
  // A request that we can see shows by itself whether it has the key.
  if (evidence !== 'opaque') return evidence;
  if (key !== undefined) return 'safeRequest';
  return needsProof ? 'unsafe' : 'opaque';
}

export function isSafe(safety: Safety): boolean {
  return safety === 'declared' || safety === 'safeRequest';
}

/** @returns how to allow a retry, if only the lack of that permission has ended a call after an attempt's timeout. */
export function adviceAfterTimeout(safety: Safety, { retriesTimeouts }: RepeatSettings): string {
  if (!retriesTimeouts || (safety !== 'opaque' && safety !== 'unknownRequest')) return '';
  const remedy = safety === 'opaque' ? "set whenUnsure: 'always'" : "state the request's method";
  return `, and may have taken effect; if it is safe to repeat, ${remedy}`;
}

/** How an attempt has failed. */
interface FailedAttempt {
  answer: unknown;
  isThrown: boolean;
  /** The answer's class. */
  error: string;
  /** `marksSoFar()` when the attempt began. */
  since: number;
}

/** Whether another attempt may follow one that may have taken effect. */
export function isRepeatable(safety: Safety, { answer, isThrown, error, since }: FailedAttempt): boolean {
  if (safety === 'declared' || safety === 'unsafe') return safety === 'declared';
  let isOrdinary = true;
  // A program may wrap an error in its own, as with `new Error(message, { cause })`.
  const sources = new Set([answer]);
  for (const source of sources) {
    const report = reportOn(source, since);
    if (report === 'unsafe') return false;
    if (report) continue;
    isOrdinary &&= !comesFromRequest(source) && error !== 'timeout' && error !== 'reset';
    const { cause, errors } = Object(source) as { cause?: unknown; errors?: unknown };
    for (const inner of [cause, errors].flat()) if (inner) sources.add(inner);
  }
  if (safety === 'unknownRequest') return reportOn(answer, since) === 'safeRequest';
  return safety === 'safeRequest' || (isThrown && isOrdinary);
}

/** How Node, browsers and their clients word a timeout or a network error. A match only stops a repeat, so it may be generous. */
const networkWords =
  /time(d[ _]?)?out|time out|deadline.?exceeded|abort(ed|error|_err)|connection|socket|network ?error|fetch failed|(failed to fetch|load failed|terminated)$|premature.close|\b(ECONN|EPIPE|ENOTFOUND|EAI_AGAIN|E(HOST|NET)UNREACH|UND_ERR_)/i;

function comesFromRequest(source: unknown): boolean {
  const { constructor, name, code, message = source } = Object(source) as Record<string, unknown>;
  const words = [(constructor as { name: string } | undefined)?.name, name, code, message].filter(
    (part) => typeof part === 'string',
  );
  return (statusOf(source) ?? 0) >= 200 || networkWords.test(words.join(' '));
}

/** Each has the number of its latest mark. A program may throw one object again and again, so older marks must not count. */
const markedAnswers = new WeakMap<object, { mark: number; safety: RequestSafety }>();
let marks = 0;

export const marksSoFar = (): number => marks;

/** Remembers whether the call that ended with this answer was safe to repeat, because other code may lie between two wrappers. */
export function markAnswer(answer: unknown, wasSafe: boolean): void {
  if (answer === Object(answer))
    markedAnswers.set(answer as object, { mark: ++marks, safety: wasSafe ? 'safeRequest' : 'unsafe' });
}

/** @returns what an inner wrapper, or else the HTTP client, says of the request behind an error or a response. */
function reportOn(source: unknown, since: number): RequestSafety | undefined {
  const { response } = Object(source) as { response?: object };
  const marked = markedAnswers.get(source as object) ?? markedAnswers.get(response!);
  return marked && marked.mark > since ? marked.safety : (reportedSafety(source) ?? reportedSafety(response));
}
