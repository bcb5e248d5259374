import { expect, test } from 'vitest';
import { variantOf } from '../../kit/model.ts';
import { everyoneWakes, wokenAtOnce } from '../../../core/analysis/check/herd.ts';
import { choicesOf, play, draw, verdicts } from '../../kit/run.ts';
import today from '../lesson.ts';
import { type Line, story } from '../../../core/analysis/check/fixtures/story.ts';
import { requestsATurn } from '../checks.ts';

const lesson = today.earlier!;
const runOf = (id: string, seed: number, knobs = {}) =>
  play(lesson, choicesOf(lesson, variantOf(lesson, id), knobs, seed));

test.each([2, 5, 20])(
  '%i workers: the herd’s requests grow with the square of the line, the others with its length',
  (n) => {
    const requests = (id: string, claim: string) =>
      verdicts(variantOf(lesson, id), runOf(id, 7, { workers: n })).find((verdict) => verdict.id === claim)?.measured;
    expect(requests('as-written', 'many-requests')).toBe(n * n + 2 * n + 2);
    expect(requests('corrected', 'few-requests')).toBe(5 * n);
  },
);

test('claims that can fail do', () => {
  const brokenIn = (id: string, knobs: Record<string, number>) =>
    verdicts(variantOf(lesson, id), runOf(id, 7, knobs))
      .filter(({ verdict }) => verdict === 'broken')
      .map((claim) => claim.id);
  expect(brokenIn('as-written', { workers: 5 })).toEqual(['many-requests']);
  // Nobody waits but Bo.
  expect(brokenIn('as-written', { workers: 2 })).toEqual(['all-wake', 'many-requests']);
});

const asks = { type: 'submit' };
const turn: Line[] = [
  ['ana/lock', 'acquire', 'joining', asks],
  ['ana/lock', 'replied', 'queued', asks, asks],
  ['ana/lock', 'replied', 'held', { type: 'held' }],
  ['ana/lock', 'release', 'releasing', asks],
];

test('all requests of locks count, for each time that somebody gets the lock', () => {
  const turns = story([...turn, ...turn, ['ana/registrar', 'connected', 'registering', asks]]);
  expect(requestsATurn(4)(turns)).toMatchObject({ verdict: 'holds', measured: 8, expected: 8, unit: 'requests' });
  expect(requestsATurn(3)(turns)).toMatchObject({ verdict: 'broken', why: '2 turns cost 8 requests' });
});

test('it takes a whole run, in which somebody gets the lock', () => {
  expect(requestsATurn(4)(story(turn, { cutShort: true })).verdict).toBe('unknown');
  expect(requestsATurn(4)(story(turn.slice(0, 2))).verdict).toBe('unknown');
});

test('what those ask for who still wait may be few with their turns, too', () => {
  const waits: Line[] = [
    ['bo/lock', 'acquire', 'joining', asks],
    ['bo/lock', 'replied', 'queued', asks, asks],
  ];
  expect(requestsATurn(4)(story([...turn, ...waits]))).toMatchObject({ verdict: 'unknown', measured: 7 });
  expect(requestsATurn(3)(story([...turn, ...waits])).verdict).toBe('broken');
});

/** How four workers wait, and what ZooKeeper has had to answer. */
const lanesOf = (variant: string) => draw(lesson, runOf(variant, 7, { workers: 4 })).lanes;

test('everyone who wants the lock has a row, in the order in which they get it', () => {
  const { rows, spans } = lanesOf('as-written')[1]!;
  expect(rows).toBe(4);
  const held = spans.filter(({ look }) => look === 'bar');
  expect(held.map(({ row }) => row)).toEqual([0, 1, 2, 3]);
  expect(held.map(({ fromMs }) => fromMs)).toEqual(held.map(({ fromMs }) => fromMs).toSorted((a, b) => a - b));
});

test('looks that neither find a place nor get the lock are wasted', () => {
  const wasted = (variant: string) => lanesOf(variant)[1]!.marks.map(({ row }) => row);
  expect(wasted('as-written').toSorted()).toEqual([2, 3, 3]);
  expect(wasted('corrected')).toEqual([]);
});

test('the requests of all locks add up', () => {
  const totals = ['as-written', 'corrected'].map((variant) => lanesOf(variant)[0]!.stairs.at(-1)!.count);
  expect(totals).toEqual([26, 20]);
});

/** @param woken who hears which znode go. */
function told(...woken: [who: string, znode: string][]) {
  const trace = story(woken.map(([who]) => [`${who}/lock`, 'notified', 'queued']));
  woken.forEach(([, path], at) => {
    Object.assign(trace.records[at]!, { event: { type: 'notified', path } });
  });
  return trace;
}

test('only those who hear of the same znode are woken together', () => {
  const inTurn = told(['bo', '/lock/1'], ['cleo', '/lock/2'], ['dan', '/lock/3']);
  expect(wokenAtOnce(1)(inTurn)).toMatchObject({ verdict: 'holds', measured: 1 });
  const herd = told(['bo', '/lock/1'], ['cleo', '/lock/1'], ['cleo', '/lock/2'], ['dan', '/lock/1']);
  const why = 'one znode wakes 3 locks';
  expect(wokenAtOnce(1)(herd)).toMatchObject({ verdict: 'broken', why, measured: 3, records: [0, 1, 3] });
});

const wakes = (who: string): Line => [`${who}/lock`, 'notified', 'queued.looking'];

test('all of several waiters wake up', () => {
  const waits = (who: string): Line => [`${who}/lock`, 'replied', 'queued.waiting'];
  expect(everyoneWakes(story([waits('bo'), waits('cleo'), wakes('bo'), wakes('cleo')]))).toMatchObject({ measured: 2 });
  expect(everyoneWakes(story([waits('bo'), waits('cleo'), wakes('bo')]))).toMatchObject({ didNotOccur: true });
  expect(everyoneWakes(story([waits('bo'), wakes('bo')]))).toMatchObject({ didNotOccur: true, measured: 1 });
});
