import { groupBy } from '../../../collections/group-by.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { LaneOf, RunView } from '../run-view.ts';
import { requestsIn } from '../../../analysis/facts/calls.ts';
import { stepsOf } from '../../../analysis/facts/steps.ts';
import { markOf } from './states.ts';
import type { Lane } from '../timeline.ts';
import { textOf } from '../../../trace/fields.ts';
import { type LookChange, ground, inTurn } from '../spans.ts';
import { counted } from '../../../text/count.ts';
import { type CallerTurn, turns } from './turns.ts';

/**
 * A thin row for each of many callers, in the order in which they are served: how long each waited, with a
 * tick for each refused call.
 */
export function callers(id: string, name: string): LaneOf {
  return (run) => {
    const served = requestsIn(stepsOf(run.trace, 'model'), 'work', 'worked');
    const works = new Map(
      served.toReversed().map((work) => [participantOf(String(work.request['id']).replace(/#.*$/, '')), work]),
    );
    const steps = stepsOf(run.trace, 'caller').filter((step) => markOf(run, step) !== 'idle');
    const all = [...groupBy(steps, ({ actor }) => actor)].map(([caller, calls]): CallerTurn => {
      const { fromMs = Infinity, toMs = Infinity } = works.get(participantOf(caller)) ?? {};
      const wastedMs = calls.filter(({ event }) => event.type === 'throttled').map(({ atMs }) => atMs);
      const tone = wastedMs.length > 0 ? 'harm' : 'waits';
      return { askedMs: calls[0]!.atMs, fromMs, toMs, wastedMs, waits: { tone, says: 'waits' } };
    });
    return { id, name, ...turns(all, 'is served'), counts: 'refused calls' };
  };
}

/** Whether a rate limiter lets calls through, makes them wait or refuses them. Runs without a limiter have no such lane. */
export function limit(name: string): LaneOf {
  return (run) => {
    let waiting = 0;
    const steps = stepsOf(run.trace, 'limiter');
    const first = steps.findIndex(({ event }) => event.type === 'acquire');
    if (first === -1) return undefined;
    const states = steps.slice(first).map(({ atMs, event, effects }): LookChange => {
      const sent = (type: string) => effects.filter(({ message }) => textOf(message, 'type') === type).length;
      if (sent('throttled') > 0) return { atMs, ...ground('harm', 'refuses the rest') };
      waiting += event.type === 'acquire' ? 1 : 0;
      waiting -= sent('admitted');
      const look = waiting > 0 ? ground('waits', 'makes them wait') : ground('holds', 'lets everyone through');
      return { atMs, ...look };
    });
    return { id: 'limit', name, spans: inTurn(states) };
  };
}

/** The number of calls at a server, including those in progress. @param address of its queue. */
function lengthsOf(run: RunView, address: string): Lane['stairs'] {
  let count = 0;
  return stepsOf(run.trace, address).flatMap(({ atMs, event, effects }) => {
    const settled = effects.filter(({ type }) => type === 'settled').length;
    const change = (event.type === 'call' ? 1 : 0) - settled;
    count += change;
    return change === 0 ? [] : [{ atMs, count }];
  });
}

/** The number of calls at a server, and its peak. */
export function queueLength(id: string, name: string, address: string): LaneOf {
  return (run) => {
    const stairs = lengthsOf(run, address);
    const most = Math.max(0, ...stairs.map(({ count }) => count));
    return {
      id,
      name,
      stairs,
      stairsAre: 'calls in progress or queued',
      limit: { count: most, label: `at most ${counted(most, 'calls')}` },
    };
  };
}

const keepsUp = { look: 'ground', tone: 'holds', says: 'keeps up' } as const;
const waits = { look: 'ground', tone: 'waits', label: 'has a queue', short: 'queue', says: 'has a queue' } as const;

/** A queue that is empty for less than this is drawn as continuous. */
const blinkMs = 1000;

/** When calls wait for a busy server. */
export function queue(id: string, name: string, address: string): LaneOf {
  return (run) => {
    const states = lengthsOf(run, address).map(({ atMs, count }) => ({ atMs, ...(count > 1 ? waits : keepsUp) }));
    const spans = inTurn([{ atMs: 0, ...keepsUp }, ...states]);
    const lasting = spans.filter(
      ({ fromMs, toMs, tone }) => fromMs === 0 || tone !== keepsUp.tone || toMs - fromMs >= blinkMs,
    );
    const changes = lasting.map((span) => {
      const hasCaughtUp = span.fromMs > 0 && span.tone === keepsUp.tone;
      return { ...span, atMs: span.fromMs, ...(hasCaughtUp && { says: 'has caught up' }) };
    });
    return { id, name, spans: inTurn(changes) };
  };
}
