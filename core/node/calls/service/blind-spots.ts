/** A server sees requests, but not who sent them, which are retries, or when a caller gives up. */
import { isSuccess } from '../../../analysis/facts/calls.ts';
import { chargesOf } from '../../../analysis/facts/charges.ts';
import { callOfTry } from '../../../analysis/facts/overload.ts';
import { ownRequestsOf } from '../../../analysis/facts/requests.ts';
import type { Interval } from '../../../analysis/facts/steps.ts';
import { countsCharges, isSpoiled, permitsRepeat } from '../../../authoring/language/own-code/calls-verdict.ts';
import { topicsOf } from '../../../authoring/language/own-code/cautions.ts';
import { eventsIn, type Expectation, type Script } from '../../../authoring/language/parse/script.ts';
import type { TextRun } from '../../../authoring/language/run.ts';
import type { Gap } from '../../../text/verdict.ts';
import type { Trace } from '../../../trace/record.ts';

export interface ServedCall {
  /** In the run. */
  id: string;
  caller: string;
  /** The value of `Zootrope-Call`. */
  label: string | undefined;
  requests: number;
  hasSucceeded: boolean;
  /** One of its messages was lost, or its caller hung up before the answer. */
  hasMissedAnswer?: boolean;
  /** It was sent a 200 whose body was stalled or cut. */
  hasPartialSuccess?: boolean;
  /** It made another request after its latest success, such as for a second page. */
  wantsMore?: boolean;
}

interface Observed {
  calls: readonly ServedCall[];
  /** The text's callers, if there are several and a request didn't say which it came from. */
  guessedCallers: readonly string[];
  isClosed: boolean;
  /** When the port was closed, if it may have refused attempts that nobody reported. */
  unseen: readonly Interval[];
  /** The first request, from which times count, may have been one of those. */
  isStartUnseen: boolean;
  /** Why the run isn't the one that the test asked for. What went wrong in it still counts. */
  flaw: Gap | undefined;
  /** Whether two requests, given by their ids, have the same method, URL and body. */
  areAlike: (first: string, second: string) => boolean;
}

const noRequest: Gap = {
  code: 'no-request',
  says: 'No request reached the service.',
  advice: 'Give your app the service’s URL, make it call, and wait until it has finished.',
};

export const callerStillWaits: Gap = {
  code: 'caller-still-waits',
  says: 'A message is lost, and its caller has neither hung up nor retried, so the run ends before its timeout and its retry.',
  advice: 'Wait for them, and advance any fake clock, such as page.clock, after the request has arrived.',
};

export const requestUnanswered: Gap = {
  code: 'request-unanswered',
  says: 'The run ends while a request has no answer, so it doesn’t show what your code does next.',
  advice: 'Wait until your code has finished.',
};

const unseenAttempts: Gap = {
  code: 'calls-unknown',
  says: 'A killed service can’t see the attempts that it refuses, unless they all come from fetch or node:http in its own process.',
  advice: 'To count every attempt, use “fails 100 % of calls” instead of “kill”.',
};

const ordersUnknown: Gap = {
  code: 'calls-unknown',
  says: 'The bank can’t tell how many orders these calls are for.',
  advice: 'Add a line such as “expect 1 charge”.',
};

const possibleRepeat: Gap = {
  code: 'possible-second-charge',
  says: 'A charge was never confirmed to its caller and another charge followed, but the bank can’t tell whether both are for one order.',
  advice: ordersUnknown.advice,
};

const backdropCodes = ['calls-unknown', 'mixed-requests', 'request-unanswered', 'not-at-risk'];

/** A text without `expect` is a backdrop for a test's own assertions. Its faults must still hit, and nobody may pay twice. */
export function gapsWithoutExpect(gaps: readonly Gap[]): Gap[] {
  const kept = gaps.filter(({ code }) => !backdropCodes.includes(code));
  // The lack of a request matters only as the reason why a fault hit nothing.
  return kept.every(({ code }) => code === noRequest.code) ? [] : kept;
}

