import { expect, test } from 'vitest';
import { harmThroughout } from '../../fixtures/harm-throughout.ts';
import { simulate } from '../../../simulator/sim/simulate.ts';
import { arrivalsMachine } from '../../../machines/workload/arrivals.ts';
import { workerQueueMachine } from '../../../machines/tasks/worker-queue.ts';
import { traceVersion } from '../../../trace/record.ts';
import { byHand } from '../../fixtures/by-hand.ts';
import { timelineOf } from '../timeline-of.ts';
import { queue, queueLength, callers } from './callers.ts';
import { calls, service } from './calls.ts';
import { harms } from './bands.ts';
import { breakerRun } from '../../fixtures/breaker-run.ts';
import { burstRun } from '../../fixtures/lock-run.ts';
import { breaker } from './breaker.ts';

/** Four customers come at once; the server takes a second for each, and only two may wait. */
function crowd() {
  const about = { lesson: 'none', variant: 'none', seed: 1, knobs: {}, world: 'sim', vantage: 'omniscient' } as const;
  const trace = simulate({
    header: { schema: 'zootrope-trace', version: traceVersion, ...about },
    scenario: {
      actors: {
        crowd: { machine: arrivalsMachine, input: { name: 'crowd', gapMs: 1 }, wires: { call: ['server'] } },
        server: {
          machine: workerQueueMachine,
          input: { servers: 1, serviceMs: 1000, waitingRoom: 2 },
          wires: { settled: ['crowd'] },
        },
      },
      script: [{ atMs: 100, to: 'crowd', event: { type: 'burst', calls: 4 } }],
      faults: [],
      network: { latencyMs: [0, 0], loss: 0 },
      endMs: 60_000,
    },
  });
  const lanes = [
    queue('server', 'The server', 'server'),
    calls('customers', 'The customers', 'crowd', 1500),
    queueLength('queue', 'The queue', 'server'),
  ];
  return timelineOf(trace, { harms: harmThroughout, lanes, words: byHand, endMs: 5000 }).lanes;
}

const told = (spans: readonly { fromMs: number; toMs: number; says: string; row?: number }[], row?: number) =>
  spans.filter((span) => span.row === row).map(({ fromMs, toMs, says }) => `${fromMs}–${toMs} ${says}`);

test('each call has a row: waiting is harm once it takes too long, and a call that is turned away ends at once', () => {
  const [, customers] = crowd();
  expect(customers!.rows).toBe(4);
  expect([0, 1, 2, 3].map((row) => told(customers!.spans, row))).toEqual([
    ['100–1100 waits', '1100–1163 is answered'],
    ['100–1600 waits', '1600–2100 waits too long', '2100–2163 is answered'],
    ['100–1600 waits', '1600–3100 waits too long', '3100–3163 is answered'],
    ['100–163 is turned away'],
  ]);
});

test('a server has a queue for as long as a call waits for it', () => {
  const [server] = crowd();
  expect(told(server!.spans)).toEqual(['0–100 keeps up', '100–2100 has a queue', '2100–5000 has caught up']);
});

test('a queue grows with each call, and shrinks with each answer', () => {
  const [, , length] = crowd();
  expect(length!.stairs.map(({ atMs, count }) => `${atMs}: ${count}`)).toEqual([
    '100: 1',
    '100: 2',
    '100: 3',
    '1100: 2',
    '2100: 1',
    '3100: 0',
  ]);
});

test('each caller has a row, in the order in which they were served, with its refusals', () => {
  const [lane] = timelineOf(burstRun(), {
    harms: harmThroughout,
    lanes: [callers('callers', 'All at once')],
    words: byHand,
  }).lanes;
  expect(lane).toMatchObject({
    rows: 3,
    counts: 'refused calls',
    marks: [{ row: 2, atMs: 20, look: 'tick', tone: 'harm' }],
  });
  expect(lane!.spans.filter(({ row }) => row === 2)).toMatchObject([
    { fromMs: 0, toMs: 1030, look: 'thin', tone: 'harm' },
    { fromMs: 1030, toMs: 2030, look: 'bar', tone: 'holds' },
  ]);
});

test('a breaker that is open in front of a service that is well does harm', () => {
  const figure = timelineOf(breakerRun(), {
    harms: harmThroughout,
    lanes: [service('The service'), breaker('The breaker', () => ({ stairs: [] }))],
    words: byHand,
    bands: [harms(['service', 'breaker'], 'open, and the service is well', 'open for nothing')],
  });
  const [served, stands] = figure.lanes;
  expect(served!.marks.map(({ atMs }) => atMs)).toEqual([110, 310]);
  expect(stands!.spans.map(({ fromMs, look, tone }) => `${fromMs} ${look} ${tone}`)).toEqual([
    '0 bar holds',
    '320 bar harm',
    '500 thin calls',
    '800 bar holds',
  ]);
  expect(figure.bands).toMatchObject([{ between: ['service', 'breaker'], fromMs: 320, toMs: 500, harmsFromMs: 320 }]);
});
