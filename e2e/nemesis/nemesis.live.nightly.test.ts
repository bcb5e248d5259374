import { expect, test } from 'vitest';
import { javaZooKeeper } from '../servers/own-zookeeper.ts';
import { needs } from '../suite/needs.ts';
import type { Entry } from './entry.ts';
import { serverFaults } from './faults.ts';
import { writesInOrder } from './judge.ts';
import { keepIfViolated } from './keep-run.ts';
import { nemesis } from './nemesis.ts';
import { allPrograms } from './programs.ts';

const { programs } = javaZooKeeper.found ? allPrograms() : { programs: [] };

/** Chosen because it first stops the lock's holder for longer than its session, and every link fault outlasts a 3 s session. */
const seed = 432;
const options = { ...needs(javaZooKeeper), timeout: 900_000 };

/** What a run must contain before a clean verdict means anything. */
function missingFrom(log: readonly Entry[]): string[] {
  const wanted: Record<string, (entry: Entry) => boolean> = {
    'a refused write': (entry) => entry.is === 'writes' && !entry.taken,
    'a deleted znode': (entry) => entry.is === 'removed',
    'a certain idle holder': (entry) => entry.is === 'certain' && entry.line === '/nemesis/idle',
  };
  for (const fault of serverFaults.map(({ does, target }) => `${does} ${target}`))
    wanted[fault] = (entry) => entry.is === 'fault' && entry.what.startsWith(fault);
  return Object.keys(wanted).filter((name) => !log.some(wanted[name]!));
}

test('under every kind of server fault no promise is broken, and late writes are refused', options, async () => {
  const { log, violations } = await nemesis({
    programs,
    seed,
    forMs: 60_000,
    isEnough: (entries) => missingFrom(entries).length === 0,
    fenced: true,
    keep: keepIfViolated(seed),
  });
  expect(violations).toEqual([]);
  expect(missingFrom(log)).toEqual([]);
});

test('under the same faults a lock without fencing tokens lets late writes through', options, async () => {
  const { violations } = await nemesis({
    programs,
    seed,
    forMs: 0,
    isEnough: (entries) => writesInOrder(entries).length > 0,
    fenced: false,
  });
  expect(violations.map(({ says }) => says)).toContainEqual(
    expect.stringMatching(/takes a write of \S+ .* after one of/),
  );
});
