import { describe, expect, test } from 'vitest';
import fc from 'fast-check';
import type { Fault } from '../../simulator/scenario/faults.ts';
import { simulate } from '../../simulator/sim/simulate.ts';
import type { Trace } from '../../trace/record.ts';
import type { Request } from '../../zk/messages.ts';
import { asks, firstTold, header, sessions, toldBy } from '../fixtures/sessions.ts';
import {
  clientPresets,
  dialTimeoutMs,
  nextDial,
  remainingWaitMs,
  pingIntervalMs,
  readTimeoutMs,
  shuffled,
  type ClientPreset,
} from './behaviour.ts';

const timeoutMs = 10_000;

/** When the misfortune begins. */
const startMs = 5000;

const schedules = {
  /** The connection breaks in the middle of a message. */
  cut: { type: 'cut', toMs: 60_000 },
  /** Silence that ends before the session does. */
  short: { type: 'partition', toMs: 11_000 },
  long: { type: 'partition', toMs: 30_000 },
  endless: { type: 'partition', toMs: 1e6 },
} as const;

type Schedule = keyof typeof schedules;

/** `told`: of a znode made while it could hear nothing, and of one made long after. */
interface Row {
  preset: ClientPreset;
  schedule: Schedule;
  /** Since it last heard from a server. */
  suspendedMs: number;
  /** By its own clock: since it last heard. By the ensemble: once it can say so. */
  lost: number | 'by the ensemble' | 'never';
  told: ('missed' | 'later')[];
}

const never = { lost: 'never' } as const;
const byEnsemble = { lost: 'by the ensemble' } as const;
const both: Row['told'] = ['missed', 'later'];
const silentMs = (timeoutMs * 2) / 3;

const table: Row[] = [
  { preset: 'zooKeeper38', schedule: 'cut', suspendedMs: 0, ...never, told: both },
  { preset: 'zooKeeper38', schedule: 'short', suspendedMs: silentMs, ...never, told: both },
  { preset: 'zooKeeper38', schedule: 'long', suspendedMs: silentMs, ...byEnsemble, told: [] },
  { preset: 'zooKeeper38', schedule: 'endless', suspendedMs: silentMs, ...never, told: [] },
  { preset: 'zooKeeper393', schedule: 'cut', suspendedMs: 0, ...never, told: both },
  { preset: 'zooKeeper393', schedule: 'short', suspendedMs: silentMs, ...never, told: both },
  { preset: 'zooKeeper393', schedule: 'long', suspendedMs: silentMs, lost: (timeoutMs * 4) / 3, told: [] },
  { preset: 'zooKeeper393', schedule: 'endless', suspendedMs: silentMs, lost: (timeoutMs * 4) / 3, told: [] },
  { preset: 'zooKeeper394', schedule: 'cut', suspendedMs: 0, ...never, told: both },
  { preset: 'zooKeeper394', schedule: 'short', suspendedMs: silentMs, ...never, told: both },
  { preset: 'zooKeeper394', schedule: 'long', suspendedMs: silentMs, lost: (timeoutMs * 4) / 3, told: [] },
  { preset: 'zooKeeper394', schedule: 'endless', suspendedMs: silentMs, lost: (timeoutMs * 4) / 3, told: [] },
  { preset: 'curator5', schedule: 'cut', suspendedMs: 0, ...never, told: both },
  { preset: 'curator5', schedule: 'short', suspendedMs: silentMs, ...never, told: both },
  { preset: 'curator5', schedule: 'long', suspendedMs: silentMs, lost: silentMs + timeoutMs, told: [] },
  { preset: 'curator5', schedule: 'endless', suspendedMs: silentMs, lost: silentMs + timeoutMs, told: [] },
  { preset: 'curator59', schedule: 'cut', suspendedMs: 0, ...never, told: both },
  { preset: 'curator59', schedule: 'short', suspendedMs: silentMs, ...never, told: both },
  { preset: 'curator59', schedule: 'long', suspendedMs: silentMs, lost: (timeoutMs * 4) / 3, told: [] },
  { preset: 'curator59', schedule: 'endless', suspendedMs: silentMs, lost: (timeoutMs * 4) / 3, told: [] },
  { preset: 'kazoo28', schedule: 'cut', suspendedMs: 0, ...never, told: [] },
  { preset: 'kazoo28', schedule: 'short', suspendedMs: silentMs, ...never, told: [] },
  { preset: 'kazoo28', schedule: 'long', suspendedMs: silentMs, ...byEnsemble, told: [] },
  { preset: 'kazoo28', schedule: 'endless', suspendedMs: silentMs, ...never, told: [] },
  { preset: 'kazoo211', schedule: 'cut', suspendedMs: 0, ...never, told: [] },
  { preset: 'kazoo211', schedule: 'short', suspendedMs: silentMs, ...never, told: [] },
  { preset: 'kazoo211', schedule: 'long', suspendedMs: silentMs, ...byEnsemble, told: [] },
  { preset: 'kazoo211', schedule: 'endless', suspendedMs: silentMs, ...never, told: [] },
];

