/** Behind a relay that answers as ZooKeeper 3.4 does. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { asZooKeeper34, editingRelay, type EditingRelay } from '../../../e2e/servers/editing-relay.ts';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { connect, type ZooKeeper } from '../client.ts';

const server = zookeeper?.split(',')[0] ?? '';

describe('on ZooKeeper 3.4', needs(anyZooKeeper), () => {
  let old: EditingRelay;
  let clients: ZooKeeper[];
  let path: string;
  beforeEach(async () => {
    old = await editingRelay(server, asZooKeeper34);
    clients = await Promise.all([1, 2].map(() => connect(old.hostPort, { timeoutMs: 4000 })));
    path = `/old-${clients[0]!.sessionId}/a/b`;
  });
  afterEach(async () => {
    for (const zk of clients) await zk.close();
    old.close();
  });

  test('locks exclude each other, and the connection breaks once at most', async () => {
    const [ana, bo] = clients as [ZooKeeper, ZooKeeper];
    const suspended: string[] = [];
    for (const zk of clients) zk.on('suspended', () => suspended.push(zk.sessionId));
    const first = await ana.lock(path);
    const waiting = bo.lock(path);
    await expect.poll(() => ana.getChildren(path), { interval: 5 }).toHaveLength(2);
    expect(first.state).toBe('held');
    await first.release();
    const second = await waiting;
    expect(second.token).toBeGreaterThan(first.token);
    await second.release();
    await (await ana.semaphore(`${path}/permits`, 2)).release();
    expect(await bo.lead(`${path}/leader`, () => 'led')).toBe('led');
    expect(suspended.toSorted()).toEqual([...new Set(suspended)].toSorted());
  });

  test('create2 says what has come into being', async () => {
    const [ana] = clients as [ZooKeeper];
    const { stat } = await ana.create2(path.slice(0, path.indexOf('/', 1)), 'hello', { mode: 'ephemeral' });
    expect(stat).toMatchObject({ version: 0, dataLength: 5 });
  });
});
