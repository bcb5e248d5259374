import { isComplete, stepsInto, stepsOf } from '../../core/facts/steps.ts';
import { restarted } from '../../core/facts/faults.ts';
import { didNotHappen, type Check, type Finding, holdsSoFar } from '../../core/check/verdict.ts';
import { counted, formatCount } from '../../core/text/count.ts';
import type { Trace } from '../../core/trace/record.ts';
import { at, share, timeOf, topic } from '../kit/outcome/note.ts';
import type { OutcomeReader } from '../kit/outcome/outcome.ts';

/**
 * All `count` callers have their answer, and the last comes between `fromMs` and `toMs` after the first call
 * reached the model. Times are compared as the run took them: virtual in simulation, real on a live run.
 */
export function allServedIn(count: number, [fromMs, toMs]: readonly [number, number]): Check {
  return (trace) => {
    const done = stepsInto(trace, 'caller', 'done');
    if (done.length < count) {
      const why = `${done.length} of ${count} callers have their answer`;
      return {
        verdict: isComplete(trace) ? 'broken' : 'unknown',
        why,
        measured: done.length,
        expected: count,
        unit: 'callers',
      };
    }
    const first = stepsOf(trace, 'model').find(({ event }) => event.type === 'call');
    const last = stepsOf(trace, 'model').findLast(({ event }) => event.type === 'worked');
    if (!first || !last) return { verdict: 'unknown', why: 'the trace does not show the model' };
    const measured = Math.round(last.atMs - first.atMs);
    if (measured >= fromMs && measured <= toMs) return { verdict: 'holds', measured, expected: fromMs, unit: 'ms' };
    const why = `it took ${measured} ms, not ${fromMs} to ${toMs} ms`;
    return { verdict: 'broken', why, records: [first.seq, last.seq], measured, expected: fromMs, unit: 'ms' };
  };
}

interface Load {
  calls: number;
  throttles: number[];
  /** The most calls that were served at the same time, and the record at which that was reached. */
  peak: number;
  peakAt: number | undefined;
}

/** The model's load, from its own steps. */
function loadOf(trace: Trace): Load {
  const load: Load = { calls: 0, throttles: [], peak: 0, peakAt: undefined };
  let serving = 0;
  for (const { seq, event, effects } of stepsOf(trace, 'model')) {
    if (event.type === 'call') load.calls++;
    if (event.type === 'worked') serving--;
    if (event.type === restarted) serving = 0;
    if (effects.some(({ type }) => type === 'work')) serving++;
    // A model that draws a random number before it works has accepted the call.
    if (event.type === 'call' && !effects.some(({ type }) => type === 'work' || type === 'draw'))
      load.throttles.push(seq);
    if (serving > load.peak) [load.peak, load.peakAt] = [serving, seq];
  }
  return load;
}

export const neverThrottled: Check = (trace) => {
  const { throttles } = loadOf(trace);
  const found = { measured: throttles.length, expected: 0, unit: 'refused' };
  if (throttles.length === 0) return holdsSoFar(trace, found);
  return {
    verdict: 'broken',
    why: `the model throttled ${counted(throttles.length, 'calls')}`,
    records: throttles.slice(0, 10),
    ...found,
  };
};

/** Some callers never get their turn. Measures how many. */
export const someTurnedAway: Check = (trace) => {
  const records = stepsInto(trace, 'caller', 'refused').map(({ seq }) => seq);
  const found = { measured: records.length, unit: 'callers' };
  if (records.length === 0) return didNotHappen(trace, 'nobody is turned away', found);
  return { verdict: 'holds', records: records.slice(0, 10), ...found };
};

/** Never more than `limit` calls were served at the same time. */
export function servesAtMost(limit: number): Check {
  return (trace) => {
    const { peak, peakAt } = loadOf(trace);
    const found = { measured: peak, expected: limit, unit: 'at once' };
    if (peak > limit && peakAt !== undefined)
      return { verdict: 'broken', why: `the model served ${peak} calls at once`, records: [peakAt], ...found };
    return holdsSoFar(trace, found);
  };
}

/** Callers come in rounds: the model serves `limit` of them, and the rest retry. Allows 10% more or fewer calls. */
export function callsInRounds(callers: number, limit: number): Check {
  let expected = 0;
  for (let left = callers; left > 0; left -= limit) expected += left;
  return (trace): Finding => {
    const { calls } = loadOf(trace);
    const found = { measured: calls, expected, unit: 'calls' };
    if (!isComplete(trace)) return { verdict: 'unknown', ...found };
    if (Math.abs(calls - expected) <= expected / 10) return { verdict: 'holds', ...found };
    return { verdict: 'broken', why: `the model was called ${calls} times`, ...found };
  };
}

export const throttled: OutcomeReader = (trace) => {
  const note = topic('refused', 'Calls refused');
  const found = neverThrottled(trace);
  const { measured: refused = 0 } = found;
  const callers = new Set(trace.records.map(({ actor }) => actor).filter((actor) => actor.endsWith('/caller'))).size;
  const done = stepsInto(trace, 'caller', 'done');
  const lastMs = stepsOf(trace, 'model').findLast(({ event }) => event.type === 'worked')?.atMs;
  const served = topic('served', 'Callers served');
  const some = `${formatCount(done.length)} of ${formatCount(callers)}`;
  return [
    refused > 0
      ? note('harm', formatCount(refused), `The model refuses ${counted(refused, 'calls')}.`, timeOf(trace, found))
      : note('well', 'none', 'The model refuses no calls.'),
    done.length < callers || lastMs === undefined
      ? served('open', some, `${share(callers - done.length, callers, 'callers', ['gets', 'get'])} no answer.`)
      : served('plain', `${some}, the last ${at(lastMs)}`, undefined, lastMs),
  ];
};
