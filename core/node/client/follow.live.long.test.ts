/** Following a znode of Apache ZooKeeper through whatever happens to it, to the connection and to the session. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { editingRelay } from '../../../e2e/servers/editing-relay.ts';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { opCodes } from '../../zk/wire-codes.ts';
import { clientPresets, connect, type ClientOptions, type Znode, type ZooKeeper } from '../client.ts';
import { faultProxy, type FaultProxy } from '../live/fault-proxy.ts';
import { readConnectString } from '../wire/servers.ts';

const server = zookeeper?.split(',')[0] ?? '';
const clients: ZooKeeper[] = [];
let proxy: FaultProxy;
let operator: ZooKeeper;
let path: string;
let made = 0;

async function client(where: string, options: ClientOptions = {}): Promise<ZooKeeper> {
  const zk = await connect(where, { timeoutMs: 4000, ...options });
  clients.push(zk);
  return zk;
}

const behindProxy = (options?: ClientOptions) => client(`127.0.0.1:${proxy.address.port}`, options);
const heard = (zk: ZooKeeper, type: 'suspended' | 'connected' | 'expired') =>
  new Promise((resolve) => zk.on(type, resolve));

/** Keeps what it is told. */
function follower() {
  const told: (string | null)[] = [];
  return { told, listener: (znode: Znode | null) => void told.push(znode && String(znode.data)) };
}

describe('following a znode', needs(anyZooKeeper), () => {
  beforeEach(async () => {
    proxy = await faultProxy(readConnectString(server).servers[0]!);
    operator = await client(server);
    path = `/follow-${operator.sessionId}-${++made}`;
  });
  afterEach(async () => {
    for (const zk of clients.splice(0)) await zk.close();
    await proxy.close();
  });

  test('reports the data, each change and the deletion, with one request each', async () => {
    const asked: number[] = [];
    const relay = await editingRelay(server, (frame) => {
      if (frame.readInt32BE(0) > 0) asked.push(frame.readInt32BE(4));
      return { pass: frame };
    });
    const zk = await client(relay.hostPort);
    const { told, listener } = follower();
    const stop = await zk.follow(path, listener);
    expect(told).toEqual([null]);
    const changes = [
      () => operator.create(path, 'blue'),
      () => operator.setData(path, 'green'),
      () => operator.delete(path),
      () => operator.create(path, 'red', { mode: 'ephemeral' }),
    ];
    for (const [index, change] of changes.entries()) {
      await change();
      await expect.poll(() => told.length, { interval: 5 }).toBe(index + 2);
    }
    expect(told).toEqual([null, 'blue', 'green', null, 'red']);
    const { getData, exists } = opCodes;
    expect(asked).toEqual([getData, exists, getData, getData, exists, getData]);
    stop();
    await operator.setData(path, 'black');
    await zk.sync(path);
    await zk.exists(path);
    expect(told).toHaveLength(5);
    relay.close();
  });

  test.each(['zooKeeper38', 'kazoo28'] as const)(
    'catches up on changes made while it was cut off, as %s',
    async (preset) => {
      const zk = await behindProxy({ behaviour: clientPresets[preset] });
      await operator.create(path, '0', { mode: 'ephemeral' });
      const { told, listener } = follower();
      await zk.follow(path, listener);
      for (const change of ['1', '1']) {
        const [suspended, connected] = [heard(zk, 'suspended'), heard(zk, 'connected')];
        proxy.cut();
        await suspended;
        if (change !== told.at(-1)) await operator.setData(path, change);
        await connected;
        await expect.poll(() => told.at(-1), { interval: 5 }).toBe(change);
      }
      await operator.delete(path);
      await operator.create(path, '2', { mode: 'ephemeral' });
      await expect.poll(() => told.at(-1), { interval: 5 }).toBe('2');
      expect(told.filter((value) => value !== null)).toEqual(['0', '1', '2']);
    },
  );

  test('reads again when the connection takes the answer with it', async () => {
    const zk = await behindProxy();
    await operator.create(path, 'blue', { mode: 'ephemeral' });
    const { told, listener } = follower();
    await zk.follow(path, listener);
    const cut = proxy.cutInMidFrame();
    await operator.setData(path, 'green');
    await cut;
    const lost = proxy.cutInMidFrame();
    await lost;
    await expect.poll(() => told, { interval: 5 }).toEqual(['blue', 'green']);
  });

  test.each(['curator5', 'kazoo28'] as const)('continues in the next session, as %s', async (preset) => {
    const zk = await behindProxy({ timeoutMs: 600, behaviour: clientPresets[preset] });
    await operator.create(path, 'blue');
    const { told, listener } = follower();
    await zk.follow(path, listener);
    const ephemeral = await zk.create(`${path}/ephemeral`, '', { mode: 'ephemeral' });
    const gone = new Promise((resolve) => void operator.exists(ephemeral, resolve));
    const [expired, connected] = [heard(zk, 'expired'), heard(zk, 'connected')];
    proxy.freeze();
    await gone;
    await operator.setData(path, 'green');
    proxy.thaw();
    await expired;
    await connected;
    await expect.poll(() => told, { interval: 5 }).toEqual(['blue', 'green']);
    await operator.delete(path);
    await expect.poll(() => told, { interval: 5 }).toEqual(['blue', 'green', null]);
  });

  test('reports a final expiry to its callback', async () => {
    const zk = await behindProxy({ timeoutMs: 900, behaviour: clientPresets.zooKeeper393 });
    const ended = new Promise((resolve) => void zk.follow(path, () => {}, resolve));
    await zk.exists(path).then(() => zk.exists(path));
    await proxy.close();
    expect(await ended).toMatchObject({
      name: 'SessionExpired',
      message: `follow ${path}: SessionExpired, the session has expired or was closed`,
    });
    await expect(zk.follow(path, () => {})).rejects.toMatchObject({ name: 'SessionExpired' });
  });

  test('reports losing permission to read', async () => {
    // Newer servers send no event to those who may not read: only a client that reads again hears of it.
    const zk = await behindProxy({ behaviour: clientPresets.kazoo28 });
    await operator.addAuth('digest', 'ana:secret');
    await operator.create(path, 'blue', { mode: 'ephemeral' });
    const ended = new Promise((resolve) => void zk.follow(path, () => {}, resolve));
    await zk.exists(path);
    await operator.setAcl(path, [{ perms: 31, scheme: 'auth', id: '' }]);
    proxy.cut();
    expect(await ended).toMatchObject({ name: 'NoAuth' });
    await expect(zk.follow(path, () => {})).rejects.toMatchObject({ name: 'NoAuth' });
  });

  test('ends silently on close()', async () => {
    const zk = await client(server);
    const told: unknown[] = [];
    await zk.create(path, '', { mode: 'ephemeral' });
    await zk.follow(
      path,
      () => told.push('told'),
      () => told.push('ended'),
    );
    await zk.close();
    expect(told).toEqual(['told']);
    await expect(zk.follow(path, () => {})).rejects.toMatchObject({ name: 'SessionExpired' });
  });
});
