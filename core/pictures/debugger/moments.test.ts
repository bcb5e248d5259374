import { expect, test } from 'vitest';
import { holdersRun } from '../fixtures/holders-run.ts';
import { indexWithMoments, keySteps } from './moments.ts';

test('a moment has the time of its record', () => {
  const [trace] = holdersRun();
  const expiry = trace.records.find((record) => record.kind === 'session' && record.change === 'expired')!;
  const told = [{ atMs: Math.round(expiry.atMs), text: 'ZooKeeper ends Ana’s session.', decisive: true }];
  const { moments } = indexWithMoments(trace, { endMs: 25_000, lanes: [], bands: [], arrows: [], told });
  expect(moments).toMatchObject([{ caption: 'ZooKeeper ends Ana’s session.', decisive: true }]);
  expect(moments[0]!.atMs).toBeGreaterThanOrEqual(expiry.atMs);
});

test('the key steps are those with a decisive moment or with harm', () => {
  const steps = [0, 999.6, 2000, 3000, 4000].map((atMs, seq) => ({
    atMs,
    seq,
    text: '',
    focus: '',
    messages: [],
    isHarm: atMs === 3000,
  }));
  const moments = [1000, 2000].map((atMs) => ({ atMs, caption: '', decisive: atMs === 1000 }));
  expect(keySteps(steps, moments)).toEqual([1, 3]);
});
