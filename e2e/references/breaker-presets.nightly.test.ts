/** cockatiel and opossum themselves, beside our breaker under their rules, over generated scripts. */

import { ExponentialBackoff, noJitterGenerator } from 'cockatiel';
import fc from 'fast-check';
import { afterEach, beforeEach, describe, test, vi, expect } from 'vitest';
import {
  cockatielConsecutive,
  cockatielCount,
  cockatielSampling,
  opossum,
} from '../../core/machines/breaker/libraries.ts';
import type { BreakerRules } from '../../core/machines/breaker/rules.ts';
import {
  consecutiveReference,
  countReference,
  opossumReference,
  ours,
  samplingReference,
  type Act,
  type Reference,
} from './breakers.ts';

beforeEach(() => {
  vi.useFakeTimers({ now: 1_700_000_000_000 });
});
afterEach(() => {
  vi.useRealTimers();
});

interface Pair {
  name: string;
  theirs: () => Reference;
  rules: BreakerRules;
}

const halfOpenAfter = 1000;
const halfOpenAfterMs = 1000;

const halfOpenSampling = fc.record({
  calls: fc.integer({ min: 1, max: 4 }),
  threshold: fc.constantFrom(0, 0.25, 0.34, 0.5, 0.9),
});
const threshold = fc.constantFrom(0.2, 0.34, 0.5, 0.75);

/** Open for as long every time, or twice as long each time in a row; its `exponent` goes unheard without jitter. */
const openFor = fc.constantFrom(
  { theirs: halfOpenAfter, ours: halfOpenAfterMs },
  {
    theirs: new ExponentialBackoff({ generator: noJitterGenerator, initialDelay: 500, maxDelay: 3000, exponent: 7 }),
    ours: { firstMs: 500, factor: 2, maxMs: 3000 },
  },
);

const consecutive: fc.Arbitrary<Pair> = fc
  .record({ n: fc.integer({ min: 1, max: 4 }), halfOpenSampling, openFor })
  .map(({ n, halfOpenSampling, openFor }) => ({
    name: `consecutive ${n}`,
    theirs: () => consecutiveReference(n, { halfOpenAfter: openFor.theirs, halfOpenSampling }),
    rules: cockatielConsecutive({ threshold: n, halfOpenAfterMs: openFor.ours, halfOpenSampling }),
  }));

const count: fc.Arbitrary<Pair> = fc
  .record({ threshold, size: fc.integer({ min: 1, max: 8 }), less: fc.nat(4), halfOpenSampling })
  .map(({ threshold, size, less, halfOpenSampling }) => {
    const window = { threshold, size, minimumNumberOfCalls: Math.max(1, size - less) };
    return {
      name: `count ${JSON.stringify(window)}`,
      theirs: () => countReference(window, { halfOpenAfter, halfOpenSampling }),
      rules: cockatielCount({ ...window, halfOpenAfterMs, halfOpenSampling }),
    };
  });

const sampling: fc.Arbitrary<Pair> = fc
  .record({ threshold, durationMs: fc.constantFrom(2000, 5000, 7300), minimumRps: fc.constantFrom(0.4, 0.8, 2) })
  .map(({ threshold, durationMs, minimumRps }) => ({
    name: `sampling ${threshold} ${durationMs} ${minimumRps}`,
    theirs: () => samplingReference({ threshold, duration: durationMs, minimumRps }, { halfOpenAfter }),
    rules: cockatielSampling({ threshold, durationMs, minimumRps, halfOpenAfterMs }),
  }));

const rolling: fc.Arbitrary<Pair> = fc
  .record({
    errorThresholdPercentage: fc.constantFrom(7, 25, 34, 50, 75),
    volumeThreshold: fc.nat(6),
    rollingCountBuckets: fc.integer({ min: 1, max: 6 }),
    rollingCountTimeoutMs: fc.constantFrom(1000, 5000),
  })
  .map(({ rollingCountTimeoutMs, ...options }) => ({
    name: `opossum ${JSON.stringify(options)}`,
    theirs: () => opossumReference({ ...options, resetTimeout: 1000, rollingCountTimeout: rollingCountTimeoutMs }),
    rules: opossum({ ...options, rollingCountTimeoutMs, resetTimeoutMs: 1000 }),
  }));

const pass = fc.constantFrom(1, 100, 500, 999, 1000, 1001, 2500, 60_000).map((ms): Act => ({ act: 'pass', ms }));
const stepClock = fc.constantFrom(-3_600_000, -700, 700, 3_600_000).map((byMs): Act => ({ act: 'stepClock', byMs }));
const how = fc.constantFrom('succeeded' as const, 'failed' as const, 'failed' as const, 'invalid' as const);

