import { counted } from '../../core/text/count.ts';
import type { Trace } from '../../core/trace/record.ts';
import { callsOf } from '../../core/facts/calls.ts';
import { isComplete, restarted, stepsOf } from '../../core/facts/steps.ts';
import { type Check, didNotHappen } from '../../core/check/verdict.ts';

interface Call {
  seq: number;
  /** Until the answer or the error; of one that had neither, until the end of the run, or of the caller. */
  tookMs: number;
  error: string | undefined;
}

/** In the order in which they were answered, or asked if they never were. */
function callsBy(trace: Trace, asker: string): Call[] {
  const calls = callsOf(trace, asker).map(({ asked, settled, over }): Call => {
    const { error } = (settled?.event['outcome'] ?? {}) as { error?: string };
    return { seq: (settled ?? asked).seq, tookMs: over.atMs - asked.atMs, error };
  });
  return calls.sort((a, b) => a.seq - b.seq);
}

/** What a caller is told that is turned away. */
const refusals = ['full', 'rejected', 'refused', 'throttled', 'shed', 'overBudget'];

/** Nobody waits for longer than this, for an answer or for an error. Measures the longest wait. */
export function answeredWithin(asker: string, withinMs: number): Check {
  return (trace) => {
    const calls = callsBy(trace, asker);
    if (calls.length === 0 || !isComplete(trace)) return { verdict: 'unknown' };
    const slowest = calls.reduce((a, b) => (b.tookMs > a.tookMs ? b : a));
    const found = { measured: slowest.tookMs, expected: withinMs, unit: 'ms' };
    if (slowest.tookMs <= withinMs) return { verdict: 'holds', ...found };
    const late = calls.filter(({ tookMs }) => tookMs > withinMs);
    return {
      verdict: 'broken',
      why: `${counted(late.length, 'calls')} answered too late`,
      records: [slowest.seq],
      ...found,
    };
  };
}

/** Nobody is turned away. Measures how many are. */
export function noneTurnedAway(asker: string): Check {
  return (trace) => {
    const calls = callsBy(trace, asker);
    if (calls.length === 0 || !isComplete(trace)) return { verdict: 'unknown' };
    const refused = calls.filter(({ error }) => error !== undefined && refusals.includes(error));
    const found = { measured: refused.length, expected: 0, unit: 'refused' };
    if (refused.length === 0) return { verdict: 'holds', ...found };
    const records = refused.slice(0, 10).map(({ seq }) => seq);
    return { verdict: 'broken', why: `${refused.length} of ${calls.length} calls are refused`, records, ...found };
  };
}

/** A store that hung and has recovered is asked again. @param customers at whose calls it could be; without them, at any time. */
export function askedAgain(store: string, customers?: string): Check {
  return (trace) => {
    const steps = stepsOf(trace, store);
    const recovers = steps.findLast(({ event }) => event.type === 'recovered');
    if (!recovers || !isComplete(trace)) return { verdict: 'unknown' };
    const isWanted = ({ seq, effects }: { seq: number; effects: readonly { type: string }[] }) =>
      seq > recovers.seq && effects.some(({ type }) => type === 'call');
    if (customers !== undefined && !stepsOf(trace, customers).some(isWanted))
      return didNotHappen(trace, 'nobody comes once it has recovered');
    const calls = steps.filter(({ event, seq }) => event.type === 'call' && seq > recovers.seq).length;
    const found = { measured: calls, unit: 'calls' };
    if (calls > 0) return { verdict: 'holds', ...found };
    return { verdict: 'broken', why: 'nobody asks it any more', records: [recovers.seq], ...found };
  };
}

/** A server never has more calls than this, those that it works on included. Measures the most that it had. */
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
    return { verdict: isComplete(trace) ? 'holds' : 'unknown', ...found };
  };
}
