import { harmAt } from '../../core/analysis/check/harm.ts';
import { callsOf, isAnswered } from '../../core/analysis/facts/calls.ts';
import { stepsInto } from '../../core/analysis/facts/steps.ts';
import { type Check, type Finding, holdsSoFar } from '../../core/analysis/check/verdict.ts';
import type { Trace } from '../../core/trace/record.ts';
import { at, topic } from '../kit/outcome/note.ts';
import type { OutcomeReader } from '../kit/outcome/outcome.ts';

/** Bo gets his page before he leaves. */
export function boGetsThePage(trace: Trace): Finding {
  if (stepsInto(trace, 'asker', 'answered').length > 0) return { verdict: 'holds' };
  const [left] = stepsInto(trace, 'asker', 'gone');
  if (!left) return { verdict: 'unknown', why: 'the run is over before bo has an answer' };
  return { verdict: 'broken', why: 'bo leaves without his page', records: [left.seq] };
}

/**
 * No call takes longer than its deadline, plus 100 ms of grace. An unanswered call lasts until the run ends or
 * its caller is killed. Measures the longest.
 *
 * @param caller its address.
 * @param ending which calls are looked at: all, or only those that were answered in the end.
 */
export function callsInTime(caller: string, ending: 'anything' | 'an answer' = 'anything'): Check {
  return (trace) => {
    const expected = Number(trace.header.knobs['deadlineMs']) + 100;
    const calls = callsOf(trace, caller).filter((call) => ending === 'anything' || isAnswered(call));
    const longest = calls.reduce((a, b) => (b.tookMs > a.tookMs ? b : a), { end: { seq: 0 }, tookMs: 0 });
    const found: Omit<Finding, 'verdict'> = { measured: Math.round(longest.tookMs), expected, unit: 'ms' };
    if (longest.tookMs <= expected) return holdsSoFar(trace, found);
    const why = `a call takes ${Math.round(longest.tookMs)} ms`;
    return { verdict: 'broken', why, records: [longest.end.seq], ...found };
  };
}

export const customerLeaves: OutcomeReader = (trace) =>
  stepsInto(trace, 'asker', 'gone').map((step) =>
    topic('left', 'Bo leaves').harm([harmAt(step, 'failed-call', 'Bo leaves without his page.')], at(step.atMs), [
      `Bo leaves ${at(step.atMs)}`,
      'without his page.',
    ]),
  );
