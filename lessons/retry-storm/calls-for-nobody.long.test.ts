import { expect, test } from 'vitest';
import { callsForOne, noneForNobody } from './checks.ts';
import { type Line, story } from '../../core/analysis/check/fixtures/story.ts';
import { claimed } from '../../core/analysis/check/fixtures/played.ts';

const call: Line = ['server', 'call', 'saturated'];
const leaves: Line = ['ana', 'after.patience', 'gone'];

test('counts the calls that a server gets', () => {
  expect(callsForOne('server', 2)(story([call, call])).verdict).toBe('holds');
  expect(callsForOne('server', 2)(story([call]))).toMatchObject({
    verdict: 'broken',
    why: 'the server gets 1 of 2 calls for one question',
  });
  expect(callsForOne('server', 2)(story([call, call], { cutShort: true })).verdict).toBe('unknown');
});

test('and those that come after the one who asked has left', () => {
  expect(noneForNobody('server', 'ana')(story([call, leaves])).verdict).toBe('holds');
  const found = noneForNobody('server', 'ana')(story([call, leaves, call, call]));
  expect(found).toMatchObject({ verdict: 'broken', measured: 2, records: [2, 3] });
});

test('calls made for others don’t count for a caller that has left', () => {
  const calls = story([leaves, call]);
  const [, record] = calls.records;
  if (record?.kind === 'step') record.event['call'] = 'bo#1.1';
  expect(noneForNobody('server', 'ana')(calls)).toMatchObject({ verdict: 'holds', measured: 0 });
  expect(claimed('retry-storm/as-written', 'for-nobody', { knobs: { perSecond: 2 } }).verdict).toBe('broken');
});

test('where everybody asks, what counts is one question', () => {
  const everybody = { knobs: { perSecond: 1 } };
  expect(claimed('retry-storm/as-written', 'multiply', everybody)).toMatchObject({ verdict: 'holds', measured: 27 });
  expect(claimed('retry-storm/agent', 'forty-five', everybody)).toMatchObject({ verdict: 'holds', measured: 45 });
});

test('a dead caller has left', () => {
  const dies = { decisions: ['kill:ana@3000'] };
  expect(claimed('retry-storm/as-written', 'for-nobody', dies).verdict).toBe('holds');
});
