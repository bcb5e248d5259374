import { counted } from '../../core/text/count.ts';
import type { Trace } from '../../core/trace/record.ts';
import { callsOf, isAnswered } from '../../core/analysis/facts/calls.ts';
import { isComplete, stepsOf, type Step } from '../../core/analysis/facts/steps.ts';
import { restarted } from '../../core/analysis/facts/faults.ts';
import { textOf } from '../../core/trace/fields.ts';
import { type Check, didNotHappen, holdsSoFar, noneOf } from '../../core/analysis/check/verdict.ts';
import { share } from '../kit/outcome/note.ts';

/** A longer wait is harm. */
export const patienceMs = 1000;

interface Call {
  seq: number;
  sentMs: number;
  tookMs: number;
  error: string | undefined;
}

/** In the order in which they were answered, or asked if they never were. */
function callsBy(trace: Trace, asker: string): Call[] {
  const calls = callsOf(trace, asker).map(({ sent, answer, tookMs }) => {
    return { seq: (answer ?? sent).seq, sentMs: sent.atMs, tookMs, error: textOf(answer?.event['outcome'], 'error') };
  });
  return calls.sort((a, b) => a.seq - b.seq);
}

/** The errors that mean that a call was turned away. */
const refusals = ['full', 'rejected', 'refused', 'throttled', 'shed', 'overBudget'];
export const isRefused = ({ error }: Call) => error !== undefined && refusals.includes(error);

/** No caller waits longer than this, for an answer or for an error. Measures the longest wait. */
export function answeredWithin(asker: string, withinMs: number): Check {
  return (trace) => {
    const calls = callsBy(trace, asker);
    if (calls.length === 0 || !isComplete(trace)) return { verdict: 'unknown' };
    const slowest = calls.reduce((a, b) => (b.tookMs > a.tookMs ? b : a));
    const found = { measured: slowest.tookMs, expected: withinMs, unit: 'ms' };
    if (slowest.tookMs <= withinMs) return { verdict: 'holds', ...found };
    const late = calls.filter(({ tookMs }) => tookMs > withinMs);
    const why = `${counted(late.length, 'calls')} answered too late`;
    return { verdict: 'broken', why, records: [slowest.seq], ...found };
  };
}

/** No call is turned away. Measures how many are. */
export function noneTurnedAway(asker: string): Check {
  return (trace) => {
    const calls = callsBy(trace, asker);
    if (calls.length === 0 || !isComplete(trace)) return { verdict: 'unknown' };
    const refused = calls.filter(isRefused);
    return noneOf(trace, refused, 'refused', `${refused.length} of ${calls.length} calls are refused`);
  };
}

/** Every call gets its answer, however late. */
export function everybodyServed(asker: string): Check {
  return (trace) => {
    const calls = callsOf(trace, asker);
    if (!isComplete(trace)) return { verdict: 'unknown' };
    const unserved = calls.filter((call) => !isAnswered(call)).map(({ sent }) => sent);
    const why = `${share(unserved.length, calls.length, 'customers', ['gets', 'get'])} no price`;
    return noneOf(trace, unserved, 'customers', why);
  };
}

/** @returns the calls that are made while the store hangs. */
export function duringHang(trace: Trace, asker: string, store: string): Call[] {
  const timeOf = (type: string) => stepsOf(trace, store).find(({ event }) => event.type === type)?.atMs ?? Infinity;
  const fromMs = timeOf('hung');
  const toMs = timeOf('recovered');
  return callsBy(trace, asker).filter(({ sentMs }) => sentMs >= fromMs && sentMs < toMs);
}

/** Whether the cache sends its last caller straight to the database. */
export function isSkippedAtTheEnd(trace: Trace): boolean {
  const last = stepsOf(trace, 'cache').findLast(({ event }) => event.type === 'call');
  return last?.effects.some(({ type, to }) => type === 'call' && to === 'database') ?? false;
}

/** A store that hung and has recovered is asked again. @param customers if given, it has to be asked only if they call again. */
export function askedAgain(store: string, customers?: string): Check {
  return (trace) => {
    const steps = stepsOf(trace, store);
    const recovers = steps.findLast(({ event }) => event.type === 'recovered');
    if (!recovers || !isComplete(trace)) return { verdict: 'unknown' };
    const isWanted = ({ seq, effects }: Step) => seq > recovers.seq && effects.some(({ type }) => type === 'call');
    if (customers !== undefined && !stepsOf(trace, customers).some(isWanted))
      return didNotHappen(trace, 'nobody comes once it has recovered');
    const calls = steps.filter(({ event, seq }) => event.type === 'call' && seq > recovers.seq).length;
    const found = { measured: calls, unit: 'calls' };
    if (calls > 0) return { verdict: 'holds', ...found };
    return { verdict: 'broken', why: 'nobody asks it any more', records: [recovers.seq], ...found };
  };
}

/** A server never has more calls than this, including those in progress. Measures the most that it had. */
export function queueAtMost(server: string, limit: number): Check {
  return (trace) => {
    let [now, peak, peakAt] = [0, 0, 0];
    for (const { seq, event } of stepsOf(trace, server)) {
      if (event.type === 'call') now++;
      if (event.type === 'worked') now--;
      if (event.type === restarted) now = 0;
      if (now > peak) [peak, peakAt] = [now, seq];
    }
    const found = { measured: peak, expected: limit, unit: 'calls' };
    if (peak > limit) return { verdict: 'broken', why: `it has ${peak} calls at once`, records: [peakAt], ...found };
    return holdsSoFar(trace, found);
  };
}
