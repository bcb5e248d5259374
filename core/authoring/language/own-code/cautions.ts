/** What a verdict on somebody's own code doesn't show. */
import { connectionErrorOf, httpStatusOf, ownRequestsOf } from '../../../analysis/facts/requests.ts';
import { numberOf } from '../../../trace/fields.ts';
import type { Trace } from '../../../trace/record.ts';
import { whyNoSecondCharge } from '../judge/at-risk.ts';
import { coverageOf } from '../judge/untested.ts';
import { eventsIn, type Expectation, hasFault } from '../parse/script.ts';
import type { TextRun } from '../run.ts';

export function topicsOf(expectation: Expectation): string[] {
  const { claim } = expectation;
  return [...eventsIn(expectation).map(({ does }) => does), ...('counter' in claim ? [claim.counter.id] : [])];
}

/** A number of requests can be wrong without any fault, as when a cache doesn't work. These can't. */
const outcomeTopics: readonly string[] = ['charge', 'failedCall', 'succeed', 'giveUp', 'wait'];

/** A service with one of these answers 429 by itself. */
const loadLimits: readonly string[] = ['serve', 'allow'];

/** @returns what a run that holds did not put at risk. A search makes up for that, so it leaves them out. */
export function riskCautions(played: TextRun): string[] {
  const { script, run, setup } = played as Required<TextRun>;
  const { expects } = script;
  const isAboutOutcomes = expects.length === 0 || expects.flatMap(topicsOf).some((id) => outcomeTopics.includes(id));
  const isLimited = script.declarations.some(({ actions }) => actions.some(({ does }) => loadLimits.includes(does)));
  if (!hasFault(script) && !isLimited)
    return isAboutOutcomes ? ['There was no fault, so this doesn’t show how your code handles one.'] : [];
  const why = expects.length === 0 ? whyNoSecondCharge(run, setup) : undefined;
  if (why !== undefined) return [`A second charge was never at risk: ${why}.`];
  return coverageOf(played).caveats.map(({ says }) => says);
}

/** A real service often sends `Retry-After` with these. */
export const busyStatuses: readonly number[] = [429, 503];

/**
 * @param lacked the status of an answer in which the code looked for the header in vain.
 * @returns a sentence if the verdict might be different with that header.
 */
export function retryAfterCaution({ script, run }: TextRun, lacked: number | undefined): string | undefined {
  if (lacked !== undefined)
    return `Your code looks for Retry-After, and the ${lacked} has none, so what it does with that header is not tested.`;
  const answer = firstBareAnswerIn(run!.trace);
  const isAboutTiming = (expectation: Expectation): boolean =>
    expectation.claim.bound !== undefined || topicsOf(expectation).includes('wait');
  return answer?.isFollowed && script.expects.some(isAboutTiming)
    ? `The ${answer.status} has no Retry-After, so a client that obeys that header may retry at other times.`
    : undefined;
}

/** @returns the first 429 or 503 without the header, and whether another request follows it. */
function firstBareAnswerIn(trace: Trace): { status: number; isFollowed: boolean } | undefined {
  const requests = [...ownRequestsOf(trace).values()];
  for (const { ended } of requests) {
    if (ended?.event.type !== 'settled' || connectionErrorOf(ended.event)) continue;
    const status = httpStatusOf(ended.event['outcome']);
    if (busyStatuses.includes(status) && !numberOf(ended.event['outcome'], 'retryAfterMs'))
      return { status, isFollowed: requests.at(-1)!.sent.seq > ended.seq };
  }
  return undefined;
}
