/** Whatever fails at once leaves the event loop a turn: `for (;;) try { await … } catch {}` must not stop a whole program. */
import { afterAll, describe, expect, test } from 'vitest';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { clientPresets, connect, type ClientBehaviour, type ZooKeeper } from '../client.ts';
import { faultProxy, type FaultProxy } from '../live/fault-proxy.ts';
import { readConnectString } from '../wire/servers.ts';

const server = zookeeper?.split(',')[0] ?? '';
const ended: ZooKeeper[] = [];
const proxies: FaultProxy[] = [];
afterAll(async () => {
  await Promise.all(ended.map((zk) => zk.close()));
  await Promise.all(proxies.map((proxy) => proxy.close()));
});

/** Tries again as soon as it fails. @returns whether anything else had its turn meanwhile. */
async function leavesTime(call: () => unknown): Promise<boolean> {
  const others = { hadTurn: false };
  setImmediate(() => (others.hadTurn = true));
  for (let tries = 0; tries < 1000 && !others.hadTurn; tries++)
    try {
      await call();
    } catch {
      // Next time.
    }
  return others.hadTurn;
}

/** With so short a session, a busy machine may lose the connection meanwhile. */
async function createSurely(zk: ZooKeeper, path: string): Promise<string> {
  for (;;)
    try {
      return await zk.create(path, '', { mode: 'ephemeralSequential' });
    } catch (error) {
      if ((error as Error).name !== 'ConnectionLoss') throw error;
    }
}

/** @returns a client that has just been told that its session has expired. */
async function expired(behaviour: ClientBehaviour): Promise<ZooKeeper> {
  const proxy = await faultProxy(readConnectString(server).servers[0]!);
  proxies.push(proxy);
  const zk = await connect(`127.0.0.1:${proxy.address.port}`, { timeoutMs: 2000, behaviour });
  const other = await connect(server);
  const path = await createSurely(zk, '/ended-');
  const gone = new Promise((resolve) => void other.exists(path, resolve));
  const told = new Promise((resolve) => zk.on('expired', resolve));
  proxy.freeze();
  await gone;
  proxy.thaw();
  await told;
  await other.close();
  return zk;
}

const endings = {
  async closed() {
    const zk = await connect(server);
    await zk.close();
    return zk;
  },
  expired: () => expired(clientPresets.zooKeeper38),
  async authFailed() {
    const zk = await connect(server);
    const failed = new Promise((resolve) => zk.on('authFailed', resolve));
    await zk.addAuth('no-such-scheme', '').catch(() => {});
    await failed;
    return zk;
  },
};

const calls: Record<string, (zk: ZooKeeper) => unknown> = {
  create: (zk) => zk.create('/a'),
  create2: (zk) => zk.create2('/a'),
  delete: (zk) => zk.delete('/a'),
  exists: (zk) => zk.exists('/a'),
  getData: (zk) => zk.getData('/a'),
  setData: (zk) => zk.setData('/a', ''),
  getChildren: (zk) => zk.getChildren('/a'),
  getChildren2: (zk) => zk.getChildren2('/a'),
  getAcl: (zk) => zk.getAcl('/a'),
  setAcl: (zk) => zk.setAcl('/a', []),
  sync: (zk) => zk.sync('/a'),
  multi: (zk) => zk.multi([]),
  addAuth: (zk) => zk.addAuth('digest', 'a:b'),
  addWatch: (zk) => zk.addWatch('/a', 'persistent', () => {}),
  removeWatches: (zk) => zk.removeWatches('/a'),
  getEphemerals: (zk) => zk.getEphemerals(),
  getAllChildrenNumber: (zk) => zk.getAllChildrenNumber('/a'),
  whoAmI: (zk) => zk.whoAmI(),
  lock: (zk) => zk.lock('/a'),
  readLock: (zk) => zk.readLock('/a'),
  semaphore: (zk) => zk.semaphore('/a', 2),
  lead: (zk) => zk.lead('/a', () => {}),
  register: (zk) => zk.register('/a'),
  follow: (zk) => zk.follow('/a', () => {}),
  close: (zk) => zk.close(),
};

describe('a program that tries again as soon as it fails goes on with all else', needs(anyZooKeeper), () => {
  test.each(Object.entries(endings))('when its session is %s', async (_name, end) => {
    const zk = await end();
    ended.push(zk);
    const functions = Object.entries(zk).filter(([name, value]) => typeof value === 'function' && name !== 'on');
    expect(Object.keys(calls).toSorted()).toEqual(functions.map(([name]) => name).toSorted());
    const stuck: string[] = [];
    for (const [name, call] of Object.entries(calls)) if (!(await leavesTime(() => call(zk)))) stuck.push(name);
    expect(stuck).toEqual([]);
  });

  test('and gets the session that its preset opens after one that has expired', async () => {
    const zk = await expired(clientPresets.kazoo28);
    ended.push(zk);
    let tries = 0;
    while (tries < 1000 && !(await zk.exists('/').catch(() => null))) tries++;
    expect(tries).toBeLessThan(1000);
  });

  test('when its arguments are wrong, or it has given up already', async () => {
    const zk = await connect(server);
    ended.push(zk);
    const wrong = {
      version: () => zk.delete('/a', 0.5),
      data: () => zk.create('/a', 42 as unknown as string),
      operations: () => zk.multi(undefined as unknown as []),
      options: () => zk.create('/a', '', null as unknown as object),
      path: () => zk.lock('a'),
      permits: () => zk.semaphore('/a', 0),
      signal: () => zk.lock('/a', { signal: AbortSignal.abort() }),
      'signal of a leader': () => zk.lead('/a', () => {}, { signal: AbortSignal.abort() }),
      listener: () => zk.follow('/a', undefined as unknown as () => void),
      'path of a registration': () => zk.register('a'),
      'connect string': () => connect('localhost:port'),
      'options of connect': () => connect(server, { timeoutMs: -1 }),
      'trace that cannot be written': () => connect(server, { trace: '/no/such/folder/ana.ndjson' }),
    };
    const stuck: string[] = [];
    for (const [name, call] of Object.entries(wrong)) if (!(await leavesTime(call))) stuck.push(name);
    expect(stuck).toEqual([]);
  });
});
