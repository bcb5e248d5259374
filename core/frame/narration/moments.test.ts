import { expect, test } from 'vitest';
import { holdersRun } from '../fixtures/holders-run.ts';
import { indexWithMoments, keyMoments } from './moments.ts';
import { chainOf } from './why.ts';

test('a moment has the time of its record, and a causal chain', () => {
  const [trace, words] = holdersRun();
  const expiry = trace.records.find((record) => record.kind === 'session' && record.change === 'expired')!;
  const told = [{ atMs: Math.round(expiry.atMs), text: 'ZooKeeper ends Ana’s session.', decisive: true }];
  const { moments, why } = indexWithMoments(trace, words, { endMs: 25_000, lanes: [], bands: [], arrows: [], told });
  expect(moments).toMatchObject([{ caption: 'ZooKeeper ends Ana’s session.', decisive: true }]);
  expect(moments[0]!.atMs).toBeGreaterThanOrEqual(expiry.atMs);
  expect(chainOf(why, moments[0]!.seq).seqs).toContain(expiry.seq);
});

test('a long run has five key moments, which always include its harm', () => {
  const timesMs = [0, 1000, 1010, 2000, 3000, 4000, 5000, 6000];
  const moments = timesMs.map((atMs) => ({ atMs, seq: 0, caption: '', who: '', decisive: true }));
  const chief = keyMoments(moments, ({ atMs }) => atMs === 4000);
  expect(chief.map(({ atMs }) => atMs)).toEqual([0, 1010, 2000, 4000, 6000]);
});
