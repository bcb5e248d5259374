import { breakerLife } from '../../core/facts/breaker.ts';
import { outagesOf } from '../../core/facts/faults.ts';
import { deathOf, isComplete } from '../../core/facts/steps.ts';
import { type Check, didNotHappen, type Finding } from '../../core/check/verdict.ts';

/** How many calls it looks at, and how long one may go without an answer before that is as bad as a failure. */
const looksAt = 20;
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
    for (const { seq, atMs, from, to, passed, ended } of breakerLife(trace)) {
      const told = ended && calls.get(ended.call);
      if (told) told.ok = ended.ok;
      if (from === 'closed' && to === 'open') {
        const known = [...calls.values()]
          .filter((call) => call.ok !== null || atMs - call.atMs > silentMs)
          .slice(-looksAt);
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
    return { verdict: isComplete(trace) ? 'holds' : 'unknown', ...(openings > 0 && percent(lowest, share)) };
  };
}

function percent(found: number, share: number): Pick<Finding, 'measured' | 'expected' | 'unit'> {
  return { measured: Math.round(found * 100), expected: share * 100, unit: '% failed' };
}

/** Closed, it opens at the `count`-th failure since it closed, and at no other: however long ago the first of them was. */
export function opensAtFailure(count: number): Check {
  return (trace) => {
    let failures = 0;
    let openings = 0;
    for (const { seq, begins, from, to, ended } of breakerLife(trace)) {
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

/**
 * It is closed while the service is well, and open soon after an outage begins that lasts for long enough.
 *
 * @param withinMs how soon. It may open as late as this, though the outage is over by then.
 */
export function opensInTime(withinMs: number): Check {
  return (trace) => {
    const outages = outagesOf(trace, 'service');
    const openings = breakerLife(trace).filter(({ from, to }) => from !== 'open' && to === 'open');
    const early = openings.find(({ atMs }) => {
      return !outages.some(({ fromMs, toMs }) => fromMs <= atMs && atMs <= Math.max(toMs, fromMs + withinMs));
    });
    if (early) return { verdict: 'broken', why: 'it opens while the service is well', records: [early.seq] };
    if (!isComplete(trace)) return { verdict: 'unknown' };
    const long = outages.find(({ fromMs, toMs }) => toMs - fromMs > withinMs);
    if (!long) return { verdict: 'holds' };
    // It may have been open before.
    const before = breakerLife(trace).findLast(({ atMs }) => atMs < long.fromMs);
    if (before?.to === 'open') return { verdict: 'holds', measured: 0, expected: withinMs, unit: 'ms' };
    const opening = openings.find(({ atMs }) => atMs >= long.fromMs);
    if (!opening) return { verdict: 'broken', why: 'it never opens', records: [long.seq] };
    const found = { measured: opening.atMs - long.fromMs, expected: withinMs, unit: 'ms' };
    if (found.measured <= withinMs) return { verdict: 'holds', ...found };
    return { verdict: 'broken', why: 'it opens too late', records: [opening.seq], ...found };
  };
}

/** While the service is well, it turns nobody away. Measures what share of all calls it refuses then. */
export const refusesNobody: Check = (trace) => {
  const life = breakerLife(trace);
  const outages = outagesOf(trace, 'service');
  const isWell = (atMs: number) => !outages.some(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs);
  const refusals = life.filter(({ atMs, rejected }) => rejected.length > 0 && isWell(atMs));
  const refused = refusals.reduce((sum, { rejected }) => sum + rejected.length, 0);
  const calls = life.reduce((sum, { passed, rejected }) => sum + passed.length + rejected.length, 0);
  const found = { measured: Math.round((100 * refused) / Math.max(calls, 1)), expected: 0, unit: '%' };
  if (refused === 0) return { verdict: isComplete(trace) ? 'holds' : 'unknown', ...found };
  const records = refusals.slice(0, 10).map(({ seq }) => seq);
  return { verdict: 'broken', why: `it refuses ${refused} of ${calls} calls`, records, ...found };
};

/**
 * The service hangs, and the breaker opens soon. Measures how soon. One that is over before the breaker has to open counts only if it
 * does, and one that begins while it is open doesn't.
 *
 * @param withinMs at most.
 */
export function opensOnceHung(withinMs: number): Check {
  return (trace) => {
    const life = breakerLife(trace);
    const hung = outagesOf(trace, 'service').flatMap(({ how, seq, fromMs, toMs }) => {
      const isOpen = life.findLast(({ atMs }) => atMs < fromMs)?.to === 'open';
      const opening = life.find(({ atMs, from, to }) => atMs >= fromMs && from !== 'open' && to === 'open');
      const measured = (opening?.atMs ?? Infinity) - fromMs;
      const counts = how === 'hung' && !isOpen && (toMs - fromMs > withinMs || measured <= withinMs);
      return counts ? [{ seq, opening, measured }] : [];
    });
    const [first] = hung;
    if (!first) return didNotHappen(trace, 'the service does not hang in front of a breaker that is closed');
    const { seq, opening, measured } = hung.find((candidate) => candidate.measured > withinMs) ?? first;
    if (!opening && !isComplete(trace)) return { verdict: 'unknown' };
    if (!opening) return { verdict: 'broken', why: 'it never opens', records: [seq] };
    const found = { measured, expected: withinMs, unit: 'ms' };
    if (measured <= withinMs) return { verdict: 'holds', ...found };
    return { verdict: 'broken', why: 'it opens too late', records: [opening.seq], ...found };
  };
}

/** The service hangs for at least this long, and the breaker stays closed throughout. Measures how long. */
export function closedWhileHung(forMs: number): Check {
  return (trace) => {
    const endMs = (deathOf(trace, 'breaker') ?? trace.records.at(-1))?.atMs ?? 0;
    const life = breakerLife(trace);
    for (const { how, seq, fromMs, toMs } of outagesOf(trace, 'service')) {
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
    const life = breakerLife(trace);
    const endMs = trace.records.at(-1)?.atMs ?? 0;
    const wellMs = Math.max(0, ...outagesOf(trace, 'service').map(({ toMs }) => toMs));
    const answered = new Set(life.map(({ ended }) => ended?.call));
    const probe = life.findLast(({ to, passed }) => to === 'halfOpen' && passed.some((call) => !answered.has(call)));
    const isStuck = probe && life.every(({ seq, to }) => seq < probe.seq || to === 'halfOpen');
    if (!isStuck || probe.atMs > wellMs || endMs - wellMs < forMs || deathOf(trace, 'breaker'))
      return didNotHappen(trace, 'no call without an answer keeps it half-open');
    return { verdict: 'holds', records: [probe.seq], measured: endMs - wellMs, unit: 'ms' };
  };
}
