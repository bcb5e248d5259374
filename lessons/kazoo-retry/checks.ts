import { harmAt } from '../../core/analysis/check/harm.ts';
import { type CallMade, callsOf, isAnswered } from '../../core/analysis/facts/calls.ts';
import { faultIntervals } from '../../core/analysis/facts/faults.ts';
import { stepsInto, stepsOf } from '../../core/analysis/facts/steps.ts';
import { type Check, type Finding, holdsSoFar } from '../../core/analysis/check/verdict.ts';
import { participantOf } from '../../core/trace/participant-of.ts';
import type { Trace } from '../../core/trace/record.ts';
import { callOutcomes } from '../kit/outcome/calls.ts';
import { at, share, topic } from '../kit/outcome/note.ts';
import type { OutcomeReader } from '../kit/outcome/outcome.ts';
import { luck } from '../kit/outcome/work.ts';
import { shop } from './lanes.ts';
import { hasPool, tasksTaken } from './pool.ts';

/** Every customer gets a page before leaving. Without the pool, Bo is the only one. */
export function getsThePage(trace: Trace): Finding {
  const left = stepsInto(trace, 'asker', 'gone');
  if (left.length > 0) return { verdict: 'broken', why: whoLeaves(trace), records: left.map(({ seq }) => seq) };
  const served = stepsInto(trace, 'asker', 'answered').length;
  if (served > 0 && served === stepsInto(trace, 'asker', 'waiting').length) return { verdict: 'holds' };
  return {
    verdict: 'unknown',
    why: `the run is over before ${hasPool(trace) ? 'every customer' : 'bo'} has an answer`,
  };
}

function whoLeaves(trace: Trace): string {
  if (!hasPool(trace)) return 'bo leaves without his page';
  const [left, all] = [stepsInto(trace, 'asker', 'gone'), stepsInto(trace, 'asker', 'waiting')];
  return `${share(left.length, all.length, 'customers', ['leaves', 'leave'])} without a page`;
}

/** The customers get their pages, and a pool gets tasks to work on. */
export function workIsDone(trace: Trace): Finding {
  if (hasPool(trace) && tasksTaken(trace) === 0) return { verdict: 'broken', why: 'no worker gets a task' };
  return getsThePage(trace);
}

/**
 * No call takes longer than its deadline, plus 100 ms of grace. An unanswered call lasts until the run ends or
 * its caller is killed. Measures the longest.
 *
 * @param caller its address, or its machine's name if there are several.
 * @param ending which calls are looked at: all, or only those that were answered in the end.
 */
export function callsInTime(caller: string, ending: 'anything' | 'an answer' = 'anything'): Check {
  return (trace) => {
    const expected = Number(trace.header.knobs['deadlineMs']) + 100;
    const calls = callsBy(trace, caller).filter((call) => ending === 'anything' || isAnswered(call));
    const longest = calls.reduce((a, b) => (b.tookMs > a.tookMs ? b : a), { end: { seq: 0 }, tookMs: 0 });
    const found: Omit<Finding, 'verdict'> = { measured: Math.round(longest.tookMs), expected, unit: 'ms' };
    if (longest.tookMs <= expected) return holdsSoFar(trace, found);
    const why = `a call takes ${Math.round(longest.tookMs)} ms`;
    return { verdict: 'broken', why, records: [longest.end.seq], ...found };
  };
}

function callsBy(trace: Trace, caller: string): CallMade[] {
  const addresses = new Set(stepsOf(trace, caller).map(({ actor }) => actor));
  return [...addresses].flatMap((address) => callsOf(trace, address));
}

const customerLeaves: OutcomeReader = (trace) => {
  const left = stepsInto(trace, 'asker', 'gone');
  if (left.length === 0) return [];
  const text = hasPool(trace) ? 'A customer leaves without a page.' : 'Bo leaves without his page.';
  const harms = left.map((step) => harmAt(step, 'failed-call', text));
  if (hasPool(trace))
    return [topic('left', 'Customers who leave').harm(harms, String(left.length), `${whoLeaves(trace)}.`)];
  const when = at(left[0]!.atMs);
  return [topic('left', 'Bo leaves').harm(harms, when, [`Bo leaves ${when}`, 'without his page.'])];
};

/** The workers' pollers, or else the outermost machine of Ana's shop. */
function callerIn(trace: Trace): string {
  return hasPool(trace) ? 'poller' : shop;
}

export const inTime: Check = (trace) => callsInTime(callerIn(trace))(trace);

/** An outage held up a call that has no timeout, and happened to end before the deadline. */
export const luckyCall = luck((trace) => {
  if (inTime(trace).verdict !== 'holds' || stepsOf(trace, 'timeout').length > 0) return undefined;
  const isHeldUp = ({ sent }: CallMade): boolean =>
    faultIntervals(trace, 'partition', participantOf(sent.actor)).some(
      ({ fromMs, toMs }) => fromMs <= sent.atMs && sent.atMs < toMs,
    );
  return callsBy(trace, callerIn(trace)).some(isHeldUp) ? 'the network comes back before the deadline' : undefined;
});

const shopCalls = callOutcomes(/^ana\/(fallback|poller)$/, 'deadlineMs');
const poolCalls = callOutcomes(/\/poller$/, 'deadlineMs');

/** The first harm makes the heading: the shop's late call, or the customers that a pool crowds out. */
export const callsAndCustomers: OutcomeReader = (trace, judged) =>
  (hasPool(trace) ? [customerLeaves, poolCalls] : [shopCalls, customerLeaves]).flatMap((read) => read(trace, judged));
