import { expect, test } from 'vitest';
import { callsOf } from '../../core/analysis/facts/calls.ts';
import { runOf } from '../kit/fixtures/means.ts';
import { variantOf } from '../kit/model.ts';
import { draw, verdicts } from '../kit/run.ts';
import { storyTexts } from '../kit/fixtures/story-texts.ts';
import { stageFor } from '../kit/stage.ts';
import { instantAt, valueAt } from '../../core/pictures/stage/track.ts';
import { latencyWindow } from '../../core/pictures/stage/cache-data.ts';
import { boxesOfKind } from '../../core/pictures/stage/paint/scene.ts';
import type { PartOf } from '../../core/pictures/stage/stage.ts';
import { stepsOf } from '../../core/analysis/facts/steps.ts';
import lesson from './lesson.ts';
import { type Line, story } from '../../core/analysis/check/fixtures/story.ts';
import { claimed } from '../../core/analysis/check/fixtures/played.ts';
import { storyStage } from '../kit/story-stage.ts';
import { whatHappened } from '../kit/outcome/outcome.ts';
import { answeredWithin, askedAgain, everybodyServed, noneTurnedAway, queueAtMost } from './checks.ts';

test('claims that can fail do', () => {
  const brokenIn = (id: string, knobs: Record<string, number>) =>
    verdicts(variantOf(lesson, id), runOf(lesson, id, 7, knobs))
      .filter(({ verdict }) => verdict === 'broken')
      .map((claim) => claim.id);
  expect(brokenIn('as-written', { hangMs: 100 })).toEqual(['slowest']);
  expect(brokenIn('bypass', { timeoutMs: 10 })).toEqual(['latched']);
  expect(brokenIn('limited', { atOnce: 20 })).toEqual(['in-time']);
  expect(brokenIn('both', { perSecond: 1 })).toEqual(['turned-away']);
});

const asks = (call: string): Line => ['crowd', 'after.gap', 'waiting', { type: 'call', call }];
const hears = { type: 'settled', call: 'a', outcome: { type: 'succeeded' } };
const isRefused = { type: 'settled', call: 'b', outcome: { type: 'failed', error: 'full' } };

/** A line takes a millisecond; an event is told in full. */
function told(lines: readonly (readonly [Line, object?])[]) {
  const trace = story(lines.map(([line]) => line));
  lines.forEach(([, event], at) => Object.assign((trace.records[at] as { event: object }).event, event));
  return trace;
}
const settled: Line = ['crowd', 'settled', 'waiting'];

test('the longest wait is measured, for an answer or a refusal', () => {
  const trace = told([[asks('a')], [asks('b')], [settled, isRefused], [settled, hears]]);
  expect(answeredWithin('crowd', 3)(trace)).toMatchObject({ verdict: 'holds', measured: 3 });
  expect(answeredWithin('crowd', 2)(trace)).toMatchObject({ verdict: 'broken', records: [3] });
  expect(answeredWithin('nobody', 2)(trace).verdict).toBe('unknown');
});

test('refusals are counted', () => {
  expect(noneTurnedAway('crowd')(told([[asks('a')], [settled, hears]]))).toMatchObject({ verdict: 'holds' });
  const trace = told([[asks('a')], [asks('b')], [settled, hears], [settled, isRefused]]);
  expect(noneTurnedAway('crowd')(trace)).toMatchObject({ verdict: 'broken', measured: 1, records: [3] });
});

test('a store that has recovered is asked again, or is not', () => {
  const recovers: Line = ['redis', 'recovered', 'well'];
  const isAsked: Line = ['redis', 'call', 'well'];
  expect(askedAgain('redis')(story([recovers, isAsked])).verdict).toBe('holds');
  expect(askedAgain('redis')(story([isAsked, recovers]))).toMatchObject({ verdict: 'broken', records: [1] });
  expect(askedAgain('redis')(story([isAsked])).verdict).toBe('unknown');
});

test('a server’s queue is measured at its longest', () => {
  const [calls, worked]: Line[] = [
    ['database', 'call', 'saturated'],
    ['database', 'worked', 'saturated'],
  ];
  const trace = story([calls!, calls!, worked!, calls!]);
  expect(queueAtMost('database', 2)(trace)).toMatchObject({ verdict: 'holds', measured: 2 });
  expect(queueAtMost('database', 1)(trace)).toMatchObject({ verdict: 'broken', records: [1] });
});

test('one who is never answered waits to the end, and one who gets another error is not turned away', () => {
  expect(answeredWithin('crowd', 1)(told([[asks('a')], [asks('b')], [settled, hears]]))).toMatchObject({ measured: 2 });
  expect(answeredWithin('crowd', 1)(story([asks('a'), ['x', 'y', 'z'], ['x', 'y', 'z']])).verdict).toBe('broken');
  const timesOut = { ...isRefused, outcome: { type: 'failed', error: 'timeout' } };
  expect(noneTurnedAway('crowd')(told([[asks('b')], [settled, timesOut]])).verdict).toBe('holds');
});

test('a store that nobody needs any more is not forgotten', () => {
  const how = { knobs: { hangFromMs: 30_000, hangMs: 20_000 } };
  expect(claimed('latency-aware-cache/bypass', 'latched', how)).toMatchObject({ didNotOccur: true });
});

test('a killed caller stops waiting, though its calls are answered later', () => {
  const { measured } = claimed('latency-aware-cache/as-written', 'slowest', { decisions: ['kill:customers@10000'] });
  expect(measured).toBeLessThan(5000);
});

test('and a server that was started again has nobody waiting', () => {
  const trace = story([
    ['database', 'call', 'saturated'],
    ['database', 'restart-of-process', 'free'],
    ['database', 'call', 'saturated'],
  ]);
  expect(queueAtMost('database', 1)(trace)).toMatchObject({ verdict: 'holds', measured: 1 });
});

