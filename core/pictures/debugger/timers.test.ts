import { expect, test } from 'vitest';
import { burstRun, lockRun } from '../fixtures/lock-run.ts';
import type { StepRecord } from '../../trace/record.ts';
import { timersDueAt, timersOf } from './timers.ts';

test('a timer ends when it fires, when it is cancelled, or with its process', () => {
  const trace = lockRun();
  const step: Pick<StepRecord, 'kind' | 'actor' | 'cause' | 'effects'> = {
    kind: 'step',
    actor: 'x',
    cause: null,
    effects: [],
  };
  trace.records = [
    { ...step, seq: 0, atMs: 0, event: { type: 'a' }, from: null, to: 'b', set: { 'wait@b': 10, 'other@b': 20 } },
    { ...step, seq: 1, atMs: 10, event: { type: 'xstate.after.wait.m.b' }, from: 'b', to: 'b' },
    { ...step, seq: 2, atMs: 12, event: { type: 'c' }, from: 'b', to: 'c', cancelled: ['other@b'] },
    { ...step, seq: 3, atMs: 13, event: { type: 'd' }, from: 'c', to: 'b', set: { 'wait@b': 20 } },
    { ...step, seq: 4, atMs: 15, event: { type: 'restart-of-process' }, from: null, to: 'a' },
  ];
  const timers = timersOf(trace);
  const running = (atMs: number) => timersDueAt(timers, atMs).map(({ what }) => what);
  expect([9, 10, 11, 12].map(running)).toEqual([['wait', 'other'], ['other'], ['other'], []]);
  expect([14, 15].map(running)).toEqual([['wait'], []]);
});

const step = (seq: number, atMs: number, actor: string, set: Record<string, number>, cancelled: string[] = []) => {
  const record = { seq, atMs, actor, set, cancelled, event: { type: 'replied' }, from: 'b', to: 'b' };
  return { kind: 'step', cause: null, effects: [], ...record } satisfies StepRecord;
};
const timers = timersOf({
  ...lockRun(),
  records: [
    step(0, 0, 'bo/lock', { 'patience@waiting': 900 }),
    step(1, 0, 'ana/session', { 'pingInterval@connected.resting': 400, 'deadline@connected': 600 }),
    step(2, 300, 'ana/session', {}, ['deadline@connected']),
  ],
});

test('running timers are listed soonest first, with their names and owners', () => {
  expect(timersDueAt(timers, 100).map(({ what, who, machine, dueMs }) => [what, who, machine, dueMs])).toEqual([
    ['ping interval', 'ana', 'session', 400],
    ['deadline', 'ana', 'session', 600],
    ['patience', 'bo', 'lock', 900],
  ]);
});

test('cancelled timers are left out, and the list can be limited to one participant', () => {
  expect(timersDueAt(timers, 300).map(({ what }) => what)).toEqual(['ping interval', 'patience']);
  expect(timersDueAt(timers, 300, 'bo').map(({ what }) => what)).toEqual(['patience']);
});

test('a timer isn’t listed before it is set or after it has fired', () => {
  const burst = timersOf(burstRun());
  expect(timersDueAt(burst, 520, 'caller-3')).toMatchObject([{ what: 'retry wait', dueMs: 1020 }]);
  expect(timersDueAt(burst, 19, 'caller-3')).toEqual([]);
});
