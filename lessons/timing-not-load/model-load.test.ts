import { expect, test } from 'vitest';
import { claimed } from '../../core/analysis/check/fixtures/played.ts';
import { type Line, story } from '../../core/analysis/check/fixtures/story.ts';
import { reached } from '../../core/analysis/check/verdict.ts';
import { callsInRounds, neverThrottled, servesAtMost } from './checks.ts';

const served: Line = ['model', 'call', 'accepting', { type: 'work', id: 'c', forMs: 1 }];
const throttled: Line = ['model', 'call', 'full', { type: 'post', to: 'x', message: { type: 'throttled' } }];
const worked: Line = ['model', 'worked', 'accepting'];

test('a throttled call is found', () => {
  expect(neverThrottled(story([served, worked]))).toMatchObject({ verdict: 'holds', measured: 0, expected: 0 });
  expect(neverThrottled(story([served, throttled]))).toMatchObject({ verdict: 'broken', measured: 1, records: [1] });
});

test('a call whose time is chance’s to say has been taken', () => {
  const drawing: Line = ['model', 'call', 'accepting', { type: 'draw' }];
  expect(neverThrottled(story([drawing]))).toMatchObject({ verdict: 'holds', measured: 0 });
});

test('calls are served at once while none of them is done', () => {
  expect(servesAtMost(1)(story([served, worked, served]))).toMatchObject({ verdict: 'holds', measured: 1 });
  expect(servesAtMost(1)(story([served, served]))).toMatchObject({ verdict: 'broken', measured: 2, records: [1] });
});

test('throttled calls are calls too', () => {
  expect(callsInRounds(2, 2)(story([served, throttled]))).toMatchObject({ verdict: 'holds', measured: 2 });
  expect(callsInRounds(2, 1)(story([served, throttled]))).toMatchObject({
    verdict: 'broken',
    measured: 2,
    expected: 3,
  });
});

test('that a failure can be reached holds where it was, and not where it was not', () => {
  expect(reached(neverThrottled)(story([throttled]))).toMatchObject({ verdict: 'holds', records: [0] });
  expect(reached(neverThrottled)(story([served]))).toMatchObject({ verdict: 'broken' });
  expect(reached(neverThrottled)(story([served], { cutShort: true }))).toMatchObject({ verdict: 'unknown' });
});

test('a model that is started again has forgotten the call that it served', () => {
  const how = { knobs: { callers: 8 }, decisions: ['kill:model@2500-3000'] };
  expect(claimed('timing-not-load/lock', 'one-at-a-time', how)).toMatchObject({ verdict: 'holds', measured: 1 });
});
