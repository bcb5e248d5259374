import { expect, test } from 'vitest';
import { figureOf } from '../frame/figure/figure-of.ts';
import { breakerRun } from '../frame/fixtures/breaker-run.ts';
import { byHand } from '../frame/fixtures/by-hand.ts';
import { lockRun } from '../frame/fixtures/lock-run.ts';
import type { RunView } from '../frame/figure/run.ts';
import type { Trace } from '../trace/record.ts';
import { append } from '../trace/append.ts';
import { breakerOf } from './breaker.ts';

/** What a lane would read of a run. */
function breakerIn(trace: Trace) {
  let read: ReturnType<typeof breakerOf> = null;
  const lane = (run: RunView) => void (read = breakerOf(run));
  figureOf(trace, { lanes: [lane], words: byHand });
  return read as ReturnType<typeof breakerOf>;
}

test('it knows which calls it let through, how they ended, and which it rejected', () => {
  const { calls, rejectedMs } = breakerIn(breakerRun())!;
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
  expect(breakerIn(trace)!.moves.slice(-2)).toEqual([
    { atMs: 900, from: 'closed', to: 'by-hand' },
    { atMs: 1000, from: 'by-hand', to: 'closed' },
  ]);
});

test('where there is none, there is none', () => {
  expect(breakerIn(lockRun())).toBeNull();
});
