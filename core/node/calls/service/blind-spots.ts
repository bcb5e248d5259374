/** A server sees requests, but not who sent them, which are retries, or when a caller gives up. */
import { chargesOf } from '../../../analysis/facts/charges.ts';
import type { Interval } from '../../../analysis/facts/steps.ts';
import { countsCharges } from '../../../authoring/language/own-code/calls-verdict.ts';
import { topicsOf } from '../../../authoring/language/own-code/cautions.ts';
import { eventsIn, type Expectation } from '../../../authoring/language/parse/script.ts';
import type { TextRun } from '../../../authoring/language/run.ts';
import type { OwnCode } from '../../../trace/record.ts';

export interface ServedCall {
  /** In the run. */
  id: string;
  caller: string;
  /** The value of `Zootrope-Call`. */
  label: string | undefined;
  requests: number;
  hasSucceeded: boolean;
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
  flaw: string | undefined;
}

export const noRequests = 'No request reached the service.';

export const callerStillWaits =
  'The last request has no answer, and its caller has neither hung up nor retried, so its timeout and retry were not tested. Wait for them, and advance any fake clock, such as page.clock, after the request has arrived.';

const unseenAttempts =
  'A killed service can’t see the attempts that it refuses, unless they come from fetch or node:http in its own process. To count every attempt, use “fails 100 % of calls” instead of “kill”.';

/** @returns the expectations that can't be judged, each with the reason. */
export function blindSpots({ script, judged, run }: TextRun, observed: Observed): NonNullable<OwnCode['untested']> {
  const { calls, flaw } = observed;
  const blindness = observed.unseen.length > 0 ? unseenAttempts : undefined;
  // A bank that was down charged nobody, however many attempts it refused.
  const isSettled = blindness !== undefined && script.expects.length > 0 && script.expects.every(countsCharges);
  if (calls.length === 0 && !isSettled) return [{ says: flaw ?? `${noRequests} ${blindness ?? ''}`.trim() }];
  const charges = chargesOf(run!.trace);
  const orders = 'The bank can’t tell how many orders these calls are for. Add a line such as “expect 1 charge”.';
  if (script.expects.length === 0) {
    const isAmbiguous = calls.length > 1 && charges.length > 0 && !charges.some(({ isRepeat }) => isRepeat);
    const isHarmed = charges.some(({ isRepeat }) => isRepeat) || calls.some(({ hasSucceeded }) => !hasSucceeded);
    const says = flaw ?? (isAmbiguous ? orders : whyOutcomesUnknown(observed)) ?? (isHarmed ? undefined : blindness);
    return says === undefined ? [] : [{ says }];
  }
  const repeated = calls.find(({ id }) => id === charges.find(({ isRepeat }) => isRepeat)?.order);
  const reasons = script.expects.map((expectation, at) =>
    needsAttempts(expectation, judged![at]!.isWitnessed, observed) ? blindness : whyUnknown(expectation, observed),
  );
  const isRefuted = judged!.some(({ holds }, at) => !holds && !reasons[at]);
  if (repeated && !repeated.label && !isRefuted && !script.expects.some(countsCharges)) return [{ says: orders }];
  return script.expects.flatMap((expectation, at) => {
    const { holds, isWitnessed } = judged![at]!;
    const says = reasons[at] ?? (!holds && isWitnessed ? undefined : flaw);
    return says === undefined ? [] : [{ line: expectation.line, says }];
  });
}

/** Whether attempts that were refused unseen could change the result. They would add requests and failures, and lengthen waits. */
function needsAttempts(
  expectation: Expectation,
  isWitnessed: boolean | undefined,
  { unseen, isStartUnseen }: Observed,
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

const needLiveService: readonly string[] = ['charge', 'succeed', 'throttledCall', 'throttle'];

function whyUnknown(expectation: Expectation, observed: Observed): string | undefined {
  const { calls, guessedCallers } = observed;
  const { claim } = expectation;
  const events = eventsIn(expectation);
  if (
    guessedCallers.length > 0 &&
    events.some(({ who, count }) => count || ['everybody', ...guessedCallers].includes(who))
  )
    return 'The service can’t tell its callers apart. Send a Zootrope-Caller header with a name from the text.';
  const topics = topicsOf(expectation);
  if (topics.every((topic) => seenByServer.includes(topic))) return undefined;
  const needsTimes = claim.bound !== undefined || topics.includes('wait');
  if (needsTimes && calls.some(({ hasSucceeded }) => !hasSucceeded))
    return 'A call has had no success, and a server can’t see when its caller gives up.';
  const onlyCountsSuccesses =
    topics.every((topic) => topic === 'succeed') && !('how' in claim && claim.how === 'always');
  return onlyCountsSuccesses && !needsTimes ? undefined : whyOutcomesUnknown(observed);
}

/** `call` counts requests. */
const seenByServer: readonly string[] = ['call', 'charge', 'throttledCall', 'throttle'];

function whyOutcomesUnknown({ calls, isClosed }: Observed): string | undefined {
  if (calls.some(({ label, requests, hasSucceeded }) => label === undefined && (requests > 1 || !hasSucceeded)))
    return 'The service can’t tell a retry from a new call. Send the same Zootrope-Call header with all tries of a call, or expect a number of calls or charges.';
  if (calls.some(({ hasSucceeded, hasPartialSuccess }) => hasPartialSuccess && !hasSucceeded))
    return 'A call got a 200 with part of its body, and a server can’t see whether it needed the rest.';
  if (calls.some(({ wantsMore }) => wantsMore))
    return 'A call got a 200, but its last request didn’t, and a server can’t see whether it needed both. Give each request and its retries their own Zootrope-Call.';
  if (!isClosed && calls.some(({ hasSucceeded }) => !hasSucceeded))
    return 'A call has had no success, and may still be retried. It counts as failed once the service is closed.';
  return undefined;
}
