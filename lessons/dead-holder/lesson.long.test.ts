import { expect, test } from 'vitest';
import { runOf } from '../kit/fixtures/means.ts';
import { storyTexts } from '../kit/fixtures/story-texts.ts';
import { variantOf } from '../kit/model.ts';
import { draw, verdicts } from '../kit/run.ts';
import { whatHappened } from '../kit/outcome/outcome.ts';
import { storyStage } from '../kit/story-stage.ts';
import { keptWhileAlive } from './checks.ts';
import lesson from './lesson.ts';
import { type Line, story } from '../../core/analysis/check/fixtures/story.ts';
import { played, unheard } from '../../core/analysis/check/fixtures/played.ts';

test('claims that can fail do', () => {
  const brokenIn = (id: string, knobs: Record<string, number>) =>
    verdicts(variantOf(lesson, id), runOf(lesson, id, 7, knobs))
      .filter(({ verdict }) => verdict === 'broken')
      .map((claim) => claim.id);
  expect(brokenIn('as-written', { fate: 2 })).toEqual(['dead-and-holding']);
  expect(brokenIn('as-written', { killedAfterMs: 0 })).toEqual(['dead-and-holding', 'handed-on']);
  for (const sessionTimeoutMs of [4000, 40_000]) expect(brokenIn('as-written', { sessionTimeoutMs })).toEqual([]);
  expect(brokenIn('told-to-stop', { fate: 0 })).toEqual(['goodbye']);
  expect(brokenIn('hung', { fate: 0 })).toEqual(['hung-forever']);
  for (const limitMs of [0, 12_000]) expect(brokenIn('work-timeout', { limitMs })).toEqual(['work-goes-on']);
});

test.each([
  ['as-written', {}, 'Bo waits 73 s for the lock.'],
  ['work-timeout', { limitMs: 8000 }, 'Bo gets the lock, but doesn’t finish his work.'],
  ['impatient', {}, 'Bo never gets the lock.'],
])('Explore names the harm of %s with %o', (id, knobs, says) => {
  expect(whatHappened(lesson, runOf(lesson, id, 7, knobs))).toMatchObject({ says, isHarmed: true });
});

test('heartbeats go on while she hangs, and stop when she dies', () => {
  const { lanes, bands } = draw(lesson, runOf(lesson, 'as-written'));
  const lastMs = lanes.find(({ id }) => id === 'heartbeats')!.marks.at(-1)!.atMs;
  expect(lastMs).toBeGreaterThan(65_000 - 10_000 / 3);
  expect(lastMs).toBeLessThan(65_000);
  expect(bands.map(({ label, fromMs, harmsFromMs }) => [label, fromMs, harmsFromMs])).toEqual([
    ['nobody works', 5000, 15_000],
    ['dead', 65_000, undefined],
  ]);
});

test('a timeout that ends good work is drawn as harm, and one that ends a hang is not', () => {
  const { lanes } = draw(lesson, runOf(lesson, 'work-timeout', 7, { limitMs: 8000 }));
  const tones = (who: string) => lanes.find(({ id }) => id === who)!.marks.map(({ tone }) => tone);
  expect([tones('ana'), tones('bo')]).toEqual([['done'], ['harm']]);
});

test('one who closes her session is not said to be wrong about the lock', () => {
  const ana = draw(lesson, runOf(lesson, 'told-to-stop')).lanes.find(({ id }) => id === 'ana')!;
  expect(ana.spans.filter(({ wrong }) => wrong)).toEqual([]);
});

test('a hung holder is drawn hatched, and nobody works any more', () => {
  const { lanes, bands } = draw(lesson, runOf(lesson, 'hung'));
  expect(lanes.find(({ id }) => id === 'ana')?.spans.at(-1)).toMatchObject({ look: 'hatched', says: 'hangs' });
  expect(bands).toMatchObject([{ label: 'nobody works', fromMs: 5000, toMs: 82_000, harmsFromMs: 15_000 }]);
});

test('a worker that stops waiting has given up, and is not done', () => {
  const bo = draw(lesson, runOf(lesson, 'impatient')).lanes.find(({ id }) => id === 'bo')!;
  expect(bo.spans.at(-1)?.says).toBe('has given up');
  expect(bo.marks).toMatchObject([{ look: 'stop' }]);
});

const anaHolds: Line = ['ana/lock', 'replied', 'held'];
const boHolds: Line = ['bo/lock', 'replied', 'held'];

test('a living holder may be robbed before or after it hears of it', () => {
  const why = 'ana is alive and loses the lock';
  expect(keptWhileAlive(story([anaHolds, boHolds]))).toMatchObject({ verdict: 'broken', why, records: [1] });
  const inDoubt: Line = ['ana/lock', 'suspended', 'doubtful.silent'];
  expect(keptWhileAlive(story([anaHolds, inDoubt, boHolds]))).toMatchObject({ verdict: 'broken', why });
  expect(keptWhileAlive(story([anaHolds, ['ana/lock', 'expired', 'lost']]))).toMatchObject({ verdict: 'broken', why });
});

test('one who lets go, closes the session or dies is not robbed', () => {
  expect(keptWhileAlive(story([anaHolds, ['ana/lock', 'release', 'releasing'], boHolds])).verdict).toBe('holds');
  expect(keptWhileAlive(story([anaHolds, ['ana/lock', 'closed', 'lost'], boHolds])).verdict).toBe('holds');
  const trace = story([anaHolds, ['model', 'call', 'accepting'], boHolds]);
  const dies = { type: 'kill', process: 'ana', fromMs: 1 } as const;
  trace.records[1] = {
    seq: 1,
    atMs: 1,
    actor: 'run',
    kind: 'fault',
    cause: null,
    change: 'begins',
    fault: dies,
  };
  expect(keptWhileAlive(trace).verdict).toBe('holds');
});

test('one who has the lock and never hears of it loses it, too', () => {
  const how = unheard('two-holders/corrected', 'ana', 'bo', 500, { silenceMs: 0 });
  const why = 'ana is alive and loses the lock';
  expect(keptWhileAlive(played('two-holders/corrected', how))).toMatchObject({ verdict: 'broken', why });
});

test('a worker that has closed its session doesn’t look dead', () => {
  const textsOf = (variant: string) => storyTexts(storyStage(lesson, runOf(lesson, variant), { speed: 6 }), 25_000);
  expect(textsOf('work-timeout')).toEqual(expect.arrayContaining(['work timed out at 20 s', 'session closed']));
  expect(textsOf('hung')).not.toContain('session closed');
});
