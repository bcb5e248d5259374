import { expect, test } from 'vitest';
import { playedSet } from '../frame/fixtures/played-set.ts';
import { indexTrace } from '../frame/trace-index.ts';
import { byZnodes } from './holdings.ts';

test('a client whose znode is gone does not hold the lock, whatever it believes', () => {
  const { queue, cast } = indexTrace(...playedSet('locks', 'lock', ['pause:ana@1000-15000'], [['holders', '2']]));
  const [ana, bo, ...more] = byZnodes(queue, cast.endMs);
  expect([ana?.participant, bo?.participant, more.length]).toEqual(['ana', 'bo', 0]);
  expect(ana!.toMs).toBeLessThan(15_000);
});

test('of a semaphore, as many hold as there are permits', () => {
  const { queue, cast } = indexTrace(...playedSet('gates', 'semaphore'));
  const turns = byZnodes(queue, cast.endMs);
  const most = Math.max(
    ...turns.map(({ fromMs }) => turns.filter((turn) => turn.fromMs <= fromMs && turn.toMs > fromMs).length),
  );
  expect([queue.permits, most, turns.length]).toEqual([5, 5, 20]);
});
