import { expect, test } from 'vitest';
import { runOf } from '../kit/fixtures/means.ts';
import { variantOf } from '../kit/model.ts';
import { whatHappened } from '../kit/outcome/outcome.ts';
import { choicesOf, draw, play, scenarioOf, verdicts } from '../kit/run.ts';
import { listRequests, queueLengths } from '../../core/analysis/facts/list-requests.ts';
import { stepsInto } from '../../core/analysis/facts/steps.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import { boxesOfKind } from '../../core/pictures/stage/paint/scene.ts';
import type { PartOf } from '../../core/pictures/stage/stage.ts';
import { timerRows } from '../../core/pictures/stage/paint/parts/stopwatch-rows.ts';
import { instantAt } from '../../core/pictures/stage/track.ts';
import { storyStage } from '../kit/story-stage.ts';
import { callsInTime } from './checks.ts';
import lesson from './lesson.ts';
import { poolNumbers } from './pool.ts';
import type { Trace } from '../../core/trace/record.ts';
import { claimed } from '../../core/analysis/check/fixtures/played.ts';
import { type Line, story } from '../../core/analysis/check/fixtures/story.ts';

const tookMs = (variant: string, knobs = {}) =>
  callsInTime('ana/fallback')(runOf(lesson, variant, lesson.seed, knobs)).measured!;

test('the session timeout moves the end of the call, and the deadline doesn’t', () => {
  for (const deadlineMs of [100, 5000]) expect(tookMs('as-written', { deadlineMs })).toBe(tookMs('as-written'));
  for (const sessionTimeoutMs of [4000, 10_000, 30_000]) {
    // kazoo sends each of its two pings up to 0.4 s early.
    const earlyMs = Math.round((2 / 3) * sessionTimeoutMs) - tookMs('as-written', { sessionTimeoutMs });
    expect(earlyMs).toBeGreaterThanOrEqual(0);
    expect(earlyMs).toBeLessThanOrEqual(800);
  }
});

test('a second try, like a call without a connection, waits until the network is back', () => {
  expect(tookMs('as-written', { deadlineMs: 8000 })).toBeGreaterThan(29_900);
  expect(tookMs('same-outage')).toBeGreaterThan(22_900);
  expect(tookMs('later')).toBeGreaterThan(13_900);
});

test('the retry doesn’t try again after a timeout on the call', () => {
  const { records } = runOf(lesson, 'each');
  const tries = records.filter(
    (record) => record.kind === 'step' && record.actor === 'ana/call' && record.event.type === 'call',
  );
  expect([tries.length, tookMs('each')]).toEqual([1, 500]);
});

test('the figure shows who is harmed', () => {
  const labels = (variant: string) =>
    draw(lesson, runOf(lesson, variant)).lanes.flatMap(({ spans }) =>
      spans.flatMap(({ tone, label }) => (tone === 'harm' ? [label] : [])),
    );
  expect([labels('as-written'), labels('each')]).toEqual([['past the deadline', 'has left'], []]);
});

test.each([
  ['as-written', {}, ['failed after 6.7 s', '0.5 s, first checked at 6.7 s', 'none', 'fires after 6.7 s']],
  [
    'as-written',
    { outageMs: 2000 },
    ['answered after 2.0 s', '0.5 s, not checked', 'none', expect.stringMatching(/^due after \d/)],
  ],
  ['each', {}, ['timed out after 0.5 s', '0.5 s', 'fires after 0.5 s', 'due after 6.7 s']],
  ['later', {}, [expect.any(String), expect.any(String), 'none', 'fired before the call began']],
])('the stage names the timer that ends the call: %s %j', (variant, knobs, notes) => {
  const [ana] = boxesOfKind(storyStage(lesson, runOf(lesson, variant, lesson.seed, knobs)), 'card');
  const rows = timerRows(ana!.parts[0] as PartOf<'stopwatch'>, instantAt(50_000));
  expect(rows.map((row) => row.notes[0])).toEqual(notes);
});

test('the listing of the fix catches the timeout, which kazoo’s retry lets through', () => {
  const [ana] = boxesOfKind(storyStage(lesson, runOf(lesson, 'each')), 'card');
  const catches = ana!.listing.lines.flatMap(({ text }) => (text.trim().startsWith('except') ? text.trim() : []));
  expect(catches).toEqual(['except (ConnectionLoss, SessionExpiredError):', 'except Exception:']);
});

