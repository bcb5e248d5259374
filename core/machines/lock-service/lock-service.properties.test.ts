import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { sampled } from '../../../e2e/suite/sampled.ts';
import { replay } from '../../kernel/replay.ts';
import type { Fault } from '../../simulator/scenario/faults.ts';
import type { Trace } from '../../trace/record.ts';
import { actorsOf, contenders, cut, runService, said, tells } from '../fixtures/lock-service-runs.ts';
import { presets } from './presets.ts';
import type { LockRules, ServerFailure } from './rules.ts';

const healedMs = 20_000;
const outages: ServerFailure[] = ['restart', 'crash', 'failover', 'staleFailover'];

// On a coarse grid, so that things often happen at the same instant, or while a message is on its way.
const at = fc.nat(48).map((step) => 250 * step);
const span = fc.tuple(at, fc.integer({ min: 1, max: 32 })).map(([fromMs, steps]) => ({
  fromMs,
  toMs: fromMs + 250 * steps,
}));
const who = fc.constantFrom(...contenders);
const anybody = fc.constantFrom(...contenders, 'service');
const fault = fc.oneof(
  fc.tuple(who, span).map(([name, { fromMs, toMs }]) => cut(name, fromMs, toMs)),
  fc
    .tuple(fc.constantFrom('pause', 'kill', 'disconnect'), anybody, span)
    .map(([type, process, when]): Fault => ({ type, process, ...when })),
  fc
    .tuple(fc.constantFrom(0.5, 1, 3), fc.constantFrom(-60_000, 0, 60_000), span)
    .map(([rate, offsetMs, when]): Fault => ({ type: 'skew', process: 'service', rate, offsetMs, ...when })),
);
const latencyMs = fc.constantFrom<[number, number]>([0, 0], [1, 3], [1, 500], [500, 500]);
const order = fc.tuple(at, who, fc.constantFrom('acquire', 'release')).map((drawn) => tells(...drawn));

/** When all has healed, Ana and Bo let go, and Cleo does and then asks anew. */
const troubled = fc.record({
  seed: fc.nat(),
  network: fc.record({ latencyMs, loss: fc.constantFrom(0, 0, 0.05) }),
  faults: fc.array(fault, { maxLength: 5 }),
  outages: fc.array(
    fc.tuple(fc.constantFrom(...outages), span).map(([outage, when]) => ({ outage, ...when })),
    { maxLength: 1 },
  ),
  script: fc
    .array(order, { maxLength: 6 })
    .map((orders) => [
      ...orders,
      ...contenders.map((name) => tells(healedMs + 1, name, 'release')),
      tells(healedMs + 10_000, 'cleo', 'acquire'),
    ]),
  endMs: fc.constant(120_000),
});

function expectOneOwnerAtATime(trace: Trace): void {
  const entries = said(trace, 'service', 'leased', 'ended');
  const inTurns = entries.map((_, place) =>
    place % 2 === 0 ? ['leased', entries[place]!['holder']] : ['ended', entries[place - 1]!['holder']],
  );
  expect(entries.map(({ type, holder }) => [type, holder])).toEqual(inTurns);
}

function expectNumbersToGrow(trace: Trace, { number }: LockRules): void {
  let least = 1;
  for (const { type, token, why } of said(trace, 'service', 'leased', 'ended')) {
    if (why === 'forgotten') least--;
    if (type !== 'leased') continue;
    if (number === undefined) expect(token).toBeUndefined();
    else expect(token).toBeGreaterThanOrEqual(least);
    least = Number(token) + 1;
  }
}

/** @returns the most clients that believed at once that they held the lock. */
function mostBelievers({ records }: Trace): number {
  const believers = new Set<string>();
  return records.reduce((most, record) => {
    if (record.kind !== 'step') return most;
    if (record.to.startsWith('held')) believers.add(record.actor);
    else believers.delete(record.actor);
    return Math.max(most, believers.size);
  }, 0);
}

describe.each(Object.entries<LockRules>(presets))('%s', (_, rules) => {
  test('whatever breaks, it has one owner at a time, its numbers grow, and it recovers', () => {
    const property = fc.property(troubled, (setting) => {
      const trace = runService(rules, setting);
      // It ends, and repeated requests don't multiply on the way.
      expect(trace.records.length).toBeLessThan(10_000);
      expectOneOwnerAtATime(trace);
      expectNumbersToGrow(trace, rules);
      // Without a term or a connection, nothing ends the lock of one who was killed.
      const isKilled = setting.faults.some((fault) => fault.type === 'kill' && fault.process !== 'service');
      if (rules.termMs !== undefined || rules.watches === 'connection' || !isKilled)
        expect(said(trace, 'cleo', 'held').at(-1)?.atMs).toBeGreaterThanOrEqual(healedMs + 10_000);
    });
    fc.assert(property, { numRuns: sampled(25) });
  });

  test('a run replays', () => {
    const property = fc.property(troubled, (setting) => {
      const trace = runService(rules, { ...setting, endMs: healedMs });
      expect(JSON.stringify(replay(trace, actorsOf(rules)))).toBe(JSON.stringify(trace));
    });
    fc.assert(property, { numRuns: sampled(3) });
  });

  test('without faults, no two believe at once', () => {
    // Only a lock that watches a thread, or has no term, may be kept for longer than a term.
    const lastsMs = rules.watches === 'thread' || rules.termMs === undefined ? 35_000 : rules.termMs - 1500;
    const property = fc.property(fc.nat(), latencyMs, fc.array(order, { maxLength: 8 }), (seed, range, orders) => {
      const script = [...orders, ...contenders.map((name) => tells(lastsMs, name, 'release'))];
      const network = { latencyMs: range, loss: 0 };
      const trace = runService(rules, { seed, network, script, endMs: lastsMs + 1000 });
      expect(mostBelievers(trace)).toBeLessThanOrEqual(1);
      expect(contenders.flatMap((name) => said(trace, name, 'lost'))).toEqual([]);
    });
    fc.assert(property, { numRuns: sampled(10) });
  });
});