/** @returns why an expectation can't be judged or, without a line, why nothing can. */
export function blindSpots({ script, judged, run }: TextRun, observed: Observed): Gap[] {
  const { calls, flaw } = observed;
  const blindness = observed.unseen.length > 0 ? unseenAttempts : undefined;
  // A bank that was down charged nobody, however many attempts it refused.
  const isSettled = blindness !== undefined && script.expects.length > 0 && script.expects.every(countsCharges);
  if (calls.length === 0 && !isSettled) return flaw ? [flaw] : [noRequest, ...(blindness ? [blindness] : [])];
  const charges = chargesOf(run!.trace);
  const second = secondChargeIn(run!.trace, observed);
  const isChargedTwice = second === 'certain' && !isSpoiled(run!.trace);
  if (script.expects.length === 0) {
    if (isChargedTwice) return [];
    const isAmbiguous = calls.length > 1 && charges.length > 0 && !charges.some(({ isRepeat }) => isRepeat);
    const isHarmed = charges.some(({ isRepeat }) => isRepeat) || calls.some(({ hasSucceeded }) => !hasSucceeded);
    const doubt = second ? possibleRepeat : isAmbiguous ? ordersUnknown : undefined;
    const gap = flaw ?? doubt ?? whyOutcomesUnknown(observed) ?? (isHarmed ? undefined : blindness);
    return gap ? [gap] : [];
  }
  const repeated = calls.find(({ id }) => id === charges.find(({ isRepeat }) => isRepeat)?.order);
  const reasons = script.expects.map((expectation, at) =>
    needsAttempts(expectation, judged![at]!.isWitnessed, observed) ? blindness : whyUnknown(expectation, observed),
  );
  const isRefuted = isChargedTwice || judged!.some(({ holds }, at) => !holds && !reasons[at]);
  if (!isRefuted && !script.expects.some(countsCharges) && (second || (repeated && !repeated.label)))
    return [second ? possibleRepeat : ordersUnknown];
  return script.expects.flatMap(({ line }, at) => {
    const { holds, isWitnessed } = judged![at]!;
    const gap = reasons[at] ?? (!holds && isWitnessed ? undefined : flaw);
    return gap ? [{ ...gap, line }] : [];
  });
}

/** @returns a gap if a second charge of one caller may make up for the missing charge of another. */
export function mistakenOrders({ script, run }: TextRun, observed: Observed, callers: number): Gap | undefined {
  if (callers < 2 || !script.expects.some(countsCharges)) return undefined;
  if (permitsRepeat(script, Math.max(callers, observed.calls.length))) return undefined;
  const mayRepeat = chargesOf(run!.trace).some(({ isRepeat }) => isRepeat) || secondChargeIn(run!.trace, observed);
  const advice = 'Send the headers Zootrope-Client and Zootrope-Call, and give each order its own Idempotency-Key.';
  return mayRepeat ? { ...possibleRepeat, advice } : undefined;
}

/**
 * Looks at the charges whose confirmation never reached the caller, in calls without a label.
 *
 * @returns `certain` if the very same request was then charged again, and `possible` if another of that caller was.
 */
function secondChargeIn(
  trace: Trace,
  { calls, guessedCallers, areAlike }: Observed,
): 'certain' | 'possible' | undefined {
  const requests = ownRequestsOf(trace);
  const callsById = new Map(calls.map((call) => [call.id, call]));
  const confirmed = [...requests.values()].filter(({ ended }) => isSuccess(ended?.event));
  const confirmedKeys = new Set(confirmed.map(({ key }) => key));
  const charges = chargesOf(trace).map(({ request }) => ({
    ...requests.get(request)!,
    call: callsById.get(callOfTry(request))!,
  }));
  let found: 'possible' | undefined;
  for (const [at, { id, key, ended, call }] of charges.entries()) {
    if (call.label !== undefined || isSuccess(ended?.event)) continue;
    const later = charges.slice(at + 1).filter((next) => next.call.caller === call.caller);
    const hasTwin = later.some((next) => next.call === call && next.key === key && areAlike(id, next.id));
    if (hasTwin && guessedCallers.length === 0) return 'certain';
    // A retry with the same key settles that order, so a later charge is for another.
    const isSettled = key !== undefined && confirmedKeys.has(key) && !later.some((next) => next.key === key);
    if (later.length > 0 && !isSettled) found = 'possible';
  }
  return found;
}