test('claims that can fail do', () => {
  const found = verdicts(variantOf(lesson, 'as-written'), runOf(lesson, 'as-written', 7, { outageMs: 0 }));
  expect(found.map(({ verdict }) => verdict)).toEqual(['broken', 'broken']);
});

test('the pool’s knobs stay out of the shop’s traces', () => {
  expect(runOf(lesson, 'as-written').header.knobs).not.toHaveProperty('workers');
  expect(runOf(lesson, 'pool').header.knobs).toMatchObject({ workers: 30, backOffMs: 8000 });
});

test('with a 4 s session, no call fails until the queue is over 2 s long', () => {
  const trace = runOf(lesson, 'session', lesson.seed, { workers: 30, outageMs: 0 });
  const failsMs = stepsInto(trace, 'poller', 'backingOff')[0]!.atMs;
  expect(queueLengths(listRequests(trace)).findLast(({ atMs }) => atMs <= failsMs)!.count).toBeGreaterThan(20);
});

test('the fix lasts for two minutes, unless all sleeps are equally long', () => {
  const choices = choicesOf(lesson, variantOf(lesson, 'pool-timeout'));
  const scenario = { ...scenarioOf(lesson, choices), endMs: 120_000 };
  const inStep = Object.entries(scenario.actors).map(([address, actor]) => [
    address,
    address.endsWith('/poller') ? { ...actor, input: { ...actor.input, jitters: false } } : actor,
  ]);
  const queued = (actors: Actors) => poolNumbers.queued(play(lesson, choices, { ...scenario, actors }));
  // A customer gives up behind fifteen reads.
  expect(queued(scenario.actors)).toBeLessThan(15);
  expect(queued(Object.fromEntries(inStep) as Actors)).toBeGreaterThan(20);
});

test('a short outage spares a call without a timeout only by luck', () => {
  const says = (variant: string) => whatHappened(lesson, runOf(lesson, variant, lesson.seed, { outageMs: 300 })).says;
  expect(says('as-written')).toMatch(/^Lucky/);
  expect(says('each')).toMatch(/^No harm done/);
});

test.each([
  ['each', 'Every call returns by its deadline, with an error.'],
  ['pool-timeout', 'Every call returns by its deadline, 47 of them with an error.'],
])('the outcome of %s counts the errors that its customers are spared', (variant, says) => {
  expect(whatHappened(lesson, runOf(lesson, variant, lesson.seed)).says).toBe(says);
});

const call = (number: number): Line => ['ana/poller', 'start', 'asking', { type: 'call', call: `ana#${number}` }];

/** A call that ends like this after so many milliseconds, and a deadline of 200 ms. */
function ended(tookMs: number, outcome: string): Trace {
  const told = story([call(1), ['ana/poller', 'settled', 'working']]);
  const [asks, ends, end] = told.records;
  const event = { type: 'settled', call: 'ana#1', outcome: { type: outcome } };
  const records = [asks!, { ...ends!, atMs: tookMs, event }, { ...end!, atMs: tookMs }] as Trace['records'];
  return { header: { ...told.header, knobs: { deadlineMs: 200 } }, records };
}

const all = callsInTime('ana/poller');
const answered = callsInTime('ana/poller', 'an answer');

test('a call that goes on after its deadline is late, whatever it ends with', () => {
  expect(all(ended(250, 'succeeded'))).toMatchObject({ verdict: 'holds', measured: 250 });
  expect(all(ended(2000, 'succeeded'))).toMatchObject({ verdict: 'broken', records: [1], measured: 2000 });
  expect(all(ended(2000, 'failed')).verdict).toBe('broken');
});

test('one that was answered late is told from one that failed', () => {
  expect(answered(ended(2000, 'succeeded')).verdict).toBe('broken');
  expect(answered(ended(2000, 'failed')).verdict).toBe('holds');
});

test('a call that never ends takes until the end of the run', () => {
  const { header, records } = ended(5000, 'succeeded');
  const hanging = [records[0]!, { ...records[2]!, seq: 1 }];
  expect(all({ header, records: hanging })).toMatchObject({ verdict: 'broken', measured: 5000 });
});

test.each(['kill:ana@1020', 'kill:ana@1020-3000'])('the dead wait for nothing: %s', (decision) => {
  const how = { decisions: [decision] };
  expect(claimed('kazoo-retry/as-written', 'overdue', how)).toMatchObject({ verdict: 'broken', didNotOccur: true });
});
