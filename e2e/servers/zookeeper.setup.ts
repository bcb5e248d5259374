/** Runs before the tests: starts an Apache ZooKeeper for each worker, which they get from own-zookeeper.ts. */
import type { TestProject } from 'vitest/node';
import { announce, isCi } from './finding.ts';
import { startZooKeeper } from './start-zookeeper.ts';

declare module 'vitest' {
  export interface ProvidedContext {
    /** By worker; empty if no ZooKeeper is available. */
    zookeepers: readonly string[];
  }
}

/** @throws under CI, when there is no ZooKeeper: a test that cannot run has not passed. */
export default async function setup(project: TestProject): Promise<(() => Promise<void>) | undefined> {
  const workers = Array.from({ length: project.config.maxWorkers });
  const started = await Promise.allSettled(workers.map(() => startZooKeeper({ tickTimeMs: 200 })));
  const servers = started.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  const stop = async () => {
    await Promise.all(servers.map((server) => server.stop()));
  };
  const failed = started.find((result) => result.status === 'rejected');
  if (failed) {
    await stop();
    if (isCi()) throw failed.reason;
    announce(`THE TESTS AGAINST A REAL ZOOKEEPER ARE SKIPPED: ${(failed.reason as Error).message}`);
    project.provide('zookeepers', []);
    return undefined;
  }
  announce(`Apache ZooKeeper ${servers[0]!.version}, from ${servers[0]!.from}`);
  project.provide(
    'zookeepers',
    servers.map(({ hostPort }) => hostPort),
  );
  return stop;
}
