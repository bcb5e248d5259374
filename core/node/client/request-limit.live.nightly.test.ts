/** Requests that are larger than a server takes: it answers them by hanging up. */
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { anyZooKeeper, startableZooKeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { relay } from '../../../e2e/servers/relay.ts';
import type { RunningZooKeeper } from '../../../e2e/servers/running-zookeeper.ts';
import { startZooKeeper } from '../../../e2e/servers/start-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { connect, type ClientOptions, type ZooKeeper } from '../client.ts';

/** Long sessions: on a busy machine, handling a megabyte can keep the client from sending pings for seconds. */
const [timeoutMs, tickTimeMs] = [40_000, 2000];
const clients: ZooKeeper[] = [];

async function client(where: string, options: ClientOptions = {}): Promise<ZooKeeper> {
  const zk = await connect(where, { timeoutMs, ...options });
  clients.push(zk);
  return zk;
}

afterEach(async () => {
  for (const zk of clients.splice(0)) await zk.close();
});

describe('a request that is too large', needs(anyZooKeeper), () => {
  let server = '';
  beforeAll(async () => {
    const { hostPort, stop } = await startZooKeeper({ tickTimeMs });
    server = hostPort.split(',')[0]!;
    return stop;
  });

  const large = Buffer.alloc(1_200_000);
  const long = `/${'n'.repeat(1_200_000)}`;

  test.each<[string, (zk: ZooKeeper) => Promise<unknown>]>([
    ['setData', (zk) => zk.setData('/', large)],
    [
      'multi',
      (zk) => zk.multi([1, 2].map(() => ({ op: 'setData', path: '/', data: large.subarray(600_000), version: 0 }))),
    ],
    ['addAuth', (zk) => zk.addAuth('digest', large)],
    ['exists', (zk) => zk.exists(long)],
    ['register', (zk) => zk.register('/large/web', large)],
    ['lock', (zk) => zk.lock(long)],
    ['lead', (zk) => zk.lead(long, () => 1)],
  ])('fails at once in %s, and costs neither the connection nor a lock', async (_name, call) => {
    const zk = await client(server);
    const lock = await zk.lock('/large/lock');
    const message = /the request has 120\d{4} bytes, and a server takes 1048575 \(maxRequestBytes/;
    await expect(call(zk)).rejects.toMatchObject({
      name: 'MarshallingError',
      definite: true,
      message: expect.stringMatching(message) as string,
    });
    expect([lock.state, lock.signal.aborted]).toEqual(['held', false]);
  });

  test('is one of which the watch could not be set again', async () => {
    const zk = await client(server);
    const path = `/${'n'.repeat(0xfffff - 20)}`;
    expect(await zk.exists(path)).toBeNull();
    await expect(zk.exists(path, () => {})).rejects.toMatchObject({ name: 'MarshallingError' });
  });
});

describe('on a server with a limit of its own', needs(startableZooKeeper), () => {
  const started: RunningZooKeeper[] = [];
  const withLimit = async (bytes: number) => {
    started.push(await startZooKeeper({ tickTimeMs, settings: { properties: { 'jute.maxbuffer': bytes } } }));
    return started.at(-1)!.hostPort;
  };
  let [small, big] = ['', ''];
  beforeAll(async () => {
    [small, big] = await Promise.all([withLimit(100_000), withLimit(4_000_000)]);
  });
  afterAll(() => Promise.all(started.map((keeper) => keeper.stop())));

  test('watches are renewed in requests that it takes', async () => {
    const between = await relay(small);
    onTestFinished(between.close);
    const zk = await client(between.hostPort, { maxRequestBytes: 100_000 });
    const paths = Array.from({ length: 1200 }, (_, index) => `/${'n'.repeat(100)}-${index}`);
    const created: string[] = [];
    await Promise.all(paths.map((path) => zk.exists(path, () => created.push(path))));
    between.cut();
    await (await client(small)).create(paths.at(-1)!);
    await expect.poll(() => created).toEqual([paths.at(-1)]);
    expect(between.connections).toHaveLength(2);
  });

  test('larger requests are sent when the limit is raised', async () => {
    const zk = await client(big, { maxRequestBytes: 4_000_000 });
    await zk.create('/large', Buffer.alloc(3_000_000, 1));
    expect((await zk.getData('/large')).data).toHaveLength(3_000_000);
  });

  test.each<[string, (zk: ZooKeeper) => Promise<unknown>]>([
    ['a registration', (zk) => zk.register('/large/web', Buffer.alloc(200_000))],
    ['a lock', (zk) => zk.lock(`/${'n'.repeat(200_000)}`)],
  ])('%s that can never be taken ends, and says why', async (_name, call) => {
    const zk = await client(small);
    await expect(call(zk)).rejects.toMatchObject({
      name: 'MarshallingError',
      definite: false,
      message: expect.stringMatching(/3 connections in a row broke.*jute\.maxbuffer may be smaller/) as string,
    });
    expect(await zk.register('/large/web', 'small enough')).toBeDefined();
  });
});
