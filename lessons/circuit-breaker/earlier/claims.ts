import { opensAtFailure, opensOnlyWhenSick, callsIn } from '../checks.ts';
import { reached, type Check, type Finding, holdsSoFar, noneOf } from '../../../core/analysis/check/verdict.ts';
import type { Knobs } from '../../../core/trace/record.ts';
import type { Claim } from '../../kit/model.ts';
import { breakerSteps, type BreakerStep, mostProbes } from '../../../core/analysis/facts/breaker.ts';
import { isComplete, stepsOf } from '../../../core/analysis/facts/steps.ts';

/** How many calls a breaker of this edition needs to close again. */
export const trials = 3;

/** The share of failures that would be a reason to open. */
const sick = 0.5;

/** This many calls unanswered for this long are a silence that a breaker should have noticed. */
const silence = [20, 10_000] as const;

function claim(id: string, statement: string, check: Claim['check']): Claim {
  return { id, statement, check };
}

export const claims = {
  openWhileHealthy: claim('open-while-healthy', 'It opens while most of the recent calls went well.', () =>
    reached(opensOnlyWhenSick(sick)),
  ),
  onlyWhenSick: claim('only-when-sick', 'It opens only when half of the recent calls failed or had no answer.', () =>
    opensOnlyWhenSick(sick),
  ),
  neverForgets: claim(
    'never-forgets',
    'It opens at the k-th failure since it closed, however long ago the first one was.',
    ({ threshold = 0 }) => opensAtFailure(threshold),
  ),
  theory: claim(
    'availability',
    'Behind it, as many calls are answered as theory says: M(1 − p) / (M + n·R·rps), with M = F/p.',
    availabilityAbout,
  ),
  free: claim('costs-nothing', 'Behind it, as many calls are answered as the service answers.', ({ failing = 0 }) =>
    costsNothing(failing / 1000),
  ),
  rush: claim('rush', 'Half-open, it lets everybody through.', ({ burst = 0 }) => reached(triesAtMost(burst - 1))),
  fewTry: claim('few-try', 'Half-open, it lets through only as many calls as it needs.', () => triesAtMost(trials)),
  oneTries: claim('one-tries', 'Half-open, it lets one call through.', () => triesAtMost(1)),
  deaf: claim('deaf-to-silence', 'It stays closed while calls go unanswered for ten seconds and more.', () =>
    reached(hearsSilence(...silence)),
  ),
  hears: claim('hears-silence', 'It doesn’t stay closed while twenty calls have had no answer for ten seconds.', () =>
    hearsSilence(...silence),
  ),
  staleCloses: claim(
    'stale-closes',
    'It closes on answers to calls from before it opened, and none of its probes has been answered.',
    () => reached(closesOnTrials),
  ),
  probesClose: claim('probes-close', 'It closes only when one of its probes has been answered.', () => closesOnTrials),
  protects: claim('opens-and-closes', 'It opens while the service is unwell, and closes again.', () => opensAndCloses),
  keepsWaiting: claim('keeps-waiting', 'Half-open, it keeps callers waiting for as long as its probe hangs.', () =>
    reached(decidesAtOnce),
  ),
};

/** Half-open, it never lets more than `count` calls through. */
function triesAtMost(count: number): Check {
  return (trace) => {
    const { count: most, seq: mostAt } = mostProbes(trace);
    const found = { measured: most, expected: count, unit: 'probes' };
    if (most > count)
      return { verdict: 'broken', why: `half-open, it lets ${most} calls through`, records: [mostAt], ...found };
    return holdsSoFar(trace, found);
  };
}

/** It closes only after one of the current probes has succeeded: answers to older calls don't count. */
const closesOnTrials: Check = (trace) => {
  let trials = new Set<string>();
  let succeeded = 0;
  let closings = 0;
  for (const { seq, from, to, passed, ended } of breakerSteps(trace)) {
    if (from === 'halfOpen') succeeded += Number(ended?.ok === true && trials.has(ended.call));
    if (from === 'halfOpen' && to === 'closed') {
      closings++;
      const why = 'it closes on answers to calls from before it opened';
      if (succeeded === 0) return { verdict: 'broken', why, records: [seq], measured: 0, unit: 'probes answered' };
    }
    if (to !== from) [trials, succeeded] = [new Set(), 0];
    if (to === 'halfOpen') for (const call of passed) trials.add(call);
  }
  return holdsSoFar(trace, { measured: closings, unit: 'times closed' });
};

