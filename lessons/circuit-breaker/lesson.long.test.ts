import { describe, expect, test } from 'vitest';
import { runOf } from '../kit/fixtures/means.ts';
import { variantOf } from '../kit/model.ts';
import { whatHappened } from '../kit/outcome/outcome.ts';
import { choicesOf, draw, play, scenarioOf, verdicts } from '../kit/run.ts';
import type { BreakerRules } from '../../core/machines/breaker/rules.ts';
import lesson from './lesson.ts';
import { type Act, breakerStory, served } from '../../core/analysis/check/fixtures/breaker-story.ts';
import { claimed, played } from '../../core/analysis/check/fixtures/played.ts';
import { answersWhileHealthy, opensAtFailure, opensInTime, opensOnlyWhenSick, refusesNobody } from './checks.ts';

test('the breaker of a healthy service refuses a third of all calls', () => {
  const found = verdicts(variantOf(lesson, 'as-written'), runOf(lesson, 'as-written'));
  expect(found.map(({ id, verdict, measured }) => `${id} ${verdict}: ${measured}`)).toEqual([
    'never-forgets holds: 2',
    'refuses holds: 33',
  ]);
});

test('claims that can fail do', () => {
  const brokenIn = (id: string, knobs: Record<string, number>) =>
    verdicts(variantOf(lesson, id), runOf(lesson, id, 7, knobs))
      .filter(({ verdict }) => verdict === 'broken')
      .map((claim) => claim.id);
  const few = { perSecond: 10 };
  expect(brokenIn('as-written', { ...few, failing: 0 })).toEqual(['refuses']);
  expect(brokenIn('as-written', { ...few, failing: 50, threshold: 6 })).toEqual(['never-forgets']);
  expect(brokenIn('in-a-row', { ...few, failing: 300 })).toEqual(['only-when-sick', 'refuses-nobody']);
  expect(brokenIn('no-limit', { limitMs: 1000 })).toEqual(['deaf-to-silence']);
  expect(brokenIn('stuck', { limitMs: 1000 })).toEqual(['stays-half-open']);
  expect(brokenIn('limit', { limitMs: 0 })).toEqual(['opens-when-down', 'hears-silence']);
});

test('the figure counts failures only while the breaker does', () => {
  const [, stands] = draw(lesson, runOf(lesson, 'limit')).lanes;
  expect(Math.max(...stands!.stairs.map(({ count }) => count))).toBe(5);
});

test('a breaker that opens on the failure rate is drawn with that, not with a count of failures', () => {
  const stairsOf = (knobs: Record<string, number>) =>
    draw(lesson, runOf(lesson, 'corrected', 7, { perSecond: 10, failing: 10, ...knobs })).lanes[1]!;
  const well = stairsOf({});
  expect(well.limit).toEqual({ count: 40, label: 'opens at 40% failures' });
  expect(Math.max(...well.stairs.map(({ count }) => count))).toBeLessThan(10);
  const broken = stairsOf({ outage: 1, forMs: 70_000 });
  const opensMs = broken.spans.find(({ says }) => says === 'open')!.fromMs;
  expect(broken.stairs.find(({ count }) => count >= 40)!.atMs).toBe(opensMs);
});

test('a call that is never answered keeps the breaker half-open, and is drawn', () => {
  const { arrows } = draw(lesson, runOf(lesson, 'stuck'));
  expect(arrows).toMatchObject([{ from: 'breaker', to: 'service', label: 'test call: no answer' }]);
});

test('a breaker that is stuck half-open does harm from when the service is well again', () => {
  const [, stuck] = draw(lesson, runOf(lesson, 'stuck')).lanes;
  expect(stuck!.spans.map(({ fromMs, says, tone }) => `${Math.round(fromMs / 1000)} s ${says} ${tone}`)).toEqual([
    '0 s closed holds',
    '20 s open waits',
    '51 s half-open waits',
    '60 s half-open harm',
  ]);
});

