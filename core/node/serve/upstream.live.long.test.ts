import { describe, expect, onTestFinished, test } from 'vitest';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { connect, type ZooKeeper } from '../client.ts';
import { startEnsemble, type TestEnsemble } from '../testing.ts';

async function start(upstream?: string, tickTimeMs?: number): Promise<TestEnsemble> {
  const zoo = await startEnsemble({ upstream, tickTimeMs });
  onTestFinished(zoo.close);
  return zoo;
}

async function join(hosts: string, name?: string): Promise<ZooKeeper> {
  const zk = await connect(hosts, { name, timeoutMs: 30_000 });
  onTestFinished(() => zk.close());
  return zk;
}

async function stoppedServer(): Promise<string> {
  const zoo = await startEnsemble();
  await zoo.close();
  return zoo.connectString;
}

test('an upstream that does not answer is named', async () => {
  const upstream = await stoppedServer();
  await expect(start(upstream)).rejects.toThrow(`no ZooKeeper answers at ${upstream}`);
});

test('a verdict says that an expired session was shorter than its client asked for', async () => {
  const zoo = await start(undefined, 25);
  await join(zoo.connectString, 'ana');
  const cut = await zoo.fault('partition ana\n1 h: cut ana');
  await expect
    .poll(async () => (await zoo.verdict()).why, { timeout: 20_000 })
    .toMatch(/ana expired after 500 ms, though it asked for 30 s.* 1500 ms$/);
  await cut.heal();
});

describe('in front of Apache ZooKeeper', needs(anyZooKeeper), () => {
  test('a partition holds back one client, known by its znode, until it is healed', async () => {
    const zoo = await start(zookeeper!);
    const [ana, ben] = [await join(zoo.connectString), await join(zoo.connectString)];
    const path = await ana.create('/upstream-', 'ana', { mode: 'ephemeralSequential' });
    const cut = await zoo.fault('partition ana');
    const written = ana.setData(path, 'x'.repeat(200_000));
    await ben.sync('/');
    expect(await ben.exists(path)).toMatchObject({ version: 0 });
    await cut.heal();
    expect(await written).toMatchObject({ version: 1, dataLength: 200_000 });
    expect((await zoo.verdict()).holds).toBe(true);
    expect(await zoo.figure('html')).toContain('The fault ends: partition ana');
  });

  test('with a chroot and a host that is down, a write is applied though its reply is lost', async () => {
    const direct = await join(zookeeper!);
    const root = await direct.create(`/upstream-${direct.sessionId}`);
    const zoo = await start(`${await stoppedServer()},${zookeeper}${root}`);
    const ana = await join(zoo.connectString, 'ana');
    await zoo.fault('when somebody writes /order-*: lose a reply to them');
    await expect(ana.create('/order-7')).rejects.toMatchObject({ definite: false });
    await direct.delete(`${root}/order-7`);
    await direct.delete(root);
  });

  test.each([
    ['expire ana', 'partition its client for longer'],
    ['kill server-1', 'A proxy supports, for clients: partition'],
    ['fail over for 1 s', 'A proxy supports'],
    ['when ana holds /lock: cut ana', "a lock's holder is unknown"],
  ])('"%s" is refused', async (fault, why) => {
    await expect((await start(zookeeper!)).fault(fault)).rejects.toThrow(why);
  });
});
