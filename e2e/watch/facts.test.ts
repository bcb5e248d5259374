import { expect, test } from 'vitest';
import { factsOf } from './facts.ts';
import type { Life, LogEntry, Truth } from './truth.ts';

/** Ana's session expires at 1,000 ms, just before she wakes up, and the observer hears of it at 1,400 ms. */
function lateNews(ana: Partial<Life>): Truth {
  const life = { name: 'ana', style: 'client', pid: 1, isPrompt: true, recordedUntilMs: 2000 } as const;
  return {
    lives: [{ ...life, freezes: [{ fromMs: 200, toMs: 1001 }], log: [], recordedSendsMs: [], ...ana }],
    znodes: [{ path: '/jobs/a/lock-0000000000', session: '0x1', created: [100, 101], deleted: [1000, 1400] }],
    sessions: [{ id: '0x1', name: 'ana', expiredMs: 1000 }],
    closed: [2000, 2000],
  };
}

const stopsAt = (ms: number): LogEntry => ({ type: 'stops', job: '/jobs/a', at: [ms, ms] });

test.for<[string, string, Partial<Life>]>([
  ['pings and lets go after', 'certain', { recordedSendsMs: [1500], log: [stopsAt(1500)] }],
  ['pings before', 'unrecorded', { recordedSendsMs: [1100] }],
  ['lets go before', 'unrecorded', { log: [stopsAt(1100)] }],
])('if its client %s the observer has heard of it, an expiry is %s', ([, is, ana]) => {
  expect(factsOf(lateNews(ana), '/jobs/a').find(({ kind }) => kind === 'expiry')?.is).toBe(is);
});

test('an expiry is unrecorded if the observer reported its znode only afterwards', () => {
  const truth = lateNews({});
  truth.znodes[0]!.created = [100, 1400];
  expect(factsOf(truth, '/jobs/a').find(({ kind }) => kind === 'expiry')?.is).toBe('unrecorded');
});
