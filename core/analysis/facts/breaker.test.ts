import { expect, test } from 'vitest';
import { breakerRun } from '../../pictures/fixtures/breaker-run.ts';
import { lockRun } from '../../pictures/fixtures/lock-run.ts';
import { append } from '../../trace/append.ts';
import { breakerOf } from './breaker.ts';

test('it knows which calls it let through, how they ended, and which it rejected', () => {
  const { calls, rejectedMs } = breakerOf(breakerRun())!;
  expect(calls.map(({ atMs, endedMs, ok }) => [atMs, endedMs, ok])).toEqual([
    [0, 20, true],
    [100, 120, false],
    [200, 700, true],
    [300, 320, false],
    [500, 800, true],
  ]);
  expect(rejectedMs).toEqual([400, 600]);
});

test('setting it by hand moves it, too', () => {
  const trace = breakerRun();
  const moved = (atMs: number, type: string, from: string, to: string) =>
    append(
      trace,
      [{ atMs, actor: 'breaker/breaker', kind: 'step', cause: null, event: { type }, from, to, effects: [] }],
      null,
    );
  moved(900, 'isolate', 'closed', 'isolated');
  moved(1000, 'reset', 'isolated', 'closed');
  expect(breakerOf(trace)!.moves.slice(-2)).toEqual([
    { atMs: 900, from: 'closed', to: 'by-hand' },
    { atMs: 1000, from: 'by-hand', to: 'closed' },
  ]);
});

test('a run without a breaker has none', () => {
  expect(breakerOf(lockRun())).toBeNull();
});
