import { expect, test } from 'vitest';
import { findZooKeeper } from '../servers/find-zookeeper.ts';
import { nemesis } from './nemesis.ts';
import { allPrograms } from './programs.ts';

const java = (await findZooKeeper()).found?.kind === 'java';
const { programs } = java ? allPrograms() : { programs: [] };

/** Chosen because it begins with a holder of the lock who is stopped for longer than its session lasts. */
const seed = 5;

test.runIf(java)(
  'in a minute of faults no promise is broken, and late writes are refused',
  async () => {
    const { log, violations } = await nemesis({ programs, seed, forMs: 60_000, fenced: true });
    expect(violations).toEqual([]);
    expect(log.some((entry) => entry.is === 'writes' && !entry.taken)).toBe(true);
    expect(log.some((entry) => entry.is === 'removed')).toBe(true);
  },
  900_000,
);

test.runIf(java)(
  'under the same faults a lock without fencing tokens lets late writes through',
  async () => {
    const { violations } = await nemesis({ programs, seed, forMs: 15_000, fenced: false });
    expect(violations.map(({ says }) => says)).toContainEqual(
      expect.stringMatching(/takes a write of \S+ .* after one of/),
    );
  },
  900_000,
);
