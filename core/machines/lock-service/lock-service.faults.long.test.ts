/** Whole runs. Ana has the lock from 0, Bo waits from 1 s, and messages take no time unless a test says so. */
import { describe, expect, test } from 'vitest';
import type { Fault, MessageFault } from '../../simulator/scenario/faults.ts';
import { cut, heldMs, losses, runService, said, tells, turns, type Setting } from '../fixtures/lock-service-runs.ts';
import { stepsAt } from '../fixtures/run.ts';
import { presets, type PresetId } from './presets.ts';
import type { ServerFailure } from './rules.ts';

const run = (preset: PresetId, setting: Setting) => runService(presets[preset], setting);
/** @returns how and when Ana's turn ended. */
const endOf = (preset: PresetId, setting: Setting) => turns(run(preset, setting))[1];

const kill = (process: string, fromMs: number, toMs?: number): Fault => ({
  type: 'kill',
  process,
  fromMs,
  ...(toMs !== undefined && { toMs }),
});
const pause = (process: string, fromMs: number, toMs: number, first: 'timers' | 'news' = 'news'): Fault => ({
  type: 'pause',
  process,
  fromMs,
  toMs,
  first,
});
const reset = (process: string, fromMs: number): Fault => ({ type: 'disconnect', process, fromMs });
const skew = (fromMs: number, more: object): Fault => ({ type: 'skew', process: 'service', fromMs, ...more });
const away = (outage: ServerFailure, fromMs = 3000, toMs = 5000) => ({ outages: [{ outage, fromMs, toMs }] });
const all = Object.keys(presets) as PresetId[];
const seeds = [1, 2, 3, 4, 5];

describe('client-go', () => {
  test.each(seeds)(
    'a waiter counts from its own first look, however long the leader has been dead (seed %d)',
    (seed) => {
      const faults = [kill('ana', 500), kill('bo', 500)];
      const trace = run('client-go', { seed, faults, script: [tells(20_000, 'cleo', 'acquire')] });
      expect(heldMs(trace, 'cleo')).toBeGreaterThanOrEqual(35_000);
      expect(heldMs(trace, 'cleo')).toBeLessThan(39_400);
    },
  );

  test.each(seeds)('a leader that is cut off stops before the next one starts (seed %d)', (seed) => {
    const trace = run('client-go', { seed, faults: [cut('ana', 2500, 40_000)] });
    expect(losses(trace, 'ana')).toEqual(['deadline 14000']);
    expect(heldMs(trace, 'bo')).toBeGreaterThanOrEqual(17_000);
  });

  test('a leader that wakes up is refused every 2 s, and leads on until RenewDeadline', () => {
    const trace = run('client-go', { faults: [pause('ana', 2500, 30_000)] });
    const refusals = stepsAt(trace, 'ana').filter(({ event }) => event.type === 'lapsed');
    expect(refusals.slice(0, 5).map(({ atMs }) => atMs)).toEqual([30_000, 32_000, 34_000, 36_000, 38_000]);
    expect(losses(trace, 'ana')).toEqual(['deadline 40000']);
  });

  test.each(seeds)('only with ReleaseOnCancel does the next one follow SIGTERM within a poll (seed %d)', (seed) => {
    const setting = { seed, script: [tells(2500, 'ana', 'terminate')], faults: [kill('ana', 2500)] };
    expect(heldMs(run('client-go-release', setting), 'bo')).toBeLessThan(2500 + 4400);
    expect(heldMs(run('client-go', setting), 'bo')).toBeGreaterThanOrEqual(17_000);
  });

  test('an outage longer than RenewDeadline stops the leader, though the Lease is kept', () => {
    const trace = run('client-go', away('restart', 3000, 20_000));
    expect(losses(trace, 'ana')).toEqual(['deadline 14000']);
    expect(turns(trace)[1]).toMatch(/^takenOver/);
  });
});

