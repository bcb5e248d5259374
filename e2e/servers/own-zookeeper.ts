/** The Apache ZooKeeper of a `.live` test, and the three things that such a test can pass to `needs`. */
import { inject } from 'vitest';
import { zooKeeperAdvice, type ZooKeeper } from './find-zookeeper.ts';
import { withAdvice, type Finding } from './finding.ts';

/**
 * `host:port` of an Apache ZooKeeper, or null if `anyZooKeeper` is missing. No other test file uses it at the same time.
 * It grants sessions of 0.4 to 4 s; a server from `$ZK_CONNECT` may have other limits.
 */
export const zookeeper = inject('zookeepers')[Number(process.env['VITEST_POOL_ID']) - 1] ?? null;

/** For a test that uses `zookeeper`. */
export const anyZooKeeper = inject('zooKeeperFinding');

/** For a test that starts a server with its own settings. */
export const startableZooKeeper = ofKind('java', 'docker');

/** For a test that starts an ensemble, signals the JVM or runs Apache's client. */
export const javaZooKeeper = ofKind('java');

function ofKind(...kinds: ZooKeeper['kind'][]): Finding<ZooKeeper> {
  const { found } = anyZooKeeper;
  if (!found || kinds.includes(found.kind)) return anyZooKeeper;
  const advice = found.kind === 'running' ? 'unset ZK_CONNECT' : zooKeeperAdvice;
  return withAdvice({ missing: `these tests start their own ZooKeeper, and cannot use ${found.from}` }, advice);
}