test('callers wait for as long as the breaker lets them through to a service that hangs', () => {
  const waits = ['no-limit', 'limit'].flatMap((id) => draw(lesson, runOf(lesson, id)).bands);
  expect(waits.map(({ label, fromMs, toMs }) => `${label}: ${Math.round((toMs - fromMs) / 1000)} s`)).toEqual([
    'callers wait: 120 s',
    'callers wait: 1 s',
  ]);
});

test('the corrected breaker opens only for a reason, however many call', () => {
  const [claim] = variantOf(lesson, 'corrected').claims;
  for (const perSecond of [5, 12, 50])
    for (const outage of [1, 2, 3])
      for (const limitMs of [0, 1000]) {
        const knobs = { perSecond, outage, limitMs, outageFromMs: 15_000, forMs: 40_000 };
        const found = claim!.check(knobs)(runOf(lesson, 'corrected', 7, knobs));
        expect(found, JSON.stringify(knobs)).toMatchObject({ verdict: 'holds', measured: expect.any(Number) });
      }
});

const opensAt = (call: string): Act[] => [
  ['passes', call, 'closed'],
  ['failed', call, 'open.resting'],
];

describe('opens only when the service is sick', () => {
  test('four old failures and a fifth are no reason', () => {
    const trace = breakerStory([...served(4, 'failed'), ...served(30, 'answered'), ...opensAt('x')]);
    expect(opensOnlyWhenSick(0.5)(trace)).toMatchObject({
      verdict: 'broken',
      why: 'it opens when 1 of the last 20 calls had failed',
      measured: 5,
    });
  });

  test('ten of the last twenty are', () => {
    const trace = breakerStory([...served(10, 'answered'), ...served(9, 'failed'), ...opensAt('x')]);
    expect(opensOnlyWhenSick(0.5)(trace)).toMatchObject({ verdict: 'holds', measured: 50 });
  });

  test('and so is no answer, once it has lasted a second', () => {
    const asks = Array.from({ length: 20 }, (_, index): Act => ['passes', `c${index}`, 'closed']);
    const opens: Act = ['rejects', 'x', 'open.resting'];
    expect(opensOnlyWhenSick(0.5)(breakerStory([...asks, ['waits', 'closed', 1100], opens])).verdict).toBe('holds');
    expect(opensOnlyWhenSick(0.5)(breakerStory([...asks, ['waits', 'closed', 500], opens])).verdict).toBe('broken');
  });

  test('a busy breaker does not count calls that have had no time to be answered', () => {
    const asks = (name: string) => Array.from({ length: 20 }, (_, at): Act => ['passes', `${name}${at}`, 'closed']);
    const acts: Act[] = [...asks('old'), ['waits', 'closed', 1100], ...asks('new'), ['rejects', 'x', 'open.resting']];
    expect(opensOnlyWhenSick(0.5)(breakerStory(acts)).verdict).toBe('holds');
  });

  test('a run that was cut short cannot tell', () => {
    expect(opensOnlyWhenSick(0.5)(breakerStory(served(3, 'answered'), { cutShort: true })).verdict).toBe('unknown');
  });
});

test('opens at the k-th failure since it closed', () => {
  const twice: Act[] = [
    ...[...served(2, 'failed'), ...served(5, 'answered'), ...opensAt('x')],
    ['passes', 'y', 'halfOpen.unbounded'],
    ['answered', 'y', 'closed'],
    ...[...served(2, 'failed', 'closed', 'again' as 'failed'), ...opensAt('z')],
  ];
  expect(opensAtFailure(3)(breakerStory(twice))).toMatchObject({ verdict: 'holds', measured: 2 });
  expect(opensAtFailure(5)(breakerStory(twice))).toMatchObject({ verdict: 'broken', measured: 3, expected: 5 });
});

