import { expect, test } from 'vitest';
import { getsTheLock } from '../../core/analysis/check/handed-on.ts';
import type { Fault } from '../../core/simulator/scenario/faults.ts';
import { runOf } from '../kit/fixtures/means.ts';
import { variantOf } from '../kit/model.ts';
import { draw, verdicts } from '../kit/run.ts';
import { simulatorOf } from '../kit/source/finished/picked-run.ts';
import lesson from './lesson.ts';

test.each([
  ['as-written', 'partition', 'holds'],
  ['as-written', 'kill', 'broken'],
  ['corrected', 'kill', 'holds'],
] as const)('a long outage clears the orphan only if ZooKeeper runs meanwhile: %s, %s', (variant, type, verdict) => {
  const during = { fromMs: 6100, toMs: 21_100 };
  const fault: Fault =
    type === 'kill' ? { type, process: 'server-1', ...during } : { type, between: ['server-1', 'bo'], ...during };
  const trace = simulatorOf(lesson)(variant, {}, [{ type: 'fault', fault }]);
  expect(getsTheLock('cleo')(trace).verdict).toBe(verdict);
});

test('claims that can fail do', () => {
  const brokenIn = (id: string, knobs: Record<string, number>) =>
    verdicts(variantOf(lesson, id), runOf(lesson, id, 7, knobs))
      .filter(({ verdict }) => verdict === 'broken')
      .map((claim) => claim.id);
  expect(brokenIn('as-written', { cutFromMs: 2000, cutForMs: 100 })).toEqual(['nobody-gets-it']);
  expect(brokenIn('corrected', { cutForMs: 5000, cutFromMs: 10_000, patienceMs: 10_000 })).toEqual(['handed-on']);
});

test.each([
  ['Ana', 1, 'broken'],
  ['Bo', 2, 'holds'],
  ['Cleo', 3, 'broken'],
  ['Dan', 4, 'broken'],
])('%s is restarted: that Cleo gets the lock %s', (_, restarted, verdict) => {
  expect(getsTheLock('cleo')(runOf(lesson, 'as-written', lesson.seed, { restarted })).verdict).toBe(verdict);
});

/** Bo’s place as lines of text, and the band. */
function drawn(variant: string, knobs = {}) {
  const { lanes, bands } = draw(lesson, runOf(lesson, variant, lesson.seed, knobs));
  const bo = lanes.find(({ id }) => id === 'bo')!;
  const place = lanes.find(({ id }) => id === 'place')!;
  const s = (ms: number) => Math.round(ms / 1000);
  return {
    ghosts: place.spans.filter(({ look }) => look === 'ghost').map(({ fromMs, toMs }) => [s(fromMs), s(toMs)]),
    crosses: bo.marks.map(({ atMs }) => s(atMs)),
    bands: bands.map(({ fromMs, toMs, harmsFromMs }) => [
      s(fromMs),
      s(toMs),
      harmsFromMs === undefined ? 'late' : 'harm',
    ]),
  };
}

test('a place whose owner has given up is a ghost, and harm if the line never moves again', () => {
  expect(drawn('as-written')).toEqual({ ghosts: [[6, 30]], crosses: [6], bands: [[12, 30, 'harm']] });
});

test('if the place goes later than the holder, the lock was free for nothing, but not for good', () => {
  expect(drawn('own-session')).toEqual({ ghosts: [[6, 16]], crosses: [6], bands: [[12, 16, 'late']] });
});

test('if it goes at once, there is nothing to show but that somebody gave up', () => {
  const spared = { cutFromMs: 2000, cutForMs: 100 };
  expect(drawn('as-written', spared)).toEqual({ ghosts: [], crosses: [6], bands: [] });
});

test.each([
  ['as-written', ['delete: lost']],
  ['corrected', ['delete: lost', 'delete, again']],
])('%s: each request to delete the place is an arrow', (variant, labels) => {
  expect(draw(lesson, runOf(lesson, variant)).arrows.map(({ label }) => label)).toEqual(labels);
});

test('Bo’s lane shows that his connection breaks, that he is back, and when he is restarted', () => {
  const { lanes } = draw(lesson, runOf(lesson, 'as-written', lesson.seed, { restarted: 2 }));
  const { spans, notes } = lanes.find(({ id }) => id === 'bo')!;
  expect(notes?.map(({ text }) => text)).toEqual(['connection breaks', 'restart']);
  expect(spans.slice(-2).map(({ says }) => says)).toEqual(['does other things', 'killed']);
});

test('after a restart, Cleo waits again', () => {
  const { lanes } = draw(lesson, runOf(lesson, 'as-written', lesson.seed, { restarted: 3 }));
  const says = lanes.find(({ id }) => id === 'cleo')!.spans.map(({ says }) => says);
  expect(says).toContain('killed');
  expect(says.at(-1)).toBe('waits for the lock');
});

test('if Bo is restarted, one band lasts from Ana’s letting go until his session ends', () => {
  const { ghosts, bands } = drawn('as-written', { restarted: 2 });
  expect(ghosts[0]![1]).toBeGreaterThan(17);
  expect(bands).toEqual([[12, ghosts[0]![1], 'late']]);
});

test.each([
  [2000, 'heartbeat: lost'],
  [6000, 'delete: lost'],
  [9000, 'heartbeat: lost'],
])('a cut at %d ms is drawn as “%s”', (cutFromMs, label) => {
  const { arrows } = draw(lesson, runOf(lesson, 'as-written', lesson.seed, { cutFromMs, cutForMs: 5000 }));
  expect(arrows.filter(({ arrivedMs }) => arrivedMs === null)).toMatchObject([{ label }]);
});
