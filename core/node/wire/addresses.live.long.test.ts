/** One name for several servers, of which some are sick: they take connections and never answer. */
import dns from 'node:dns';
import { once } from 'node:events';
import { createServer, type Server, type Socket } from 'node:net';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { findLoopbackAddress } from '../../../e2e/servers/find-system-feature.ts';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { connect } from '../client.ts';
import { faultProxy, type FaultProxy } from '../live/fault-proxy.ts';
import { checkReachable } from './reach.ts';
import { readConnectString } from './servers.ts';

const server = zookeeper?.split(',')[0] ?? '';
const aliases = await Promise.all(['127.0.0.2', '127.0.0.3'].map(findLoopbackAddress));
const sick: Server[] = [];
const sockets = new Set<Socket>();
let proxy: FaultProxy | undefined;

/** Makes `zk.test` stand for these addresses, in this process. */
function resolveTo(addresses: () => string[]): void {
  const found = () => addresses().map((address) => ({ address, family: 4 }));
  vi.spyOn(dns, 'lookup').mockImplementation(((_name: string, _options: unknown, done: (...found: unknown[]) => void) =>
    process.nextTick(done, null, found())) as typeof dns.lookup);
  vi.spyOn(dns.promises, 'lookup').mockImplementation((() => Promise.resolve(found())) as never);
}

/** @returns how many connections it has had. */
async function mute(host: string, port: number): Promise<() => number> {
  let taken = 0;
  const listener = createServer((socket) => {
    taken++;
    sockets.add(socket.on('error', () => {}));
  }).listen(port, host);
  await once(listener, 'listening');
  sick.push(listener);
  return () => taken;
}

afterEach(async () => {
  vi.restoreAllMocks();
  for (const socket of sockets) socket.destroy();
  for (const listener of sick.splice(0)) listener.close();
  await proxy?.close();
});

describe('of a name with several addresses', needs(anyZooKeeper, ...aliases), () => {
  test('each is tried once before any is tried again', async () => {
    proxy = await faultProxy(readConnectString(server).servers[0]!);
    const { port } = proxy.address;
    const taken = await Promise.all(['127.0.0.2', '127.0.0.3'].map((host) => mute(host, port)));
    resolveTo(() => ['127.0.0.2', '127.0.0.3', '127.0.0.1']);
    const options = { timeoutMs: 1500, connectWithinMs: 60_000 };
    const clients = await Promise.all(Array.from({ length: 8 }, () => connect(`zk.test:${port}`, options)));
    for (const count of taken) expect(count()).toBeLessThanOrEqual(clients.length);
    await Promise.all(clients.map((zk) => zk.close()));
    await checkReachable([{ host: 'zk.test', port }], 1500);
  });

  test('the new ones are used when they change', async () => {
    proxy = await faultProxy(readConnectString(server).servers[0]!);
    const { port } = proxy.address;
    const taken = await mute('127.0.0.2', port);
    resolveTo(() => (taken() === 0 ? ['127.0.0.2'] : ['127.0.0.1']));
    const zk = await connect(`zk.test:${port}`, { timeoutMs: 1000, connectWithinMs: 60_000 });
    expect([zk.state, taken()]).toEqual(['connected', 1]);
    await zk.close();
  });
});
