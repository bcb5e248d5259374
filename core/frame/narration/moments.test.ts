import { expect, test } from 'vitest';
import { holdersRun } from '../fixtures/holders-run.ts';
import { toldIndexOf } from './moments.ts';
import { chainOf } from './why.ts';

test('a moment is when its record is, and knows why it happened', () => {
  const [trace, words] = holdersRun();
  const expiry = trace.records.find((record) => record.kind === 'session' && record.change === 'expired')!;
  const told = [{ atMs: Math.round(expiry.atMs), text: 'ZooKeeper ends Ana’s session.', decisive: true }];
  const { moments, why } = toldIndexOf(trace, words, { endMs: 25_000, lanes: [], bands: [], arrows: [], told });
  expect(moments).toMatchObject([{ caption: 'ZooKeeper ends Ana’s session.', decisive: true }]);
  expect(moments[0]!.atMs).toBeGreaterThanOrEqual(expiry.atMs);
  expect(chainOf(why, moments[0]!.seq).seqs).toContain(expiry.seq);
});