function run({ preset, schedule }: Pick<Row, 'preset' | 'schedule'>): Trace {
  const behaviour = clientPresets[preset];
  const fault: Fault = { ...schedules[schedule], between: ['ana', 'server-1'], fromMs: startMs };
  const watch = (path: string): Request => ({ op: 'exists', path, watch: true });
  const create = (path: string): Request => ({ op: 'create', path, data: '', mode: 'persistent' });
  const script = [
    asks(500, 'ana', 'watch missed', watch('/missed')),
    asks(500, 'ana', 'watch later', watch('/later')),
    asks(8000, 'bo', 'create missed', create('/missed')),
    asks(50_000, 'bo', 'create later', create('/later')),
  ];
  const inputs = { ana: { timeoutMs, servers: 1, behaviour }, bo: { timeoutMs, servers: 1 } };
  return simulate({
    header: header('sim'),
    scenario: sessions(inputs, { script, faults: [fault], endMs: 60_000, tickTimeMs: 500 }),
  });
}

function lastHeardMs(trace: Trace, beforeMs: number): number {
  const heard = trace.records.filter(
    ({ kind, actor, atMs }) => kind === 'arrive' && actor === 'ana/session' && atMs < beforeMs,
  );
  return heard.at(-1)!.atMs;
}

describe.each(table)('$preset, $schedule', ({ suspendedMs, lost, told, ...which }) => {
  const trace = run(which);
  const suspendedAtMs = firstTold(trace, 'ana', 'suspended')!;
  const heardMs = lastHeardMs(trace, suspendedAtMs);

  test('is suspended', () => {
    // Some count from when they last sent something, which is a round trip earlier.
    if (suspendedMs > 0) expect(Math.abs(suspendedAtMs - heardMs - suspendedMs)).toBeLessThan(2);
    else expect(suspendedAtMs).toBeLessThan(startMs + timeoutMs / 3);
  });

  test('is lost', () => {
    const expired = toldBy(trace, 'ana').filter(({ effect }) => effect.type === 'expired');
    if (lost === 'never') return expect(expired).toEqual([]);
    expect(expired).toMatchObject([{ effect: { by: typeof lost === 'number' ? 'clock' : 'ensemble' } }]);
    if (typeof lost === 'number') expect(expired[0]!.atMs - heardMs).toBeCloseTo(lost, 2);
    else expect(expired[0]!.atMs).toBeGreaterThan(schedules[which.schedule].toMs);
  });

  test('still watches', () => {
    const heard = toldBy(trace, 'ana').filter(({ effect }) => effect.type === 'notified');
    expect(heard.map(({ effect }) => String(effect['path']).slice(1))).toEqual(told);
  });

  test('has a session again, if it is one that goes on with another', () => {
    const last = toldBy(trace, 'ana').findLast(({ effect }) =>
      ['connected', 'suspended', 'expired'].includes(effect.type),
    );
    const goesOn = clientPresets[which.preset].afterExpiry === 'opensAnother';
    const canBe = which.schedule !== 'endless' && (lost === 'never' || goesOn);
    expect(last?.effect.type === 'connected').toBe(canBe);
  });
});

const { zooKeeper38, zooKeeper393, curator5, kazoo28 } = clientPresets;

