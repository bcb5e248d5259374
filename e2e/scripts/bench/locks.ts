import { spawnSync } from 'node:child_process';
import { announce } from '../../servers/finding.ts';
import { startZooKeeper } from '../../servers/start-zookeeper.ts';
import { largeReads } from './large-reads.ts';
import { ourLocks } from './our-locks.ts';
import { recipeLocks } from './recipe-locks.ts';
import { compared, interleaved, measured, ratio, type Measure } from './rounds.ts';
import type { Spent } from './spent.ts';

/** How many contend, and how many cycles each: a thousand in all, for a round of a second or so. */
const sizes = [
  { contenders: 1, cycles: 1000 },
  { contenders: 10, cycles: 100 },
  { contenders: 50, cycles: 20 },
];

/** Server and clients are compiled while they run: speeds stand still only after some ten thousand cycles. */
const warmUps = 10;

const serverOptions = { tickTimeMs: 2000, settings: { optimized: true } };

const script = new URL('kazoo_locks.py', import.meta.url).pathname;

/**
 * On a real server, zootrope/client beside node-zookeeper-client: lock cycles by how many contend, with kazoo's as well, and
 * reading 900 kB. How many there are in a second, and the CPU that they take.
 */
export async function benchLocks(rounds: number, progress: (line: string) => void, against?: string) {
  if (against) return compareCheckouts(rounds, progress, against);
  const python = findPython();
  if (python === undefined)
    announce('KAZOO IS NOT MEASURED: no python3 here has it. What would help: apt-get install python3-kazoo');
  const server = await startZooKeeper(serverOptions);
  const results: Record<string, unknown> = { unit: 'a second', server: server.version };
  let runs = 0;
  const path = () => `/bench-${++runs}`;

  /** Both clients, and any others. */
  async function compare(title: string, times: number, both: Record<Ours, () => Promise<Spent>>, others = {}) {
    const cpu: Record<Ours, number[]> = { ours: [], recipe: [] };
    const measure = (name: Ours) => async () => {
      const { seconds, cpuSeconds } = await both[name]();
      cpu[name].push((1e6 * cpuSeconds) / times);
      return times / seconds;
    };
    progress(`  ${title}`);
    const contestants: Record<string, Measure> = { ours: measure('ours'), recipe: measure('recipe'), ...others };
    const found = await interleaved(contestants, rounds, progress);
    // The first round warms up.
    const [ours, recipe] = [measured(cpu.ours.slice(1)), measured(cpu.recipe.slice(1))];
    results[title] = {
      ...found,
      'CPU of ours, µs each': ours,
      'CPU of recipe, µs each': recipe,
      ratios: {
        'ours / node-zookeeper-client': ratio(found['ours']!, found['recipe']!),
        'ours / node-zookeeper-client, CPU': ratio(ours, recipe),
        ...(found['kazoo'] && { 'ours / kazoo': ratio(found['ours']!, found['kazoo']) }),
      },
    };
  }

  try {
    for (let round = 1; round <= warmUps; round++) {
      progress(`  warming up, ${round} of ${warmUps}`);
      await ourLocks(server.hostPort, path(), 10, 100);
      await recipeLocks(server.hostPort, path(), 10, 100);
    }
    for (const { contenders, cycles } of sizes) {
      const times = contenders * cycles;
      const kazoo = () => Promise.resolve(times / kazooLocks(python!, server.hostPort, path(), contenders, cycles));
      const both = {
        ours: () => ourLocks(server.hostPort, path(), contenders, cycles),
        recipe: () => recipeLocks(server.hostPort, path(), contenders, cycles),
      };
      await compare(`lock and release, ${contenders} contending`, times, both, python && { kazoo });
    }
    const reads = await largeReads(server.hostPort, path());
    await compare('read 900 kB', 100, { ours: () => reads.ours(100), recipe: () => reads.theirs(100) });
    await reads.close();
  } finally {
    await server.stop();
  }
  return results;
}

/** Lock cycles of this checkout and another, which take turns on one server. */
async function compareCheckouts(rounds: number, progress: (line: string) => void, against: string) {
  const server = await startZooKeeper(serverOptions);
  const results: Record<string, unknown> = { unit: 'a second', server: server.version };
  let runs = 0;
  const rateOf =
    (contenders: number, cycles: number, checkout?: string): Measure =>
    async () => {
      const { seconds } = await ourLocks(server.hostPort, `/bench-${++runs}`, contenders, cycles, checkout);
      return (contenders * cycles) / seconds;
    };
  try {
    progress('  warming up');
    await compared(rateOf(10, 100), rateOf(10, 100, against), warmUps, progress);
    for (const { contenders, cycles } of sizes) {
      const title = `lock and release, ${contenders} contending`;
      progress(`  ${title}`);
      results[title] = await compared(
        rateOf(contenders, cycles),
        rateOf(contenders, cycles, against),
        rounds,
        progress,
      );
    }
  } finally {
    await server.stop();
  }
  return results;
}

type Ours = 'ours' | 'recipe';

function findPython(): string | undefined {
  return ['python3', '/usr/bin/python3'].find(
    (python) => spawnSync(python, ['-c', 'import kazoo.client']).status === 0,
  );
}

function kazooLocks(python: string, hosts: string, path: string, contenders: number, cycles: number): number {
  const args = ['-W', 'ignore', script, hosts, path, String(contenders), String(cycles)];
  const { stdout, stderr, status } = spawnSync(python, args, { encoding: 'utf8' });
  if (status !== 0) throw new Error(`kazoo: ${stderr.trim().split('\n').at(-1)}`);
  return Number(stdout);
}
