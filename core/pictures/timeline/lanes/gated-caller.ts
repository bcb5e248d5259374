import { callsTo } from '../../../analysis/facts/calls.ts';
import type { Holding } from '../../../analysis/facts/holdings.ts';
import { callOutcomes, throttlesOf } from '../../../analysis/facts/overload.ts';
import { stepsWith } from '../../../analysis/facts/steps.ts';
import { numberOf, textOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { LaneOf, RunView } from '../run-view.ts';
import { cutAt, during, isIn } from '../spans.ts';
import type { Mark } from '../timeline.ts';
import { statesOf } from './states.ts';

/** The lock that is around the calls. */
interface CallersLock {
  /** `a permit` or `the lock`. */
  what: string;
  holdings: (run: RunView) => readonly Holding[];
}

/**
 * Adds its calls to the lane of a lock's client: a tick for each retry and each throttled try, a mark where a call fails, and a bar where a call goes on
 * although the client knows that it may have lost the lock.
 *
 * @param source the address of the machine that makes its calls.
 */
export function withCalls(laneOf: LaneOf, source: string, { what, holdings }: CallersLock): LaneOf {
  const who = participantOf(source);
  return (run) => {
    const lane = laneOf(run);
    if (!lane) return undefined;
    const held = holdings(run).filter(({ participant }) => participant === who);
    const edgesMs = held.flatMap(({ fromMs, toMs }) => [fromMs, toMs]);
    const unguarded = statesOf(run, `${who}/retry`)
      .filter(({ look }) => look !== 'none')
      .flatMap((span) => cutAt(span, edgesMs))
      .filter(({ fromMs }) => !isIn(held, fromMs));
    const label = `goes on without ${what}`;
    const spans = during(
      lane.spans ?? [],
      unguarded,
      ({ wrong, says }) =>
        !wrong &&
        says !== 'frozen' &&
        says !== 'killed' && { look: 'bar', tone: 'doubtful', label, short: 'goes on', says: label },
    );
    return { ...lane, spans, marks: [...(lane.marks ?? []), ...tries(run, who), ...failures(run, source)] };
  };
}

function tries({ trace }: RunView, who: string): Mark[] {
  const throttledMs = new Set(
    throttlesOf(trace).flatMap(({ call, atMs }) => (participantOf(call) === who ? atMs : [])),
  );
  return callsTo(trace, 'service').flatMap(({ atMs, event }): Mark[] => {
    if (participantOf(textOf(event, 'call') ?? '') !== who) return [];
    if (throttledMs.has(atMs)) return [{ atMs, look: 'tick', tone: 'harm', says: 'a try is throttled' }];
    return (numberOf(event, 'attempt') ?? 1) > 1 ? [{ atMs, look: 'tick', tone: 'calls', says: 'a retry' }] : [];
  });
}

function failures({ trace }: RunView, source: string): Mark[] {
  const stopsMs = stepsWith(trace, 'cancel', `${participantOf(source)}/gate`).map(({ atMs }) => atMs);
  return callOutcomes(trace, [source])
    .filter(({ result }) => result === 'failed')
    .map(({ toMs: atMs }) => {
      return { atMs, look: 'stop', tone: 'harm', says: stopsMs.includes(atMs) ? 'stops the call' : 'the call fails' };
    });
}