function callsUnknown(says: string, advice: string): Gap {
  return { code: 'calls-unknown', says, advice };
}

/** Whether attempts that were refused unseen could change the result. They would add requests and failures, and lengthen waits. */
function needsAttempts(
  expectation: Expectation,
  isWitnessed: boolean | undefined,
  { unseen, isStartUnseen }: Pick<Observed, 'unseen' | 'isStartUnseen'>,
): boolean {
  const { claim } = expectation;
  const { bound } = claim;
  const topics = topicsOf(expectation);
  if (isStartUnseen && bound && 'atMs' in bound.than) return true;
  const isAlways = 'how' in claim && claim.how === 'always';
  if (unseen.length === 0 || (!isAlways && topics.every((topic) => needLiveService.includes(topic)))) return false;
  if (!bound) return !isWitnessed;
  if (!('atMs' in bound.than) || bound.is === 'at') return true;
  const { atMs } = bound.than;
  if (bound.is === 'before' && unseen.every(({ fromMs }) => fromMs >= atMs)) return false;
  // “Calls after 5 s” is about the first call, which may have been refused.
  if ('how' in claim && claim.how === 'ever') return true;
  const isAfterwards = bound.is === 'after' && unseen.every(({ toMs }) => toMs <= atMs) && !topics.includes('wait');
  return !isWitnessed && !isAfterwards;
}

/** Whether an attempt that a kill refuses could matter to one of the expectations. */
export function countsAttempts({ expects }: Script): boolean {
  const always = { unseen: [{ fromMs: 0, toMs: Infinity }], isStartUnseen: true };
  return expects.some((expectation) => needsAttempts(expectation, false, always));
}

const needLiveService: readonly string[] = ['charge', 'succeed', 'throttledCall', 'throttle'];

function whyUnknown(expectation: Expectation, observed: Observed): Gap | undefined {
  const { calls, guessedCallers } = observed;
  const { claim } = expectation;
  const events = eventsIn(expectation);
  if (
    guessedCallers.length > 0 &&
    events.some(({ who, count }) => count || ['everybody', ...guessedCallers].includes(who))
  )
    return callsUnknown(
      'The service can’t tell its callers apart.',
      'Send a Zootrope-Client header with a name from the scenario.',
    );
  const topics = topicsOf(expectation);
  if (topics.every((topic) => seenByServer.includes(topic))) return undefined;
  const needsTimes = claim.bound !== undefined || topics.includes('wait');
  if (needsTimes && calls.some(({ hasSucceeded }) => !hasSucceeded))
    return callsUnknown(
      'A call has had no success, and a server can’t see when its caller gives up.',
      'Assert on that time in your test, or use tryCalls.',
    );
  const onlyCountsSuccesses =
    topics.every((topic) => topic === 'succeed') && !('how' in claim && claim.how === 'always');
  return onlyCountsSuccesses && !needsTimes ? undefined : whyOutcomesUnknown(observed);
}

/** `call` counts requests. */
const seenByServer: readonly string[] = ['call', 'charge', 'throttledCall', 'throttle'];

function whyOutcomesUnknown({ calls, isClosed }: Observed): Gap | undefined {
  if (calls.some(({ label, requests, hasSucceeded }) => label === undefined && (requests > 1 || !hasSucceeded)))
    return callsUnknown(
      'The service can’t tell a retry from a new call.',
      'Send the same Zootrope-Call header with all tries of a call, or expect a number of calls or charges.',
    );
  if (calls.some(({ hasSucceeded, hasPartialSuccess }) => hasPartialSuccess && !hasSucceeded))
    return callsUnknown(
      'A call got a 200 with part of its body, and a server can’t see whether it needed the rest.',
      'Expect a number of calls instead, or use tryCalls.',
    );
  if (calls.some(({ wantsMore }) => wantsMore))
    return callsUnknown(
      'A call got a 200, but its last request didn’t, and a server can’t see whether it needed both.',
      'Give each request and its retries their own Zootrope-Call.',
    );
  if (!isClosed && calls.some(({ hasSucceeded }) => !hasSucceeded))
    return callsUnknown(
      'A call has had no success, and may still be retried.',
      'It counts as failed once the service is closed.',
    );
  return undefined;
}
