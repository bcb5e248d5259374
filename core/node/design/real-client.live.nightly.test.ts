/** A design's `zk`, `withLock` and waits against the real ones: the same generated programs must see the same. */
import { isDeepStrictEqual } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { startableZooKeeper } from '../../../e2e/servers/own-zookeeper.ts';
import type { RunningZooKeeper } from '../../../e2e/servers/running-zookeeper.ts';
import { startZooKeeper } from '../../../e2e/servers/start-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { sampledSeeds } from '../../../e2e/suite/sampled.ts';
import { designRuns } from './fixtures/as-design.ts';
import { gateProgram, type GateProgram } from './fixtures/gate-programs.ts';
import { prepareRealRun, type RealResult } from './fixtures/on-real-client.ts';

/** The programs mostly wait, so this many run at once. */
const batchSize = 20;
const mostTimings = 200;

const seeds = sampledSeeds(200, batchSize);
const batches = Array.from({ length: seeds.length / batchSize }, (_, at) =>
  seeds.slice(at * batchSize, (at + 1) * batchSize),
);

/** Limitation: a design sends no probes. If they alone made the real client doubt, only what it saw before is compared. */
function comparablePart({ seen, hasDoubtedProbes }: RealResult): (lines: string[]) => string[] {
  const firstDoubt = seen.findIndex((line) => /, true,|^withLock lost/.test(line));
  return (lines) => (hasDoubtedProbes && firstDoubt >= 0 ? lines.slice(0, firstDoubt) : lines);
}

/** @returns what the design sees in a run that agrees with the real one, or else in its first run. */
async function closestSeen(program: GateProgram, real: RealResult): Promise<string[]> {
  const run = await designRuns(program);
  const part = comparablePart(real);
  for (let timing = 1; timing <= mostTimings; timing++)
    if (isDeepStrictEqual(part(run(timing)), part(real.seen))) return real.seen;
  return run(1);
}

describe('under a freeze or a cut', needs(startableZooKeeper), () => {
  let server: RunningZooKeeper;
  beforeAll(async () => {
    server = await startZooKeeper({ server: startableZooKeeper.found!, tickTimeMs: 2000 });
  });
  afterAll(() => server.stop());

  test.for(batches)('a design sees what the real client sees, from seed %i', async (batch) => {
    const programs = batch.map(gateProgram);
    const starts = [];
    for (const program of programs) starts.push(await prepareRealRun(program, server.hostPort));
    const runs = [];
    for (const start of starts) runs.push(await start());
    // The designs come afterwards, because they would hold up the timers and proxies of the real runs.
    const results = await Promise.all(runs.map(({ result }) => result));
    expect(results.filter(({ hasDoubtedProbes }) => hasDoubtedProbes).length).toBeLessThan(batchSize / 3);
    for (const [index, program] of programs.entries()) {
      const real = results[index]!;
      expect(real.seen).not.toEqual([]);
      expect.soft(await closestSeen(program, real), JSON.stringify(program, null, 1)).toEqual(real.seen);
    }
  });
});
