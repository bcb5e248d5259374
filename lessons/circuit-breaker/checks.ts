import { breakerSteps, openingsOf, type BreakerStep } from '../../core/analysis/facts/breaker.ts';
import { isIn } from '../../core/pictures/timeline/spans.ts';
import type { Trace } from '../../core/trace/record.ts';
import { deathOf, type Outage } from '../../core/analysis/facts/faults.ts';
import { isComplete, endMsOf } from '../../core/analysis/facts/steps.ts';
import { type Check, didNotHappen, type Finding, holdsSoFar } from '../../core/analysis/check/verdict.ts';
import { doneIf } from '../kit/outcome/work.ts';
import { serviceOutages } from './two-servers.ts';

/** How many recent calls are judged, and after how long an unanswered call counts as failed. */
const windowSize = 20;
const silentMs = 1000;

/**
 * The breaker opens only for a reason: of the last calls whose outcome was known, at least this share had failed or had gone
 * without an answer for too long.
 *
 * @param share from 0 to 1.
 */
export function opensOnlyWhenSick(share: number): Check {
  return (trace) => {
    const calls = new Map<string, { atMs: number; ok: boolean | null }>();
    let lowest = 1;
    let openings = 0;
    for (const { seq, atMs, from, to, passed, ended } of breakerSteps(trace)) {
      const admitted = ended && calls.get(ended.call);
      if (admitted) admitted.ok = ended.ok;
      if (from === 'closed' && to === 'open') {
        const known = [...calls.values()]
          .filter((call) => call.ok !== null || atMs - call.atMs > silentMs)
          .slice(-windowSize);
        const bad = known.filter(({ ok }) => !ok);
        const found = known.length > 0 ? bad.length / known.length : 0;
        lowest = Math.min(lowest, found);
        openings++;
        if (found < share) {
          const why = `it opens when ${bad.length} of the last ${known.length} calls had failed`;
          return { verdict: 'broken', why, records: [seq], ...percent(found, share) };
        }
      }
      for (const call of passed) calls.set(call, { atMs, ok: null });
    }
    return holdsSoFar(trace, openings > 0 ? percent(lowest, share) : {});
  };
}

function percent(found: number, share: number): Pick<Finding, 'measured' | 'expected' | 'unit'> {
  return { measured: Math.round(found * 100), expected: share * 100, unit: '% failed' };
}

/** The breaker opens at exactly the `count`-th failure since it closed, however long ago the first of them was. */
export function opensAtFailure(count: number): Check {
  return (trace) => {
    let failures = 0;
    let openings = 0;
    for (const { seq, begins, from, to, ended } of breakerSteps(trace)) {
      if (begins || (to === 'closed' && from !== 'closed')) failures = 0;
      else if (ended && !ended.ok) failures++;
      const isLate = from === 'closed' && to === 'closed' && failures >= count;
      if (!isLate && (from !== 'closed' || to === 'closed')) continue;
      openings++;
      if (isLate || failures !== count) {
        const why = `it ${isLate ? 'stays closed' : 'opens'} at failure ${failures} since it closed`;
        return { verdict: 'broken', why, records: [seq], measured: failures, expected: count, unit: 'failures' };
      }
    }
    const verdict = isComplete(trace) && openings > 0 ? 'holds' : 'unknown';
    return { verdict, measured: openings, unit: openings === 1 ? 'opening' : 'openings' };
  };
}

/** The same for a run so short that it may end before that failure. */
export function opensOnlyAtFailure(count: number): Check {
  return (trace) => {
    const result = opensAtFailure(count)(trace);
    return result.verdict === 'unknown' && isComplete(trace) ? { ...result, verdict: 'holds' } : result;
  };
}

/**
 * The breaker is closed while the service is healthy, and opens soon after the start of an outage that lasts long enough.
 *
 * @param withinMs how soon. It may open this late even if the outage is over by then.
 */
export function opensInTime(withinMs: number): Check {
  return (trace) => {
    const outages = serviceOutages(trace);
    const excused = outages.map(({ fromMs, toMs }) => [fromMs, Math.max(toMs, fromMs + withinMs)] as const);
    const early = openingsOf(trace).find(
      ({ atMs }) => !excused.some(([fromMs, toMs]) => fromMs <= atMs && atMs <= toMs),
    );
    if (early) return { verdict: 'broken', why: 'it opens while the service is well', records: [early.seq] };
    if (!isComplete(trace)) return { verdict: 'unknown' };
    const long = outages.find(({ fromMs, toMs }) => toMs - fromMs > withinMs);
    if (!long) return { verdict: 'holds' };
    // It may have been open before.
    const before = breakerSteps(trace).findLast(({ atMs }) => atMs < long.fromMs);
    if (before?.to === 'open') return { verdict: 'holds', measured: 0, expected: withinMs, unit: 'ms' };
    return judgeOpening(trace, long, withinMs);
  };
}

const openingAfter = (trace: Trace, { fromMs }: Outage) => openingsOf(trace).find(({ atMs }) => atMs >= fromMs);

function judgeOpening(trace: Trace, outage: Outage, withinMs: number): Finding {
  const opening = openingAfter(trace, outage);
  if (!opening) return { verdict: 'broken', why: 'it never opens', records: [outage.seq] };
  const found = { measured: opening.atMs - outage.fromMs, expected: withinMs, unit: 'ms' };
  if (found.measured <= withinMs) return { verdict: 'holds', ...found };
  return { verdict: 'broken', why: 'it opens too late', records: [opening.seq], ...found };
}

