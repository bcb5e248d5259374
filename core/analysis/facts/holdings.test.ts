import { expect, test } from 'vitest';
import type { Trace } from '../../trace/record.ts';
import { asClientsSawIt, gatePath, lockRun } from '../../pictures/fixtures/lock-run.ts';
import { endMsOf } from './steps.ts';
import { playedSet } from '../../pictures/fixtures/played-set.ts';
import { queueOf, holdingsOf } from './holdings.ts';

function standing(trace: Trace, ...instants: number[]) {
  const { contenders } = queueOf(trace);
  const isThere = (atMs: number) =>
    contenders.filter((contender) => contender.createdMs <= atMs && contender.deletedMs > atMs);
  return instants.map((atMs) => isThere(atMs).map(({ participant }) => participant));
}

test('contenders stand in line from creation to deletion', () => {
  expect(standing(lockRun(), 23, 24, 26, 1048)).toEqual([[], ['caller-1'], ['caller-1', 'caller-2'], ['caller-2']]);
});

test('the one behind watches the one before it, until that is gone', () => {
  expect(queueOf(lockRun()).watches).toEqual([
    { participant: 'caller-2', path: gatePath(1), setMs: 42, firedMs: 1048 },
  ]);
});

test('clients alone know of a znode when its creator has heard of it', () => {
  const seen = asClientsSawIt(lockRun());
  expect(standing(seen, 27, 28, 500, 1052)).toEqual([[], ['caller-1'], ['caller-1', 'caller-2'], ['caller-2']]);
  expect(queueOf(seen).watches).toMatchObject([{ participant: 'caller-2', path: gatePath(1), setMs: 46 }]);
});

test('how many may hold shows in how many znodes a contender watches', () => {
  const trace = lockRun();
  const watch = trace.records.find(({ kind }) => kind === 'watch')!;
  trace.records.push({ ...watch, path: gatePath(2) } as never);
  expect(queueOf(trace).permits).toBe(2);
});

test('a client whose znode is gone does not hold the lock, whatever it believes', () => {
  const [trace] = playedSet('locks', 'lock', ['pause:ana@1000-15000'], [['holders', '2']]);
  const [ana, bo, ...more] = holdingsOf(trace, endMsOf(trace));
  expect([ana?.participant, bo?.participant, more.length]).toEqual(['ana', 'bo', 0]);
  expect(ana!.toMs).toBeLessThan(15_000);
});

test('a semaphore has as many holders as permits', () => {
  const [trace] = playedSet('gates', 'semaphore');
  const turns = holdingsOf(trace, endMsOf(trace));
  const most = Math.max(
    ...turns.map(({ fromMs }) => turns.filter((turn) => turn.fromMs <= fromMs && turn.toMs > fromMs).length),
  );
  expect([queueOf(trace).permits, most, turns.length]).toEqual([5, 5, 20]);
});
