import { harmAt } from '../../core/analysis/check/harm.ts';
import { callsTo } from '../../core/analysis/facts/calls.ts';
import { isComplete, stepsInto, stepsOf, type Step } from '../../core/analysis/facts/steps.ts';
import { deathOf, restarted } from '../../core/analysis/facts/faults.ts';
import { didNotHappen, type Check, type Finding, holdsSoFar, noneOf } from '../../core/analysis/check/verdict.ts';
import { counted, formatCount } from '../../core/text/count.ts';
import { participantOf } from '../../core/trace/participant-of.ts';
import type { Trace } from '../../core/trace/record.ts';
import { at, share, topic, who } from '../kit/outcome/note.ts';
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
      const verdict = isComplete(trace) ? 'broken' : 'unknown';
      return { verdict, why, measured: done.length, expected: count, unit: 'callers' };
    }
    const first = callsTo(trace, 'model')[0];
    const last = stepsOf(trace, 'model').findLast(({ event }) => event.type === 'worked');
    if (!first || !last) return { verdict: 'unknown', why: 'the trace does not show the model' };
    const measured = Math.round(last.atMs - first.atMs);
    if (measured >= fromMs && measured <= toMs) return { verdict: 'holds', measured, expected: fromMs, unit: 'ms' };
    const why = `it took ${measured} ms, not ${fromMs} to ${toMs} ms`;
    return { verdict: 'broken', why, records: [first.seq, last.seq], measured, expected: fromMs, unit: 'ms' };
  };
}

/** @returns the calls that the model refused. One that draws a random number before it works has accepted the call. */
export function throttledCalls(trace: Trace): Step[] {
  const isAccepted = ({ effects }: Step) => effects.some(({ type }) => type === 'work' || type === 'draw');
  return callsTo(trace, 'model').filter((call) => !isAccepted(call));
}

export const neverThrottled: Check = (trace) => {
  const calls = throttledCalls(trace);
  return noneOf(trace, calls, 'refused', `the model throttled ${counted(calls.length, 'calls')}`);
};

/** Every caller that stays alive gets an answer. */
export const livingCallersAnswered: Check = (trace) => {
  const steps = stepsOf(trace, 'caller');
  const answered = new Set(steps.filter(({ event }) => event.type === 'answered').map(({ actor }) => actor));
  const unanswered = [...new Set(steps.map(({ actor }) => actor))].filter(
    (caller) => !answered.has(caller) && !deathOf(trace, participantOf(caller)),
  );
  if (unanswered.length === 0) return { verdict: 'holds' };
  return { verdict: 'broken', why: `there is no answer for ${counted(unanswered.length, 'callers')}` };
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
    let [serving, peak, peakAt] = [0, 0, 0];
    for (const { seq, event, effects } of stepsOf(trace, 'model')) {
      if (event.type === 'worked') serving--;
      if (event.type === restarted) serving = 0;
      if (effects.some(({ type }) => type === 'work')) serving++;
      if (serving > peak) [peak, peakAt] = [serving, seq];
    }
    const found = { measured: peak, expected: limit, unit: 'at once' };
    if (peak > limit)
      return { verdict: 'broken', why: `the model served ${peak} calls at once`, records: [peakAt], ...found };
    return holdsSoFar(trace, found);
  };
}

/** Callers come in rounds: the model serves `limit` of them, and the rest retry. Allows 10% more or fewer calls. */
export function callsInRounds(callers: number, limit: number): Check {
  let expected = 0;
  for (let left = callers; left > 0; left -= limit) expected += left;
  return (trace): Finding => {
    const calls = callsTo(trace, 'model').length;
    const found = { measured: calls, expected, unit: 'calls' };
    if (!isComplete(trace)) return { verdict: 'unknown', ...found };
    if (Math.abs(calls - expected) <= expected / 10) return { verdict: 'holds', ...found };
    return { verdict: 'broken', why: `the model was called ${calls} times`, ...found };
  };
}

export const throttled: OutcomeReader = (trace) => {
  const note = topic('refused', 'Calls refused');
  const harms = throttledCalls(trace).map((call) =>
    harmAt(call, 'failed-call', `the model refuses ${who(String(call.event['from']))}’s call.`),
  );
  const refused = harms.length;
  const callers = new Set(trace.records.map(({ actor }) => actor).filter((actor) => actor.endsWith('/caller'))).size;
  const rested = stepsInto(trace, 'caller', 'idle').filter(({ from }) => from !== null);
  const done = [...new Set([...stepsInto(trace, 'caller', 'done'), ...rested].map(({ actor }) => actor))];
  const lastMs = stepsOf(trace, 'model').findLast(({ event }) => event.type === 'worked')?.atMs;
  const served = topic('served', 'Callers served');
  const some = `${formatCount(done.length)} of ${formatCount(callers)}`;
  return [
    refused > 0
      ? note.harm(harms, formatCount(refused), `The model refuses ${counted(refused, 'calls')}.`)
      : note('well', 'none', 'The model refuses no calls.'),
    done.length < callers || lastMs === undefined
      ? served('open', some, `${share(callers - done.length, callers, 'callers', ['gets', 'get'])} no answer.`)
      : served('plain', `${some}, the last ${at(lastMs)}`, undefined, lastMs),
  ];
};
