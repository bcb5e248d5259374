import { expect, test } from 'vitest';
import { javaZooKeeper } from '../servers/own-zookeeper.ts';
import { needs } from '../suite/needs.ts';
import { keepIfViolated } from './keep-run.ts';
import { nemesis } from './nemesis.ts';
import { allPrograms } from './programs.ts';

const { programs } = javaZooKeeper.found ? allPrograms() : { programs: [] };

/** Chosen because it begins with a holder of the lock who is stopped for longer than its session lasts. */
const seed = 5;
const options = { ...needs(javaZooKeeper), timeout: 900_000 };

test('in a minute of faults no promise is broken, and late writes are refused', options, async () => {
  const { log, violations } = await nemesis({
    programs,
    seed,
    forMs: 60_000,
    fenced: true,
    keep: keepIfViolated(seed),
  });
  expect(violations).toEqual([]);
  expect(log.some((entry) => entry.is === 'writes' && !entry.taken)).toBe(true);
  expect(log.some((entry) => entry.is === 'removed')).toBe(true);
});

test('under the same faults a lock without fencing tokens lets late writes through', options, async () => {
  const { violations } = await nemesis({ programs, seed, forMs: 15_000, fenced: false });
  expect(violations.map(({ says }) => says)).toContainEqual(
    expect.stringMatching(/takes a write of \S+ .* after one of/),
  );
});