describe('opens in time', () => {
  const outage = (seq: number) => {
    const trace = breakerStory([...served(3, 'answered'), ['waits', 'closed', 900], ...opensAt('x')]);
    const record = trace.records[seq];
    if (record?.kind === 'step') Object.assign(record, { actor: 'service', event: { type: 'hung' } });
    return trace;
  };

  test('once the service hangs, and not before', () => {
    expect(opensInTime(1000)(outage(6))).toMatchObject({ verdict: 'holds', measured: 902 });
    expect(opensInTime(500)(outage(6))).toMatchObject({ verdict: 'broken', why: 'it opens too late' });
    expect(opensInTime(1000)(breakerStory(opensAt('x')))).toMatchObject({ why: 'it opens while the service is well' });
  });

  test('a closed breaker is right only while the service is well', () => {
    expect(opensInTime(1000)(breakerStory(served(3, 'answered'))).verdict).toBe('holds');
    const trace = breakerStory(served(3, 'answered'));
    Object.assign(trace.records[2]!, { actor: 'service', event: { type: 'broke' } });
    expect(opensInTime(1000)(trace)).toMatchObject({ verdict: 'broken', why: 'it never opens' });
  });
});

test('refuses nobody, or so many of a hundred calls', () => {
  expect(refusesNobody(breakerStory(served(9, 'answered'))).verdict).toBe('holds');
  const acts: Act[] = [...served(3, 'answered'), ['rejects', 'x', 'open.resting']];
  expect(refusesNobody(breakerStory(acts))).toMatchObject({ verdict: 'broken', measured: 25, unit: '%' });
});

const few = { perSecond: 10, failing: 0 };
const [staysUp, goesDown, hangs] = [0, 1, 2];

test('a service whose process stands still is not well', () => {
  const how = { knobs: { ...few, outage: staysUp, forMs: 60_000 }, decisions: ['pause:service@20000-40000'] };
  expect(opensInTime(10_000)(played('circuit-breaker/limit', how)).verdict).toBe('holds');
});

test('a breaker that counts to five and stays closed breaks the claim that it opens', () => {
  const trace = breakerStory([...served(3, 'failed'), ...served(3, 'answered')]);
  expect(opensAtFailure(3)(trace)).toMatchObject({
    verdict: 'broken',
    why: 'it stays closed at failure 3 since it closed',
  });
});

test.each([
  ['as-written', 'refuses', goesDown],
  ['limit', 'hears-silence', staysUp],
  ['limit', 'hears-silence', goesDown],
  ['no-limit', 'deaf-to-silence', staysUp],
  ['no-limit', 'deaf-to-silence', goesDown],
])('%s: %s is not told of a service with which nothing of the kind is wrong', (variant, claim, outage) => {
  const knobs = { ...few, outage, outageFromMs: 20_000, forMs: 60_000 };
  expect(claimed(`circuit-breaker/${variant}`, claim, { knobs })).toMatchObject({
    verdict: 'broken',
    didNotOccur: true,
  });
});

test('a breaker that hears of failures is not deaf to silence, and one that is open is not stuck half-open', () => {
  const knobs = { ...few, outage: hangs, outageFromMs: 20_000, forMs: 60_000 };
  expect(claimed('circuit-breaker/no-limit', 'deaf-to-silence', { knobs }).verdict).toBe('holds');
  const dies = { decisions: ['kill:service@50000'] };
  expect(claimed('circuit-breaker/stuck', 'stays-half-open').verdict).toBe('holds');
  expect(claimed('circuit-breaker/stuck', 'stays-half-open', dies)).toMatchObject({ didNotOccur: true });
});

const staysClosed = { ...few, outage: staysUp, forMs: 60_000 };

test('a service that cannot be reached would answer nobody, and does not hang', () => {
  const shareOf = (decision: string) =>
    refusesNobody(played('circuit-breaker/corrected', { knobs: staysClosed, decisions: [decision] })).measured;
  expect(shareOf('partition:breaker,service@20000-40000')).toBe(shareOf('pause:service@20000-40000'));
  const isCut = { knobs: staysClosed, decisions: ['partition:breaker,service@20000-40000'] };
  expect(claimed('circuit-breaker/limit', 'hears-silence', isCut)).toMatchObject({ didNotOccur: true });
});

