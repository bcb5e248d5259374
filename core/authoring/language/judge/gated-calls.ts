/** What a lock around calls fails to prevent. */
import { callsTo, requestsIn } from '../../../analysis/facts/calls.ts';
import { throttlesOf } from '../../../analysis/facts/overload.ts';
import { stepsOf } from '../../../analysis/facts/steps.ts';
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import { isIn } from '../../../pictures/timeline/spans.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { Setup } from '../build/setup.ts';
import { calledName, holdersOf } from './event-times.ts';
import { heldThing, nameInSentence } from './wording.ts';

/** The tries that reach the service while their caller holds nothing. The id of a try begins with its first caller's address. */
export function strayCalls(run: RunView, setup: Setup): { atMs: number; who: string }[] {
  const holdings = holdersOf(run, setup);
  return callsTo(run.trace, setup.served)
    .map(({ atMs, event }) => ({ atMs, who: participantOf(String(event['call'])) }))
    .filter(({ atMs, who }) => !holdings.some((held) => held.participant === who && isIn([held], atMs)));
}

/** @returns a sentence if the first try that is throttled finds the service busy with a caller that the lock no longer counts. */
export function describeUncounted(run: RunView, setup: Setup): string | undefined {
  const [throttle] = throttlesOf(run.trace);
  if (!throttle || !setup.holds || !setup.workers) return undefined;
  const { atMs } = throttle;
  const holdings = holdersOf(run, setup);
  for (const { request, fromMs, answer } of requestsIn(stepsOf(run.trace, setup.workers), 'work', 'worked')) {
    const who = participantOf(String(request['id']));
    const last = holdings.findLast((held) => held.participant === who && held.fromMs <= fromMs);
    if (!last || last.toMs > atMs || fromMs > atMs || (answer?.atMs ?? Infinity) <= atMs) continue;
    const [caller, service] = [who, calledName(setup)!].map((name) => nameInSentence(name, setup)) as [string, string];
    const since = `${caller} has been without ${heldThing(setup)} since ${run.instant(last.toMs)}`;
    return run.capitalize(
      `${since}, but ${service} is still serving the call that ${caller} made at ${run.instant(fromMs)}.`,
    );
  }
  return undefined;
}
