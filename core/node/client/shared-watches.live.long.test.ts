import { randomUUID } from 'node:crypto';
import { describe, expect, onTestFinished, test } from 'vitest';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { relay } from '../../../e2e/servers/relay.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { connect, type Watcher, type ZooKeeper } from '../client.ts';

const server = zookeeper?.split(',')[0] ?? '';

interface Kind {
  set(zk: ZooKeeper, watcher: Watcher): Promise<unknown>;
  /** What it reports of the changes that each test makes. */
  reports: string[];
}

const [child, children, changed] = ['NodeCreated /jar/lid', 'NodeChildrenChanged /jar', 'NodeDataChanged /jar'];
const kinds: Record<string, Kind> = {
  recursive: {
    set: (zk, watcher) => zk.addWatch('/jar', 'persistentRecursive', watcher),
    reports: [changed, child, changed],
  },
  persistent: {
    set: (zk, watcher) => zk.addWatch('/jar', 'persistent', watcher),
    reports: [changed, children, changed],
  },
  getData: { set: (zk, watcher) => zk.getData('/jar', watcher), reports: [changed] },
  exists: { set: (zk, watcher) => zk.exists('/jar', watcher), reports: [changed] },
  getChildren: { set: (zk, watcher) => zk.getChildren('/jar', watcher), reports: [children] },
};

async function clientWithJar() {
  const [between, root] = [await relay(server), `/${randomUUID()}`];
  const owner = await connect(server);
  await owner.create(root);
  await owner.close();
  const zk = await connect(between.hostPort + root);
  onTestFinished(() => zk.close().then(between.close));
  await zk.create('/jar');
  return { zk, between };
}

async function change(zk: ZooKeeper): Promise<void> {
  await zk.setData('/jar', 'jam');
  await zk.create('/jar/lid');
  await zk.setData('/jar', 'honey');
}

describe('watches on one path all keep firing', needs(anyZooKeeper), () => {
  const pairs = ['recursive', 'persistent'].flatMap((lasting) =>
    Object.keys(kinds).flatMap((other) => [
      [lasting, other],
      [other, lasting],
    ]),
  );

  test.each(pairs)('%s, and then %s', async (...names) => {
    const { zk } = await clientWithJar();
    const events: string[][] = [[], []];
    const watcherOf =
      (index: number): Watcher =>
      ({ type, path }) =>
        events[index]!.push(`${type} ${path}`);
    await Promise.all(names.map((name, index) => kinds[name]!.set(zk, watcherOf(index))));
    await change(zk);
    expect(events).toEqual(names.map((name) => kinds[name]!.reports));
  });

  test('follow and a recursive watch, also after a reconnection', async () => {
    const { zk, between } = await clientWithJar();
    const [events, values] = [[] as string[], [] as string[]];
    await kinds['recursive']!.set(zk, ({ type, path }) => events.push(`${type} ${path}`));
    await zk.follow('/jar', (znode) => values.push(String(znode?.data)));
    const reconnected = new Promise((resolve) => zk.on('connected', resolve));
    between.cut();
    await reconnected;
    await change(zk);
    await expect.poll(() => values).toEqual(['', 'jam', 'honey']);
    expect(events).toEqual(kinds['recursive']!.reports);
  });

  test('a one-time watch still fires after the persistent one was removed', async () => {
    const { zk } = await clientWithJar();
    await zk.addWatch('/jar', 'persistentRecursive', () => {});
    await zk.removeWatches('/jar');
    const events: string[] = [];
    await zk.getData('/jar', ({ type, path }) => events.push(`${type} ${path}`));
    await change(zk);
    expect(events).toEqual([changed]);
  });
});
