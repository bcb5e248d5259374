import { counted } from '../text/count.ts';
import type { Lane } from '../frame/figure/figure.ts';
import { effectsIn, type LaneOf, type RunView, stepsOf } from '../frame/figure/run.ts';
import { inTurn } from '../frame/figure/spans.ts';

/** How many calls a server has, those that it works on included. @param address of its queue. */
function lengthsOf(run: RunView, address: string): Lane['stairs'] {
  let count = 0;
  return stepsOf(run, address).flatMap(({ atMs, event, effects }) => {
    const settled = effects.filter(({ type }) => type === 'settled').length;
    const change = (event.type === 'call' ? 1 : 0) - settled;
    count += change;
    return change === 0 ? [] : [{ atMs, count }];
  });
}

/** How many calls a server has, and how many at most. */
export function queueLength(id: string, name: string, address: string): LaneOf {
  return (run) => {
    const stairs = lengthsOf(run, address);
    const most = Math.max(0, ...stairs.map(({ count }) => count));
    return { id, name, stairs, limit: { count: most, label: `at most ${counted(most, 'calls')}` } };
  };
}

const keepsUp = { look: 'ground', tone: 'holds', says: 'keeps up' } as const;
const waits = { look: 'ground', tone: 'waits', label: 'has a queue', short: 'queue', says: 'has a queue' } as const;

/** A queue that is empty for less than this has not gone. */
const blinkMs = 1000;

/** When calls wait for a server that is at work on others. */
export function queue(id: string, name: string, address: string): LaneOf {
  return (run) => {
    const states = lengthsOf(run, address).map(({ atMs, count }) => ({ atMs, ...(count > 1 ? waits : keepsUp) }));
    const spans = inTurn([{ atMs: 0, ...keepsUp }, ...states]);
    const lasting = spans.filter(
      ({ fromMs, toMs, says }) => fromMs === 0 || says !== keepsUp.says || toMs - fromMs >= blinkMs,
    );
    return { id, name, spans: inTurn(lasting.map((span) => ({ ...span, atMs: span.fromMs }))) };
  };
}

/** Steps that follow each other within this part of the run so far can't be told apart. */
const tooClose = 1 / 1000;

/**
 * How many of something there have been.
 *
 * @param counts what they are: `requests`.
 * @param effect what machines do each time: `submit`.
 */
export function total(id: string, name: string, counts: string, effect: string): LaneOf {
  return (run) => {
    const stairs: Lane['stairs'] = [];
    for (const [i, { atMs }] of effectsIn(stepsOf(run), effect).entries()) {
      const last = stairs.at(-1);
      if (last && atMs - last.atMs < atMs * tooClose) last.count = i + 1;
      else stairs.push({ atMs, count: i + 1 });
    }
    return { id, name, stairs, counts };
  };
}