/** @returns the steps that refuse calls while the service is healthy, how many calls they refuse, and the number of all calls. */
export function needlessRefusals(trace: Trace) {
  const [steps, outages] = [breakerSteps(trace), serviceOutages(trace)];
  const refusals = steps.filter(({ atMs, rejected }) => rejected.length > 0 && !isIn(outages, atMs));
  const refused = refusals.reduce((sum, { rejected }) => sum + rejected.length, 0);
  return { refusals, refused, calls: callsIn(steps) };
}

/** @returns how many calls the breaker let through or refused. */
export function callsIn(steps: readonly BreakerStep[]): number {
  return steps.reduce((sum, { passed, rejected }) => sum + passed.length + rejected.length, 0);
}

/** The breaker refuses no call while the service is healthy. Measures the share of all calls that it refuses then. */
export const refusesNobody: Check = (trace) => {
  const { refusals, refused, calls } = needlessRefusals(trace);
  const found = { measured: Math.round((100 * refused) / Math.max(calls, 1)), expected: 0, unit: '%' };
  if (refused === 0) return holdsSoFar(trace, found);
  const records = refusals.slice(0, 10).map(({ seq }) => seq);
  return { verdict: 'broken', why: `it refuses ${refused} of ${calls} calls`, records, ...found };
};

/**
 * The service hangs, and the breaker opens within `withinMs`. Measures how soon. A shorter hang counts only if the
 * breaker opens, and one that begins while it is open doesn't count.
 */
export function opensOnceHung(withinMs: number): Check {
  return (trace) => {
    const life = breakerSteps(trace);
    const delayOf = (outage: Outage) => (openingAfter(trace, outage)?.atMs ?? Infinity) - outage.fromMs;
    const hangs = serviceOutages(trace).filter((outage) => {
      const { how, fromMs, toMs } = outage;
      const isOpen = life.findLast(({ atMs }) => atMs < fromMs)?.to === 'open';
      return how === 'hung' && !isOpen && (toMs - fromMs > withinMs || delayOf(outage) <= withinMs);
    });
    const hang = hangs.find((outage) => delayOf(outage) > withinMs) ?? hangs[0];
    if (!hang) return didNotHappen(trace, 'the service does not hang in front of a breaker that is closed');
    if (!openingAfter(trace, hang) && !isComplete(trace)) return { verdict: 'unknown' };
    return judgeOpening(trace, hang, withinMs);
  };
}

/** The service hangs for at least this long, and the breaker stays closed throughout. Measures how long. */
export function closedWhileHung(forMs: number): Check {
  return (trace) => {
    const endMs = (deathOf(trace, 'breaker') ?? trace.records.at(-1))?.atMs ?? 0;
    const life = breakerSteps(trace);
    for (const { how, seq, fromMs, toMs } of serviceOutages(trace)) {
      const [untilMs, before] = [Math.min(toMs, endMs), life.findLast(({ atMs }) => atMs < fromMs)?.to ?? 'closed'];
      const states = [before, ...life.filter(({ atMs }) => atMs >= fromMs && atMs <= untilMs).map(({ to }) => to)];
      const measured = untilMs - fromMs;
      if (how === 'hung' && measured >= forMs && states.every((state) => state === 'closed'))
        return { verdict: 'holds', records: [seq], measured, unit: 'ms' };
    }
    return didNotHappen(trace, 'it is not closed in front of a service that hangs');
  };
}

/**
 * At the end the service has been healthy for at least this long, but the breaker is still half-open, waiting on a call
 * that it admitted earlier. Measures how long the service has been healthy.
 */
export function stuckHalfOpen(forMs: number): Check {
  return (trace) => {
    const life = breakerSteps(trace);
    const endMs = endMsOf(trace);
    const wellMs = Math.max(0, ...serviceOutages(trace).map(({ toMs }) => toMs));
    const answered = new Set(life.map(({ ended }) => ended?.call));
    const probe = life.findLast(({ to, passed }) => to === 'halfOpen' && passed.some((call) => !answered.has(call)));
    const isStuck = probe && life.every(({ seq, to }) => seq < probe.seq || to === 'halfOpen');
    if (!isStuck || probe.atMs > wellMs || endMs - wellMs < forMs || deathOf(trace, 'breaker'))
      return didNotHappen(trace, 'no call without an answer keeps it half-open');
    return { verdict: 'holds', records: [probe.seq], measured: endMs - wellMs, unit: 'ms' };
  };
}

/** @returns how many calls fail or are refused in these steps. */
export function lostIn(steps: readonly BreakerStep[]): number {
  return steps.reduce((sum, { ended, rejected }) => sum + rejected.length + (ended?.ok === false ? 1 : 0), 0);
}

/** While the service is up, most calls get its answer. No breaker can get them one while it is down. */
export const answersWhileHealthy: Check = doneIf((trace) => {
  const outages = serviceOutages(trace);
  const steps = breakerSteps(trace).filter(({ atMs }) => !isIn(outages, atMs));
  return steps.filter(({ ended }) => ended?.ok).length > lostIn(steps);
}, 'most calls get no answer, even while the service is up');