describe('the server is away from 3 s to 5 s', () => {
  test.each<[PresetId, ServerFailure, string, number?]>([
    ['redis-py', 'restart', 'expired 10000'],
    ['redis-py', 'crash', 'forgotten 5000'],
    ['redis-py', 'failover', 'expired 10000'],
    ['redis-py', 'staleFailover', 'forgotten 5000'],
    ['etcd', 'restart', 'expired 16000', 2],
    ['etcd', 'staleFailover', 'expired 16000', 2],
    ['pg-lease', 'crash', 'expired 10000', 2],
    ['pg-lease', 'staleFailover', 'forgotten 5000', 1],
  ])('%s, %s: the turn of dead Ana is %s, and Bo’s number is %s', (preset, outage, end, token) => {
    const trace = run(preset, { ...away(outage), faults: [kill('ana', 2000)] });
    expect([turns(trace)[1], said(trace, 'bo', 'held').map((held) => held['token'])]).toEqual([end, [token]]);
  });

  test.each<PresetId>(['etcd', 'client-go', 'redisson'])('%s: a living holder keeps the lock', (preset) => {
    const trace = run(preset, away('restart'));
    expect([turns(trace), losses(trace, 'ana')]).toEqual([['ana 0'], []]);
  });

  test('an advisory lock is gone, and its holder only hears of that when she lets go', () => {
    const trace = run('pg-advisory', { ...away('restart'), script: [tells(9000, 'ana', 'release')] });
    expect([heldMs(trace, 'bo'), losses(trace, 'ana')]).toEqual([5000, ['release 9000']]);
  });

  test('a term that ran out meanwhile ends when it is back', () => {
    expect(endOf('redis-py', away('restart', 3000, 12_000))).toBe('expired 12000');
  });

  test('a kill after an orderly restart is a crash', () => {
    expect(endOf('redis-py', { ...away('restart'), faults: [kill('service', 6000, 7000)] })).toBe('forgotten 7000');
  });
});

describe('the server’s clock', () => {
  const [ahead, behind] = [{ offsetMs: 4000 }, { offsetMs: -4000 }];

  // prettier-ignore
  test.each<[PresetId, string, Fault[], number]>([
    ['redis-py', 'jumps past the end', [skew(2000, { offsetMs: 60_000 })], 2000],
    ['redis-py', 'jumps ahead', [skew(2000, ahead)], 6000],
    ['pg-lease', 'jumps back', [skew(2000, behind)], 14_000],
    ['redis-py', 'jumps back and is set right', [skew(2000, { ...behind, toMs: 12_000 })], 12_000],
    ['redis-py', 'is wrong twice, and the first ends', [skew(1000, { ...ahead, toMs: 3000 }), skew(2000, behind)], 14_000],
    ['redis-py', 'runs twice as fast', [skew(2000, { rate: 2 })], 6000],
    ['etcd', 'jumps ahead', [skew(2000, ahead)], 10_000],
    ['etcd', 'runs twice as fast', [skew(2000, { rate: 2 })], 6000],
  ])('%s: it %s', (preset, _, faults, endsMs) => {
    expect(endOf(preset, { faults: [...faults, kill('ana', 1500)] })).toBe(`expired ${endsMs}`);
  });

  test.each<[PresetId, string, Fault, number]>([
    ['redis-py', 'jumped before', skew(2000, behind), 14_000],
    ['redis-py', 'jumps during', skew(4000, behind), 14_000],
    ['redis-py', 'is set right during', skew(2000, { ...behind, toMs: 4000 }), 10_000],
    ['redis-py', 'is set right after', skew(2000, { ...behind, toMs: 6000 }), 10_000],
    ['etcd', 'runs fast through', skew(2000, { rate: 2 }), 11_000],
  ])('%s: it %s a restart', (preset, _, fault, endsMs) => {
    expect(endOf(preset, { ...away('restart'), faults: [fault, kill('ana', 1500)] })).toBe(`expired ${endsMs}`);
  });
});

