import { expect, test } from 'vitest';
import { sampledSeeds } from '../../../../e2e/suite/sampled.ts';
import { replay } from '../../../kernel/replay.ts';
import { presets, type PresetId } from '../../../machines/lock-service/presets.ts';
import { hostOfClient } from '../parse/services.ts';
import { run } from '../index.ts';

const ids = Object.keys(presets) as PresetId[];
const runLines = (lines: string[], seed = 7) => run(lines.join('\n'), { seed });
const workers = 'ana, bo and cy take the lock, work 2 s, write the report, repeat 2 times';

test('every preset can be named, and implies its service', () => {
  expect(ids.map(hostOfClient)).toEqual(ids.map((id) => presets[id].service));
});

test.each(ids)('with %s and no fault, all take turns, and the run replays', (id) => {
  for (const [at, seed] of sampledSeeds(10).entries()) {
    const played = runLines([workers, `client ${id}`, 'expect 6 writes', 'expect no write without the lock'], seed);
    expect(
      played.judged?.map(({ holds }) => holds),
      `seed ${seed}`,
    ).toEqual([true, true]);
    if (at === 0) expect(replay(played.run!.trace, played.setup!.actors).records).toEqual(played.run!.trace.records);
  }
});

test.each(['redis-py', 'etcd', 'client-go', 'pg-lease'])(
  'with %s, tokens stop every late write of a frozen holder',
  (id) => {
    for (let seed = 1; seed <= 10; seed++) {
      const frozen = [workers, `client ${id}`, '1 s: pause ana for 45 s', 'expect no late write'];
      const isSafe = (lines: string[]) => runLines(lines, seed).judged![0]!.holds;
      expect([isSafe(frozen), isSafe([...frozen, 'the report checks tokens'])], `seed ${seed}`).toEqual([false, true]);
    }
  },
);

test('the lock’s lane has the name of its service, and shows when that is down', () => {
  const { figure } = runLines(['ana and bo take the lock on Postgres, work 9 s', '2 s: crash the server for 3 s']);
  const { name, spans } = figure!.lanes[0]!;
  expect([name, spans.slice(0, 4).map(({ says }) => says)]).toEqual([
    'PostgreSQL',
    ['free', 'Ana’s', 'down', expect.any(String)],
  ]);
});

test('a counter that Redis doesn’t come with is named', () => {
  expect(runLines([workers, 'on Redis', 'the report checks tokens']).figure!.lanes[0]!.name).toBe('Redis with INCR');
});

test.each(['etcd', 'ZooKeeper'])('on %s, a wait that never ends is shown for longer than a timeout', (on) => {
  const { figure } = runLines([`ana and bo take the lock on ${on}, work 5 s`, "2 s: ana's work hangs"]);
  expect(figure!.endMs).toBe(30_000);
});
