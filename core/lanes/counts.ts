import { counted } from '../text/count.ts';
import type { Lane } from '../frame/figure/figure.ts';
import type { LaneOf, RunView } from '../frame/figure/run.ts';
import { effectsIn, stepsOf } from '../facts/steps.ts';
import { inTurn } from '../frame/figure/spans.ts';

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
    return { id, name, stairs, limit: { count: most, label: `at most ${counted(most, 'calls')}` } };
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
    return { id, name, spans: inTurn(lasting.map((span) => ({ ...span, atMs: span.fromMs }))) };
  };
}

/** Increments closer together than this fraction of the elapsed time are drawn as one. */
const tooClose = 1 / 1000;

/**
 * A running total.
 *
 * @param counts what is counted: `requests`.
 * @param effect the type of the effects that are counted: `submit`.
 */
export function total(id: string, name: string, counts: string, effect: string): LaneOf {
  return (run) => {
    const stairs: Lane['stairs'] = [];
    for (const [i, { atMs }] of effectsIn(stepsOf(run.trace), effect).entries()) {
      const last = stairs.at(-1);
      if (last && atMs - last.atMs < atMs * tooClose) last.count = i + 1;
      else stairs.push({ atMs, count: i + 1 });
    }
    return { id, name, stairs, counts };
  };
}