describe('a silent client pings', () => {
  test.each([900, 6000, 40_000])('of a timeout of %d ms after a third of it, as ClientCnxn does', (timeoutMs) => {
    expect(pingIntervalMs(zooKeeper38, timeoutMs, 0.9)).toBeCloseTo(timeoutMs / 3, 9);
  });

  test.each([
    // max(readTimeout / 2 - jitter, jitter), with a jitter of up to 400 ms
    [10_000, 0, 10_000 / 3],
    [10_000, 0.5 / 65_536, 10_000 / 3 - 200],
    [1000, 0.75 / 65_536, 300],
    [40_000, 0, 40_000 / 3],
  ])('of a timeout of %d ms and a draw of %d after %d ms, as kazoo does', (timeoutMs, draw, expectedMs) => {
    expect(pingIntervalMs(kazoo28, timeoutMs, draw)).toBeCloseTo(expectedMs, 9);
  });
});

test('a server that is silent for two thirds of the timeout is hung up on', () => {
  expect(readTimeoutMs(9000)).toBe(6000);
});

test('a dial has its share of the timeout, or with kazoo all of it', () => {
  expect([dialTimeoutMs(zooKeeper38, 9000, 3), dialTimeoutMs(kazoo28, 9000, 3)]).toEqual([3000, 9000]);
});

describe('the next dial', () => {
  const at = { server: 0, home: 0, met: true, roundMs: 1000, servers: 3 };

  test('comes after up to a second, and a second more where the last round ended', () => {
    expect(nextDial(zooKeeper38, at, 0.25)).toEqual({ server: 1, waitMs: 250, roundMs: 1000 });
    expect(nextDial(zooKeeper38, { ...at, server: 2 }, 0.25)).toEqual({ server: 0, waitMs: 1250, roundMs: 1000 });
    expect(nextDial(zooKeeper38, { ...at, home: 1 }, 0.25)).toEqual({ server: 1, waitMs: 1250, roundMs: 1000 });
  });

  test('comes at once as long as no server has taken a connection', () => {
    expect(nextDial(zooKeeper38, { ...at, met: false }, 0.25)).toEqual({ server: 1, waitMs: 0, roundMs: 1000 });
  });

  test('of kazoo comes at once, and after a round later every time, up to an hour', () => {
    expect(nextDial(kazoo28, { ...at, roundMs: 100 }, 0.5)).toEqual({ server: 1, waitMs: 0, roundMs: 100 });
    const wraps = { ...at, server: 2, home: 1 };
    expect(nextDial(kazoo28, { ...wraps, roundMs: 100 }, 0.5)).toEqual({ server: 0, waitMs: 100, roundMs: 200 });
    // The jittered wait is what is doubled.
    const late = nextDial(kazoo28, { ...wraps, roundMs: 100 }, 1 - 2 ** -32);
    expect([late.waitMs, late.roundMs].map(Math.round)).toEqual([140, 280]);
    expect(nextDial(kazoo28, { ...wraps, roundMs: 3_600_000 }, 0.5).roundMs).toBe(3_600_000);
  });
});

test.each([
  [zooKeeper393, 8000, 4000],
  [zooKeeper393, 13_000, 0],
  [curator5, 6000, 9000],
])('a client that gives up by itself still waits: %#', (behaviour, silentMs, expectedMs) => {
  expect(remainingWaitMs(behaviour, 9000, silentMs)).toBe(expectedMs);
});

test('one that does not has nothing to wait for', () => {
  expect(() => remainingWaitMs(zooKeeper38, 9000, 0)).toThrow('never gives up');
});

test('every server has its place, whatever is drawn', () => {
  const draws = fc.infiniteStream(fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true }));
  fc.assert(
    fc.property(fc.integer({ min: 1, max: 9 }), draws, (servers, stream) => {
      const order = shuffled(servers, () => Number(stream.next().value));
      expect(order.toSorted()).toEqual(Array.from({ length: servers }, (_, index) => index));
    }),
  );
});

test('each order comes up as often as any other', () => {
  const counts = new Map<string, number>();
  for (let first = 0; first < 3; first++) {
    for (let second = 0; second < 2; second++) {
      const draws = [(first + 0.5) / 3, (second + 0.5) / 2];
      const order = shuffled(3, () => draws.shift()!).join();
      counts.set(order, (counts.get(order) ?? 0) + 1);
    }
  }
  expect([...counts.values()]).toEqual([1, 1, 1, 1, 1, 1]);
});