test('of the hangs that the reader can try, only the shortest lets nobody wait', () => {
  const verdictAt = (hangMs: number) => lesson.story.goal(runOf(lesson, 'as-written', lesson.seed, { hangMs })).verdict;
  expect([500, 200, 100].map(verdictAt)).toEqual(['broken', 'broken', 'holds']);
});

test('every refusal has a tick', () => {
  const trace = runOf(lesson, 'both');
  const { marks } = draw(lesson, trace).lanes.find(({ id }) => id === 'refused')!;
  expect(marks).toHaveLength(noneTurnedAway('customers/calls')(trace).measured!);
});

test('while Redis hangs, most customers get an old price', () => {
  const trace = runOf(lesson, 'both');
  const { hangFromMs, hangMs } = trace.header.knobs;
  const came = callsOf(trace, 'customers/calls').filter(
    ({ sent }) => sent.atMs >= hangFromMs! && sent.atMs < hangFromMs! + hangMs!,
  );
  const { marks } = draw(lesson, trace).lanes.find(({ id }) => id === 'old')!;
  expect(marks.length).toBeGreaterThan(came.length / 2);
  expect(marks.length).toBeLessThan(came.length);
});

test('on the stage, the shop is not idle while its queries wait at the database', () => {
  const { boxes } = stageFor(lesson, runOf(lesson, 'as-written', lesson.seed, { perSecond: 2, databaseMs: 1000 }));
  const { status } = boxes.filter((box) => box.kind === 'card').find(({ id }) => id === 'cache')!;
  expect(valueAt(status, instantAt(17_000))?.text).toBe('waits for answers');
  expect(status.at(-1)?.[2].text).toBe('is idle');
});

test('the average on the stage is above the line exactly when the shop skips Redis', () => {
  const trace = runOf(lesson, 'bypass', lesson.seed, { perSecond: 2, hangMs: 20_000, hangFromMs: 2000 });
  const cache = boxesOfKind(stageFor(lesson, trace), 'card')[0]!.parts[0] as PartOf<'cache'>;
  const calls = stepsOf(trace, 'cache').filter(({ event }) => event.type === 'call');
  const skips = calls.map(({ effects }) => effects[0]!['to'] === 'database');
  expect(new Set(skips).size).toBe(2);
  expect(calls.map((call) => valueAt(cache.bypass!.isOn, call))).toEqual(skips);
  expect(latencyWindow(cache, calls.at(-1)!).averageMs).toBeGreaterThan(cache.bypass!.aboveMs);
});

test.each([
  ['as-written', 'Fallback: no limit', 4],
  ['both', 'Fallback: 3 at a time', 6],
  ['bypass', 'Skip above 40 ms', 6],
])('the picture of %s names its rule, and has few numbers', (variant, rule, most) => {
  const texts = storyTexts(storyStage(lesson, runOf(lesson, variant), { speed: 2 }), 14_000);
  expect(texts).toContain(rule);
  expect(texts.filter((text) => /\d/.test(text)).length).toBeLessThanOrEqual(most);
});

test('the work is done only if every customer gets a price', () => {
  expect(everybodyServed('crowd')(told([[asks('a')], [settled, hears]])).verdict).toBe('holds');
  const refused = told([[asks('a')], [asks('b')], [settled, hears], [settled, isRefused]]);
  expect(everybodyServed('crowd')(refused)).toMatchObject({ verdict: 'broken', why: '1 of 2 customers gets no price' });
  expect(everybodyServed('crowd')(story([asks('a'), ['x', 'y', 'z']])).verdict).toBe('broken');
});

test.each([
  ['local', { hangMs: 2000 }, /^Lucky/],
  ['as-written', { hangMs: 100 }, /^Lucky/],
  ['local-shared', { hangMs: 2000 }, /^Lucky/],
  ['local-stored', { hangMs: 300, products: 500 }, /^Lucky/],
  ['few-products', {}, /^No harm done/],
  ['local', { hangMs: 0 }, /^No harm done/],
  ['local', { perSecond: 2 }, /^No harm done/],
  ['local-stored', {}, /^No harm done/],
  ['local-limited', {}, /turned away/],
])('%s with %j is judged as %s', (variant, knobs, heading) => {
  expect(whatHappened(lesson, runOf(lesson, variant, lesson.seed, knobs)).says).toMatch(heading);
});

test('the local cache starts as it goes on, so nothing rests on a cold start', () => {
  const lookups = stepsOf(runOf(lesson, 'local', lesson.seed, { hangFromMs: 30_000, hangMs: 0 }), 'redis');
  const missesFrom = (fromMs: number) =>
    lookups.filter(({ event, atMs }) => event.type === 'call' && atMs >= fromMs && atMs < fromMs + 10_000).length;
  expect(Math.abs(missesFrom(0) - missesFrom(20_000))).toBeLessThanOrEqual(4);
});

test.each(['local', 'local-stored'])('in Explore, %s shows a price as known exactly when it is a hit', (variant) => {
  const trace = runOf(lesson, variant);
  const { keys } = boxesOfKind(stageFor(lesson, trace), 'card')[0]!.parts[0] as PartOf<'cache'>;
  const calls = stepsOf(trace, 'cache').filter(({ event }) => event.type === 'call');
  const areKnown = calls.map((call) => {
    const key = keys[Number(String(call.event['key']).replace('key-', '')) - 1]!;
    return (valueAt(key, call)?.untilMs ?? 0) > call.atMs;
  });
  expect(areKnown).toEqual(calls.map(({ effects }) => effects[0]!.type === 'settled'));
});