describe('connections', () => {
  test.each(all)('%s: one that breaks costs the holder the lock only if it is watched', (preset) => {
    const end = endOf(preset, { faults: [reset('ana', 2000)], endMs: 9000 });
    expect(end).toBe(presets[preset].watches === 'connection' ? 'closed 2000' : undefined);
  });

  test('a waiter whose connection breaks goes to the end of the line', () => {
    const script = [tells(1500, 'cleo', 'acquire'), tells(4000, 'ana', 'release'), tells(5000, 'cleo', 'release')];
    const trace = run('pg-advisory', { script, faults: [reset('bo', 2000)] });
    expect([heldMs(trace, 'cleo'), heldMs(trace, 'bo')]).toEqual([4000, 5000]);
  });

  // prettier-ignore
  test.each<[PresetId, string, Fault[], string | undefined]>([
    ['pg-advisory', 'a kill behind a partition is heard when it heals', [cut('ana', 2000, 20_000), kill('ana', 3000)], 'closed 20000'],
    ['pg-advisory', 'and not before the last of two does', [cut('ana', 2000, 9000), cut('ana', 8000, 20_000), kill('ana', 3000)], 'closed 20000'],
    ['pg-keepalive', 'keepalive counts from the last probe', [cut('ana', 7000, 40_000)], 'closed 15000'],
    ['pg-keepalive', 'partitions that overlap are one silence', [cut('ana', 2000, 8000), cut('ana', 7000, 40_000)], 'closed 10000'],
    ['pg-keepalive', 'a short partition does nothing', [cut('ana', 2000, 9000)], undefined],
    ['pg-keepalive', 'the kernel answers for a frozen holder', [pause('ana', 2000, 40_000)], undefined],
  ])('%s: %s', (preset, _, faults, end) => {
    expect(endOf(preset, { faults })).toBe(end);
  });

  test('by default, keepalive takes 2 h 11 min', () => {
    const faults = [cut('ana', 2000, 9e6), kill('bo', 2000)];
    expect(endOf('pg-advisory', { faults, endMs: 8e6 })).toBe('closed 7875000');
  });

  test('a waiter that keepalive has given up is passed over', () => {
    const script = [tells(1500, 'cleo', 'acquire'), tells(20_000, 'ana', 'release')];
    const trace = run('pg-keepalive', { script, faults: [cut('bo', 2000, 40_000)] });
    expect(turns(trace)).toEqual(['ana 0', 'released 20000', 'cleo 20000']);
  });

  test('the request of a waiter that was killed behind a partition doesn’t take the lock', () => {
    const faults = [cut('bo', 500, 9000), kill('bo', 3000)];
    const network = { latencyMs: [1, 1], loss: 0 } as const;
    const trace = run('pg-advisory', { faults, network, script: [tells(10_000, 'ana', 'release')] });
    expect(turns(trace)).toEqual(['ana 1', 'released 10001']);
  });
});

describe.each(['timers', 'news'] as const)('a frozen server that wakes up to its %s', (first) => {
  const faults = [pause('service', 2000, 20_000, first)];

  test('ends an overdue term, whatever renewals have queued up', () => {
    const trace = run('etcd', { faults });
    expect([turns(trace).slice(1), losses(trace, 'ana')]).toEqual([['expired 20000', 'bo 20000'], ['deadline 10000']]);
  });

  test('hears of a connection that closed meanwhile', () => {
    expect(heldMs(run('pg-advisory', { faults: [...faults, kill('ana', 3000)] }), 'bo')).toBe(20_000);
  });
});