/** One call after another. */
const oneByOne: fc.Arbitrary<Act[]> = fc
  .array(
    fc.oneof(
      { weight: 8, arbitrary: fc.constantFrom('succeeded' as const, 'failed' as const) },
      { weight: 3, arbitrary: pass },
    ),
    { minLength: 20, maxLength: 60 },
  )
  .map((steps) =>
    steps.flatMap((step, index): Act[] => {
      if (typeof step !== 'string') return [step];
      return [
        { act: 'call', call: String(index) },
        { act: 'settle', call: String(index), how: step },
      ];
    }),
  );

/** Any number at once: calls come, end in any order or never, and the wall clock is set meanwhile. */
const atOnce: fc.Arbitrary<Act[]> = fc
  .array(
    fc.oneof(
      { weight: 6, arbitrary: fc.constant('call' as const) },
      { weight: 6, arbitrary: fc.record({ which: fc.nat(7), how }) },
      { weight: 3, arbitrary: pass },
      { weight: 1, arbitrary: stepClock },
    ),
    { minLength: 20, maxLength: 80 },
  )
  .map((steps) => {
    const calls: string[] = [];
    return steps.flatMap((step, index): Act[] => {
      if (step === 'call') {
        calls.push(String(index));
        return [{ act: 'call', call: String(index) }];
      }
      if ('act' in step) return [step];
      // One of the last few: it may be under way, over, waiting, or have been rejected.
      const call = calls.at(-1 - step.which);
      return call === undefined ? [] : [{ act: 'settle', call, how: step.how }];
    });
  });

async function differs({ theirs, rules }: Pair, script: readonly Act[]): Promise<void> {
  const other = theirs();
  const one = ours(rules);
  const over = new Set<string>();
  for (const [index, act] of script.entries()) {
    // A promise settles once; so does a call of ours.
    if (act.act === 'settle' && over.has(act.call)) continue;
    const seen = await other.do(act);
    expect(one.do(act), `act ${index}: ${JSON.stringify(act)}`).toEqual(seen);
    if (act.act === 'settle') over.add(act.call);
  }
  other.end();
}

function tolerating(rules: BreakerRules, words: Partial<BreakerRules['errors']>): BreakerRules {
  return { ...rules, errors: { ...rules.errors, ...words } };
}

// Found in one script of 15,000: ours counted such a call twice.
test('cockatiel counts a call once that it let through while closed and that opens it again while half-open', async () => {
  const window = { threshold: 0.75, size: 7, minimumNumberOfCalls: 3 };
  const halfOpenSampling = { calls: 4, threshold: 0.34 };
  const pair: Pair = {
    name: 'count',
    theirs: () => countReference(window, { halfOpenAfter, halfOpenSampling }),
    rules: cockatielCount({ ...window, halfOpenAfterMs, halfOpenSampling }),
  };
  const calls = (...names: string[]): Act[] => names.map((name) => ({ act: 'call', call: name }));
  const settle = (how: 'succeeded' | 'failed', ...names: string[]): Act[] =>
    names.map((name) => ({ act: 'settle', call: name, how }));
  await differs(pair, [
    ...calls('a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i'),
    ...settle('failed', 'a', 'b'),
    ...settle('succeeded', 'c'),
    ...settle('failed', 'd', 'e', 'f'),
    { act: 'pass', ms: 1000 },
    ...calls('j'),
    ...settle('failed', 'g'),
    { act: 'pass', ms: 1000 },
    ...calls('k'),
    ...settle('succeeded', 'h'),
    ...settle('failed', 'i'),
  ]);
});

describe.each([
  ['cockatiel 4.0.0, consecutive', consecutive, { ignored: ['invalid'] }],
  ['cockatiel 4.0.0, count', count, { ignored: ['invalid'] }],
  ['cockatiel 4.0.0, sampling', sampling, { ignored: ['invalid'] }],
  ['opossum 10.0.0', rolling, { successes: ['invalid'] }],
])('%s does what ours does under its rules', (_name, pair, words) => {
  test.each([
    ['one call after another', oneByOne],
    ['any number of calls at once', atOnce],
  ])('%s', async (_kind, script) => {
    const property = fc.asyncProperty(pair, script, ({ rules, ...rest }, acts) =>
      differs({ ...rest, rules: tolerating(rules, words) }, acts),
    );
    await fc.assert(property, { numRuns: Number(process.env['BREAKER_RUNS'] ?? 150) });
  });
});
