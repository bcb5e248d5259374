import { isSuccess } from '../../../analysis/facts/calls.ts';
import { keyLabel, ownRequestsOf } from '../../../analysis/facts/requests.ts';
import { stepsOf } from '../../../analysis/facts/steps.ts';
import type { LaneOf } from '../run-view.ts';
import { blank, ground, inTurn, type LookChange } from '../spans.ts';
import { textOf } from '../../../trace/fields.ts';
import { arrowsOf } from './messages.ts';
import { stopsAt } from './states.ts';

/** What a caller's own code waits for, how its call ends, and a mark for each request that fails. */
export function requestsLane(id: string): LaneOf {
  return ({ trace, capitalize, whoIs, endMs }) => {
    const requests = ownRequestsOf(trace);
    let hasEnded = false;
    const changes = stepsOf(trace, `${id}/code`).flatMap(({ atMs, event, to }): LookChange | [] => {
      // Over HTTP, a service sees nothing of a caller between its requests.
      if (trace.header.ownCode?.onDemand && to !== 'calling') return { ...blank, atMs };
      if (trace.header.ownCode?.onDemand && event.type !== 'requested') return [];
      if (event.type === 'call') hasEnded = false;
      if (hasEnded) return [];
      hasEnded = event.type === 'finished';
      if (hasEnded)
        return {
          atMs,
          ...('error' in event ? ground('done', 'has failed', 'failed') : ground('holds', 'has succeeded', 'done')),
        };
      if (to === 'running')
        return { atMs, look: 'thin', tone: 'done', label: 'waits in your code', says: 'waits in your code' };
      if (event.type !== 'requested') return to === 'idle' ? { ...blank, atMs } : [];
      return {
        atMs,
        look: 'thin',
        tone: 'waits',
        label: 'waits for an answer',
        short: 'waits',
        says: 'waits for an answer',
      };
    });
    // The label of a short span would seem to belong to its neighbour.
    const spans = inTurn(changes).map((span) =>
      span.toMs - span.fromMs < endMs / 10 ? { ...span, label: undefined, short: undefined } : span,
    );
    const failures = [...requests.values()].flatMap(({ ended }) => (ended && !isSuccess(ended.event) ? ended : []));
    return { id, name: capitalize(whoIs(id)), spans, marks: stopsAt(failures, 'a request fails') };
  };
}

/** Draws the messages between a service and a caller's own code, with each request's key. */
export function withRequestArrows(lane: LaneOf, service: string): LaneOf {
  return (run) => {
    const arrows = arrowsOf(run, service, ({ sent: { message }, heard }) => {
      if (message.type !== 'call')
        return heard?.effects.length === 0 ? { tone: 'done', label: 'reply comes too late', short: 'too late' } : {};
      const request = ownRequestsOf(run.trace).get(textOf(message, 'call')!)!;
      return request.key === undefined
        ? {}
        : { label: keyLabel(request), ...(request.isNewKey && { short: 'new key' }) };
    });
    const drawn = lane(run);
    return drawn && { ...drawn, arrows: arrows.length <= mostArrows ? arrows : [] };
  };
}

const mostArrows = 80;