test('a service that hangs goes on hanging when its process has stood still for a while', () => {
  const how = { knobs: { ...few, outage: hangs, outageFromMs: 20_000, forMs: 60_000 } };
  const { measured } = claimed('circuit-breaker/no-limit', 'deaf-to-silence', how);
  const again = claimed('circuit-breaker/no-limit', 'deaf-to-silence', {
    ...how,
    decisions: ['pause:service@25000-26000'],
  });
  expect(again.measured).toBeGreaterThan(measured! - 2000);
});

test('a short silence before the long one does not make the breaker late', () => {
  const how = { knobs: { ...few, outage: hangs, outageFromMs: 40_000, forMs: 60_000 } };
  const decisions = ['pause:service@20000-20100'];
  expect(claimed('circuit-breaker/limit', 'hears-silence', { ...how, decisions })).toMatchObject({ verdict: 'holds' });
});

test('a dead breaker is neither stuck half-open nor closed', () => {
  const dies = { decisions: ['kill:breaker@100000'] };
  expect(claimed('circuit-breaker/stuck', 'stays-half-open', dies)).toMatchObject({ didNotOccur: true });
  const how = {
    knobs: { ...few, outage: hangs, outageFromMs: 20_000, forMs: 60_000 },
    decisions: ['kill:breaker@25000'],
  };
  expect(claimed('circuit-breaker/no-limit', 'deaf-to-silence', how)).toMatchObject({ didNotOccur: true });
});

test('a breaker that is started again counts from 0', () => {
  const how = { knobs: { perSecond: 10 }, decisions: ['kill:breaker@20000-22000'] };
  expect(claimed('circuit-breaker/as-written', 'never-forgets', how).verdict).toBe('holds');
});

test('test calls fail during an outage, and the first ones after it close the breaker', () => {
  const { lanes, arrows } = draw(lesson, runOf(lesson, 'recovery'));
  expect(lanes[1]!.limit?.count).toBe(40);
  expect(arrows.filter(({ sentMs }) => sentMs < 40_000)).toMatchObject([{ refused: true }, { refused: true }]);
  expect(arrows.filter(({ sentMs }) => sentMs >= 40_000)).toMatchObject([{ label: 'test passes' }]);
});

test('a rate over all calls refuses nobody either; the sliding window is what sees a stall', () => {
  const { decisions: stall = [] } = lesson.story.timedFaults['stall']!.apply({ fromMs: 40_000, forMs: 20_000 });
  function verdictWith(window: BreakerRules['window'] | undefined, decisions: typeof stall): string {
    const choices = { ...choicesOf(lesson, variantOf(lesson, 'busy-by-rate')), decisions };
    const scenario = scenarioOf(lesson, choices);
    const breaker = scenario.actors['breaker/breaker']!;
    const { rules } = breaker.input as { rules: BreakerRules };
    const input = { ...breaker.input, rules: { ...rules, window: window ?? rules.window } };
    const actors = { ...scenario.actors, 'breaker/breaker': { ...breaker, input } };
    return lesson.story.goal(play(lesson, choices, { ...scenario, actors })).verdict;
  }
  expect(verdictWith({ kind: 'cumulative' }, [])).toBe('holds');
  expect(verdictWith({ kind: 'cumulative' }, stall)).toBe('broken');
  expect(verdictWith(undefined, stall)).toBe('holds');
});

test.each([
  ['busy', { failing: 0 }, /^No harm done/],
  ['busy', { failing: 10 }, /^Lucky: the run ends with the count at 2,/],
  ['busy-in-a-row', { failing: 10 }, /^The breaker stays closed, and 2 of \d+ calls fail\.$/],
  ['busy-by-rate', { outage: 1 }, /^The breaker opens .+, and the outage costs \d+ calls/],
])('what happened in %s with %o', (variant, knobs, says) => {
  expect(whatHappened(lesson, runOf(lesson, variant, 7, knobs)).says).toMatch(says);
});

test('the work is undone if a healthy service answers few calls', () => {
  const found = [50, 150].map((failing) => answersWhileHealthy(runOf(lesson, 'busy', 7, { failing })).verdict);
  expect(found).toEqual(['holds', 'broken']);
});
