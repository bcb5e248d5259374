import { expect, test } from 'vitest';
import { divergenceOf } from './divergence.ts';
import { burstRun, lockRun } from '../fixtures/lock-run.ts';
import { indexTrace } from './trace-index.ts';
import type { Trace } from '../../trace/record.ts';

const taken = { atMs: 1030, caption: 'The callers: one is served.', decisive: false };

function read(trace: Trace) {
  return { flights: indexTrace(trace).flights, moments: [taken] };
}

const burst = read(burstRun());

function withFlight(index: typeof burst, i: number, change: object) {
  const all = index.flights.all.map((flight, j) => (i === j ? { ...flight, ...change } : flight));
  return { ...index, flights: { ...index.flights, all } };
}

test('a run does not diverge from itself', () => {
  expect(divergenceOf(burst, read(burstRun()))).toBeUndefined();
});

test('runs diverge at a message that only one of them loses, in either order', () => {
  const lost = withFlight(burst, 1, { lost: true, endMs: 0 });
  expect(divergenceOf(lost, burst)).toEqual({
    atMs: 0,
    sentence: 'Caller 2’s “call” request is lost here, and takes 10 ms there.',
  });
  expect(divergenceOf(burst, lost)?.sentence).toBe('Caller 2’s “call” request takes 10 ms here, and is lost there.');
});

test('runs diverge when a slower message is sent', () => {
  const late = withFlight(burst, 2, { endMs: 510 });
  expect(divergenceOf(late, burst)).toMatchObject({
    atMs: 0,
    sentence: expect.stringMatching(/takes 510 ms here, and takes 10 ms there/),
  });
});

test('a difference that rounding hides is reported as “a little later”', () => {
  const late = withFlight(burst, 2, { endMs: 10.001 });
  expect(divergenceOf(late, burst)?.sentence).toBe('Caller 3’s “call” request arrives a little later here than there.');
  expect(divergenceOf(burst, late)?.sentence).toBe(
    'Caller 3’s “call” request arrives a little earlier here than there.',
  );
});

test('a moment that only one of them has', () => {
  const short = { ...burst, moments: burst.moments.slice(0, -1) };
  const { atMs, caption } = burst.moments.at(-1)!;
  expect(divergenceOf(burst, short)).toEqual({ atMs, sentence: `Here: “${caption}” Not there.` });
  expect(divergenceOf(short, burst)?.sentence).toBe(`There: “${caption}” Not here.`);
});

test('two variants diverge at the first visible event of either', () => {
  const parted = divergenceOf(burst, read(lockRun()));
  expect(parted?.atMs).toBe(0);
});

test('background messages cause no divergence', () => {
  const lock = read(lockRun());
  const ping = lock.flights.all.findIndex(({ label }) => label === 'ping');
  expect(divergenceOf(withFlight(lock, ping, { endMs: 700 }), lock)).toBeUndefined();
});
