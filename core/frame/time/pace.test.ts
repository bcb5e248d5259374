import { expect, test } from 'vitest';
import { lockRun } from '../fixtures/lock-run.ts';
import { indexTrace } from '../trace-index.ts';
import { byHand } from '../fixtures/by-hand.ts';
import { idleOf, paceOf, speedAt } from './pace.ts';

const pace = paceOf([40, 2000], 50_000);
const onScreenMs = (fromMs: number, toMs: number) => (toMs - fromMs) / speedAt(pace, fromMs);

test('forty milliseconds and forty-eight seconds both take a few seconds on screen', () => {
  expect(onScreenMs(0, 40)).toBeGreaterThan(1000);
  expect(onScreenMs(0, 40)).toBeLessThan(3000);
  expect(onScreenMs(2000, 50_000)).toBeLessThanOrEqual(15_000);
});

test('a decisive moment starts the next interval, and the end keeps the last interval’s speed', () => {
  expect(speedAt(pace, 40)).toBe(speedAt(pace, 1999));
  expect(speedAt(pace, 50_000)).toBe(speedAt(pace, 2000));
  expect(speedAt(paceOf([], 0), 0)).toBe(1);
});

test('a run is idle while nothing visible happens, despite heartbeats', () => {
  const index = indexTrace(lockRun(), byHand);
  expect(idleOf({ ...index, momentsMs: [] }, 2076)).toEqual([]);
  const sparse = {
    ...index,
    momentsMs: [0, 46, 2076],
    flights: { ...index.flights, all: index.flights.all.map((each) => ({ ...each, background: true })) },
  };
  expect(idleOf(sparse, 2076)).toEqual([{ fromMs: 46, toMs: 2076 }]);
});
