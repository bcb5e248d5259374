/** Runs before the tests: starts an Apache ZooKeeper for each worker, which they get from own-zookeeper.ts. */
import type { TestProject } from 'vitest/node';
import { findZooKeeper, zooKeeperAdvice, type ZooKeeper } from './find-zookeeper.ts';
import { announce, withAdvice, type Finding } from './finding.ts';
import { startZooKeeper } from './start-zookeeper.ts';

declare module 'vitest' {
  export interface ProvidedContext {
    /** By worker; empty if no ZooKeeper is available. */
    zookeepers: readonly string[];
    zooKeeperFinding: Finding<ZooKeeper>;
  }
}

export default async function setup(project: TestProject): Promise<(() => Promise<void>) | undefined> {
  const finding = await findZooKeeper();
  project.provide('zooKeeperFinding', finding);
  project.provide('zookeepers', []);
  if (!finding.found) return undefined;

  const workers = Array.from({ length: project.config.maxWorkers });
  const started = await Promise.allSettled(
    workers.map(() => startZooKeeper({ server: finding.found, tickTimeMs: 200 })),
  );
  const servers = started.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  const stop = async () => {
    await Promise.all(servers.map((server) => server.stop()));
  };
  const failed = started.find((result) => result.status === 'rejected');
  if (failed) {
    const advice = finding.found.kind === 'running' ? 'start that server, or unset ZK_CONNECT' : zooKeeperAdvice;
    project.provide('zooKeeperFinding', withAdvice({ missing: (failed.reason as Error).message }, advice));
    await stop();
    return undefined;
  }
  announce(`Apache ZooKeeper ${servers[0]!.version}, from ${servers[0]!.from}`);
  project.provide(
    'zookeepers',
    servers.map(({ hostPort }) => hostPort),
  );
  return stop;
}