/** Closed, it does not go on letting calls through while `calls` of them have had no answer for `silentMs`. */
function hearsSilence(calls: number, silentMs: number): Check {
  return (trace) => {
    const open = new Map<string, number>();
    let most = 0;
    for (const { seq, atMs, to, passed, ended } of breakerSteps(trace)) {
      if (ended) open.delete(ended.call);
      if (to === 'closed' && passed.length > 0) {
        const silent = [...open.values()].filter((sinceMs) => atMs - sinceMs > silentMs).length;
        most = Math.max(most, silent);
        if (silent >= calls) {
          const why = `closed, it lets a call through while ${silent} have had no answer for ${silentMs / 1000} s`;
          return { verdict: 'broken', why, records: [seq], measured: silent, expected: calls, unit: 'without answer' };
        }
      }
      for (const call of passed) open.set(call, atMs);
    }
    return holdsSoFar(trace, { measured: most, unit: 'without answer' });
  };
}

/** A call is let through or turned away at once: nobody waits for the breaker itself. */
const decidesAtOnce: Check = (trace) => {
  const waits = stepsOf(trace, 'breaker').filter(
    ({ event, effects }) => event.type === 'call' && !effects.some(({ type }) => type === 'call' || type === 'settled'),
  );
  return noneOf(trace, waits, 'calls kept waiting', `${waits.length} calls wait for the breaker to decide`);
};

/** It was open, and is closed again at the end. */
const opensAndCloses: Check = (trace) => {
  const life = breakerSteps(trace);
  const measured = life.filter(({ from, to }) => to === 'open' && from !== 'open').length;
  const found = { measured, unit: 'openings' };
  if (!isComplete(trace)) return { verdict: 'unknown', ...found };
  if (measured === 0) return { verdict: 'broken', why: 'it never opens', ...found };
  if (life.at(-1)!.to === 'closed') return { verdict: 'holds', ...found };
  return { verdict: 'broken', why: 'it doesn’t close again', ...found };
};

/** How many standard deviations a share may lie from what theory expects before chance is no excuse. */
const deviations = 4;

/**
 * The share of calls that are answered well is the one that theory gives for a breaker whose count of failures never
 * decays: A = M(1−p) / (M + n·R·rps), where M calls were let through for n openings of length R, and F failures among them
 * take M = F/p calls. With k failures for every opening, which another claim decides, that is the k/p of the books.
 *
 * How many calls F failures take is left to chance, and few come early or late by much: M may be off by the factor e^(z/√F),
 * and that decides how near the measured share must be. Counts whole cycles: to the end of the last open time.
 */
function availabilityAbout({ failing = 0, openMs = 0, perSecond = 0 }: Knobs): Check {
  const p = failing / 1000;
  return (trace) => {
    const life = breakerSteps(trace);
    const end = life.findLastIndex(({ from, to }) => from === 'open' && to !== 'open');
    const cycles = life.slice(0, end);
    const openings = cycles.filter(({ from, to }) => to === 'open' && from !== 'open').length;
    const failures = cycles.filter(({ ended }) => ended?.ok === false).length;
    if (openings === 0 || !isComplete(trace)) return { verdict: 'unknown', why: 'it was not open for a whole time' };
    const passes = failures / p;
    const rejects = (openings * openMs * perSecond) / 1000;
    const shareFor = (passed: number) => (passed * (1 - p)) / (passed + rejects);
    const factor = exponential(deviations / Math.sqrt(failures));
    return within(share(cycles), shareFor(passes), [shareFor(passes / factor), shareFor(passes * factor)]);
  };
}

/** As many calls succeed as the service itself would answer well: the breaker costs nothing. */
function costsNothing(failing: number): Check {
  return (trace) => {
    const life = breakerSteps(trace);
    const calls = callsIn(life);
    if (calls === 0 || !isComplete(trace)) return { verdict: 'unknown' };
    const expected = 1 - failing;
    const tolerance = deviations * Math.sqrt((failing * expected) / calls) + 1 / calls;
    return within(share(life), expected, [expected - tolerance, expected + tolerance]);
  };
}

function within(found: number, expected: number, [least, most]: readonly [number, number]): Finding {
  const shares = { measured: percent(found), expected: percent(expected), unit: '% answered' };
  if (found >= least && found <= most) return { verdict: 'holds', ...shares };
  return { verdict: 'broken', why: `chance allows ${percent(least)} to ${percent(most)} %`, ...shares };
}

/** The share of all calls that succeeded. */
function share(life: readonly BreakerStep[]): number {
  return life.filter(({ ended }) => ended?.ok === true).length / callsIn(life);
}

function percent(part: number): number {
  return Math.round(part * 1000) / 10;
}

/** Approximates e^x with plain multiplications, which every engine rounds alike. */
function exponential(x: number): number {
  const steps = 1000;
  let product = 1;
  for (let step = 0; step < steps; step++) product *= 1 + x / steps;
  return product;
}