describe('clients', () => {
  test.each<PresetId>(['etcd', 'pg-advisory'])('%s serves three in the order in which they asked', (preset) => {
    const script = [tells(500, 'cleo', 'acquire'), tells(15_000, 'ana', 'release'), tells(30_000, 'cleo', 'release')];
    const order = ['ana 0', 'released 15000', 'cleo 15000', 'released 30000', 'bo 30000'];
    expect(turns(run(preset, { script }))).toEqual(order);
  });

  describe('a waiter of Redisson', () => {
    const crash = [kill('service', 2000, 4000)];

    test('sleeps for the time that the lock had left, even if Redis has lost it', () => {
      expect(heldMs(run('redisson', { faults: crash }), 'bo')).toBe(30_000);
    });

    test('is woken by a release, also by that of a newcomer after a crash', () => {
      expect(heldMs(run('redisson', { script: [tells(3000, 'ana', 'release')] }), 'bo')).toBe(3000);
      const script = [tells(5000, 'cleo', 'acquire'), tells(6000, 'cleo', 'release')];
      const trace = run('redisson', { faults: crash, script });
      expect([heldMs(trace, 'cleo'), heldMs(trace, 'bo')]).toEqual([5000, 6000]);
    });
  });

  test('on etcd, a dead waiter has its turn until its own lease ends', () => {
    const script = [tells(1500, 'cleo', 'acquire'), tells(3000, 'ana', 'release')];
    expect(heldMs(run('etcd', { script, faults: [kill('bo', 2000)] }), 'cleo')).toBe(11_000);
  });

  test.each<[PresetId, string[]]>([
    ['redisson', ['expired 30000', 'ana 30000']],
    ['etcd', ['expired 10000', 'ana 10000']],
    ['pg-advisory', ['closed 2000', 'ana 4000']],
    ['redis-py-default', []],
  ])('%s: a holder that is started again is a stranger to its own lock', (preset, later) => {
    const faults = [kill('bo', 500), kill('ana', 2000, 3000)];
    expect(turns(run(preset, { faults, script: [tells(4000, 'ana', 'acquire')] })).slice(1)).toEqual(later);
  });

  test('one that doesn’t listen believes on next to the new holder', () => {
    const trace = run('etcd', { client: { listens: false }, faults: [cut('ana', 2000, 30_000)] });
    expect([heldMs(trace, 'bo'), stepsAt(trace, 'ana').at(-1)?.to]).toEqual([10_000, 'held.unheard']);
  });

  test.each(all)('%s: one that has given up waiting doesn’t get the lock, though its withdrawal is lost', (preset) => {
    const trace = run(preset, {
      client: { acquireWithinMs: 2000 },
      script: [tells(8000, 'ana', 'release')],
      messageFaults: [{ type: 'drop', message: 'bo>service:release:1' }],
    });
    expect([said(trace, 'bo', 'failed').length, turns(trace)]).toEqual([1, ['ana 0', 'released 8000']]);
  });
});

describe.each(all)('%s passes the lock on, and nobody hears of a loss', (preset) => {
  const script = [tells(5000, 'ana', 'release')];
  const messages = ['ana>service:acquire', 'service>ana:granted', 'ana>service:release', 'service>ana:released'];
  const ofBo = ['bo>service:acquire', 'service>bo:busy', 'service>bo:granted'];
  const ofWaking = presets[preset].waiters === 'count' ? [] : ['service>bo:vacant'];
  // A subscriber that misses the release sleeps out the term.
  const endMs = presets[preset].waiters === 'subscribe' ? 32_000 : 14_000;

  function expectHandOver(setting: Setting): void {
    const trace = run(preset, { script, network: { latencyMs: [1, 3], loss: 0 }, endMs, ...setting });
    const seen = [turns(trace).map((turn) => turn.split(' ')[0]), losses(trace, 'ana'), heldMs(trace, 'bo') < Infinity];
    expect(seen, JSON.stringify(setting)).toEqual([['ana', 'released', 'bo'], [], true]);
  }

  test.each([{ type: 'drop' }, { type: 'twice' }, { type: 'delay', byMs: 6000 }])(
    'whichever message meets: $type',
    (how) => {
      // client-go repeats a lost request after 2 s: by then Bo has asked, and is rightly first.
      const hit = [...messages, ...ofBo, ...ofWaking].slice(presets[preset].waiters === 'count' ? 1 : 0);
      for (const message of hit)
        expectHandOver({ messageFaults: [{ ...how, message: `${message}:1` } as MessageFault] });
    },
  );

  test.each([0, 500])('with %d ms of latency', (ms) => {
    expectHandOver({ network: { latencyMs: [ms, ms], loss: 0 } });
  });
});

test('redlock’s renewal is in time with 500 ms of latency', () => {
  expect(turns(run('redlock-using', { network: { latencyMs: [500, 500], loss: 0 } }))).toEqual(['ana 500']);
});

test.each(['pg-advisory', 'pg-keepalive'] as const)(
  '%s: a lost withdrawal doesn’t block the lock forever',
  (preset) => {
    const script = [tells(2000, 'bo', 'release'), tells(2200, 'bo', 'acquire'), tells(4000, 'ana', 'release')];
    expect(heldMs(run(preset, { script, faults: [cut('bo', 1900, 2100)] }), 'bo')).toBe(4000);
  },
);
