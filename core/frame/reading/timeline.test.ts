import { expect, test } from 'vitest';
import { countUntil, setFrom, spans, timeline } from './timeline.ts';

function line() {
  const line = timeline<string>();
  setFrom(line, 0, 'idle');
  setFrom(line, 20, 'waits');
  setFrom(line, 20, 'holds');
  setFrom(line, 50, 'holds');
  setFrom(line, 80, 'done');
  return line;
}

test('the last value at an instant wins, and an unchanged value adds no entry', () => {
  expect(line().timesMs).toEqual([0, 20, 80]);
});

test('counts the instants up to a time', () => {
  expect([0, 1, 3, 9].map((atMs) => countUntil([1, 3, 3, 8], atMs))).toEqual([0, 1, 3, 4]);
});

test('the last interval ends with the run', () => {
  expect(spans(line(), 90)).toEqual([
    { fromMs: 0, toMs: 20, value: 'idle' },
    { fromMs: 20, toMs: 80, value: 'holds' },
    { fromMs: 80, toMs: 90, value: 'done' },
  ]);
});
