import { describe, expect, test } from 'vitest';
import { expiriesOf } from '../../core/analysis/facts/sessions.ts';
import { stepsInto } from '../../core/analysis/facts/steps.ts';
import type { Trace } from '../../core/trace/record.ts';
import { choose } from '../kit/choose.ts';
import { whatHappened } from '../kit/outcome/outcome.ts';
import { draw, play, verdicts } from '../kit/run.ts';
import { stageFor } from '../kit/stage.ts';
import lesson from './lesson.ts';
import { type Line, story } from '../../core/analysis/check/fixtures/story.ts';
import { played } from '../../core/analysis/check/fixtures/played.ts';
import { allServedIn, livingCallersAnswered, someTurnedAway, throttledCalls } from './checks.ts';

function run(variant: string, set: Record<string, number> = {}, seed = lesson.seed): Trace {
  const knobs = Object.entries(set).map(([id, value]) => [id, String(value)] as const);
  const choices = choose(lesson, { variant, seed: String(seed), knobs });
  return play(lesson, choices);
}

describe('claims that can fail do', () => {
  test.each([
    ['as-written', { callers: 5 }, ['some-refused']],
    ['as-written', { retryMs: 100 }, ['retries-multiply']],
    ['as-written', { withinMs: 10_500 }, ['some-refused', 'retries-multiply']],
    ['spread', { spreadMs: 5000 }, ['none-refused']],
    ['rate-limited', { slowdown: 1 }, ['some-refused']],
    ['semaphore', { permits: 8 }, ['none-refused', 'n-over-k-times-s']],
  ])('%s with %o', (id, set, expected) => {
    const { variant } = choose(lesson, { variant: id });
    const found = verdicts(variant, run(id, set)).filter(({ verdict }) => verdict === 'broken');
    expect(found.map((claim) => claim.id)).toEqual(expected);
  });
});

test('a link from before the story opens what it did: only its own variant takes each old knob', () => {
  const old = { spreadMs: 60_000, quotaPerMinute: 60, slowdown: 8 };
  const startsOf = (id: string, set = {}) =>
    run(id, { callers: 10, ...set }).records.flatMap(({ kind, atMs, ...step }) =>
      kind === 'step' && 'event' in step && step.event.type === 'start' ? [atMs] : [],
    );
  for (const id of ['burst', 'lock', 'semaphore']) expect(new Set(startsOf(id, old))).toEqual(new Set([200]));
  expect(startsOf('spread', old)).toHaveLength(10);
  expect(startsOf('spread', old).at(-1)).toBe(54_200);
});

test('the figure shows what a limit does, once somebody asks it, and no limit where there is none', () => {
  const limitOf = (id: string) => draw(lesson, run(id)).lanes.find((lane) => lane.id === 'limit');
  expect(limitOf('as-written')?.spans).toEqual([
    expect.objectContaining({ fromMs: expect.toSatisfy((atMs: number) => atMs > 200), says: 'lets everyone through' }),
  ]);
  expect(limitOf('five-a-second')?.spans.map(({ says }) => says)).toContain('makes them wait');
  expect(limitOf('semaphore')).toBeUndefined();
});

const called: Line = ['model', 'call', 'accepting', { type: 'work', id: 'c', forMs: 1 }];
const worked: Line = ['model', 'worked', 'accepting'];
const done: Line = ['ana/caller', 'answered', 'done'];

test('it counts from the first call to the last answer', () => {
  expect(allServedIn(1, [1, 3])(story([called, called, worked, done]))).toMatchObject({
    verdict: 'holds',
    measured: 2,
  });
  expect(allServedIn(1, [3, 9])(story([called, called, worked, done]))).toMatchObject({
    verdict: 'broken',
    measured: 2,
  });
});

test('one who never had an answer breaks it, unless the trace was cut short', () => {
  expect(allServedIn(2, [0, 9])(story([called, worked, done]))).toMatchObject({
    verdict: 'broken',
    measured: 1,
    expected: 2,
  });
  expect(allServedIn(2, [0, 9])(story([called], { cutShort: true }))).toMatchObject({ verdict: 'unknown' });
});

test('neither jitter nor a local limit saves the callers that have three tries, and a shared lock does', () => {
  expect(someTurnedAway(run('jitter-alone')).measured).toBeGreaterThan(25);
  expect(someTurnedAway(run('local-three-tries')).measured).toBe(35);
  expect(stepsInto(run('lock-three-tries'), 'caller', 'done')).toHaveLength(50);
});

test('backoff with jitter spares the model some refusals', () => {
  expect(throttledCalls(run('jitter')).length).toBeLessThan(0.8 * throttledCalls(run('as-written')).length);
});

test('with three tries, only three rounds of five get an answer', () => {
  expect(someTurnedAway(run('three-tries')).measured).toBe(35);
});

test('timers that start evenly spread make a burst in every later round', () => {
  const timesMs = throttledCalls(run('drifting')).map(({ atMs }) => atMs);
  expect(timesMs[0]).toBeGreaterThan(15_000);
  expect(timesMs.filter((atMs, at) => atMs - (timesMs[at - 1] ?? 0) > 4000)).toHaveLength(3);
});

test('a dead holder’s permit is passed on when its session expires', () => {
  const trace = run('holder-dies');
  const [held, expiry] = [stepsInto(trace, 'lock', 'held'), expiriesOf(trace)[0]!.record];
  expect(held[0]!.actor).toBe('caller-1/lock');
  expect(held.find(({ seq }) => seq > expiry.seq)!.atMs - expiry.atMs).toBeLessThan(100);
  expect(stepsInto(trace, 'caller', 'done')).toHaveLength(49);
});

test('a step counts a refusal that is still on its way, as the picture does', () => {
  const trace = run('jitter');
  let told = 0;
  for (const { text, seq } of stageFor(lesson, trace).steps.slice(0, -1)) {
    told += Number(/refuses (\d+)/.exec(text)?.[1] ?? 0);
    expect(told, text).toBe(throttledCalls(trace).filter((call) => call.seq <= seq).length);
  }
});

test('a short session takes the permit from a frozen caller, but not from one whose call is slow', () => {
  const knobs = { callers: 5, serviceMs: 10_000, sessionTimeoutMs: 4000 };
  const expired = (decisions: string[]) =>
    expiriesOf(played('timing-not-load/semaphore', { knobs, decisions })).map(({ who }) => who);
  expect(expired([])).toEqual([]);
  expect(expired(['pause:caller-1@1000-9000'])).toEqual(['caller-1']);
});

test('one slow call behind a rate limiter takes the spare slot, which is luck', () => {
  const { decisions = [] } = lesson.story.timedFaults['slow']!.apply({ fromMs: 11_600, forMs: 200 });
  const trace = play(lesson, { ...choose(lesson, { variant: 'paced-three-tries', knobs: [] }), decisions });
  expect(whatHappened(lesson, trace).says).toMatch(/^Lucky: slow calls/);
});

test('the work is done if every living caller has an answer', () => {
  const found = ['holder-dies', 'by-the-second'].map((variant) => livingCallersAnswered(run(variant)).verdict);
  expect(found).toEqual(['holds', 'broken']);
});
