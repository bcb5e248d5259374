/** A client of Apache ZooKeeper behind a proxy that fails as networks do. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { editingRelay, type EditingRelay } from '../../../e2e/servers/editing-relay.ts';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { clientPresets } from '../../machines/session/behaviour.ts';
import { connect, type ClientOptions, type ZooKeeper } from '../client.ts';
import type { SessionEvents, WatchedEvent } from './listeners.ts';
import { faultProxy, type FaultProxy } from '../live/fault-proxy.ts';
import { serve } from '../serve/serve.ts';
import { readConnectString } from '../wire/servers.ts';
import { opCodes } from '../../zk/wire-codes.ts';

const server = zookeeper?.split(',')[0] ?? '';
const clients: ZooKeeper[] = [];
let proxy: FaultProxy;
let made = 0;

async function client(where: string, options: ClientOptions = {}): Promise<ZooKeeper> {
  const zk = await connect(where, { timeoutMs: 4000, ...options });
  clients.push(zk);
  return zk;
}

const behindProxy = (options: ClientOptions = {}) => client(`127.0.0.1:${proxy.address.port}`, options);
const fresh = (zk: ZooKeeper) => `/faults-${zk.sessionId}-${++made}`;
const next = <K extends keyof SessionEvents>(zk: ZooKeeper, type: K) =>
  new Promise<SessionEvents[K]>((resolve) => {
    const stop = zk.on(type, (event) => {
      stop();
      resolve(event);
    });
  });

/** Blocks the event loop, as a stopped process does. */
const standStill = (forMs: number) => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, forMs);

describe('a client', needs(anyZooKeeper), () => {
  beforeEach(async () => {
    proxy = await faultProxy(readConnectString(server).servers[0]!);
  });
  afterEach(async () => {
    for (const zk of clients.splice(0)) await zk.close();
    await proxy.close();
  });

  test('comes back to the same session, with its watches and what they missed', async () => {
    const [zk, other] = [await behindProxy(), await client(server)];
    const [missed, later] = [fresh(zk), fresh(zk)];
    const heard: WatchedEvent[] = [];
    const told = new Promise<void>((resolve) => {
      const watcher = (event: WatchedEvent) => heard.push(event) === 2 && resolve();
      void zk.exists(missed, watcher);
      void zk.exists(later, watcher);
    });
    const { sessionId } = zk;
    await zk.sync('/');
    const suspended = next(zk, 'suspended');
    proxy.cut();
    await suspended;
    await other.create(missed, '', { mode: 'ephemeral' });
    expect(zk.state).toBe('suspended');
    expect(await next(zk, 'connected')).toMatchObject({ sessionId });
    await other.create(later, '', { mode: 'ephemeral' });
    await told;
    expect(heard).toEqual([
      { type: 'NodeCreated', path: missed, state: 'connected' },
      { type: 'NodeCreated', path: later, state: 'connected' },
    ]);
  });

  test('reads once for each change when its watcher reads again, however often the connection breaks', async () => {
    const [zk, other] = [await behindProxy(), await client(server)];
    const path = await other.create(fresh(zk), '0', { mode: 'ephemeral' });
    const reads: string[] = [];
    const watch = async () => {
      const { data } = await zk.getData(path, () => void watch().catch(() => reads.push('failed')));
      reads.push(String(data));
    };
    await watch();
    /** The watch event comes before the first answer; the read that it causes is answered before the second. */
    const settled = async () => {
      await zk.sync(path);
      await zk.exists(path);
    };
    for (const change of ['1', '2', '3']) {
      const suspended = next(zk, 'suspended');
      proxy.cut();
      await suspended;
      await other.setData(path, change);
      await next(zk, 'connected');
      await settled();
    }
    await other.setData(path, '4');
    await settled();
    expect(reads).toEqual(['0', '1', '2', '3', '4']);
  });

  test('gets the missed events that each kind of watch reports', async () => {
    const [zk, other] = [await behindProxy(), await client(server)];
    const root = await other.create(fresh(zk));
    const at = (name: string) => `${root}/${name}`;
    for (const name of ['changed', 'deleted', 'parent', 'same', 'stays']) await other.create(at(name));
    const heard: string[] = [];
    const watcher = ({ type, path }: WatchedEvent) => heard.push(`${type} ${path.slice(root.length)}`);
    await Promise.all([
      ...['changed', 'deleted', 'same'].map((name) => zk.getData(at(name), watcher)),
      zk.getChildren(at('parent'), watcher),
      zk.exists(at('created'), watcher),
      zk.addWatch(at('stays'), 'persistent', watcher),
    ]);
    const suspended = next(zk, 'suspended');
    proxy.cut();
    await suspended;
    await other.setData(at('changed'), '1');
    await other.delete(at('deleted'));
    await other.create(at('created'));
    await other.create(at('parent/child'));
    await other.setData(at('stays'), '1');
    await next(zk, 'connected');
    await zk.sync('/');
    const missed = heard.splice(0).toSorted();
    expect(missed).toEqual([
      'NodeChildrenChanged /parent',
      'NodeCreated /created',
      'NodeDataChanged /changed',
      'NodeDeleted /deleted',
    ]);
    for (const name of ['changed', 'same', 'stays', 'stays']) await other.setData(at(name), '2');
    await zk.sync('/');
    expect(heard).toEqual(['NodeDataChanged /same', 'NodeDataChanged /stays', 'NodeDataChanged /stays']);
    for (const name of ['parent/child', 'parent', 'created', 'changed', 'same', 'stays', ''])
      await other.delete(name === '' ? root : at(name));
  });

  test('takes more watches along than a server would take in one frame', async () => {
    const zk = await behindProxy();
    const paths = Array.from({ length: 2800 }, (_, index) => `${fresh(zk)}-${'n'.repeat(380)}-${index}`);
    const heard: string[] = [];
    // A few at a time: a busy machine would keep the first waiting for longer than the session lasts.
    for (let at = 0; at < paths.length; at += 100)
      await Promise.all(paths.slice(at, at + 100).map((path) => zk.exists(path, ({ path }) => heard.push(path))));
    const suspended = next(zk, 'suspended');
    proxy.cut();
    await suspended;
    const picked = [paths[0]!, paths[1400]!, paths[2799]!];
    for (const path of picked) await zk.create(path, '', { mode: 'ephemeral' });
    expect(heard).toEqual(picked);
    expect(proxy.made()).toBe(2);
  });

  test('fails requests in flight with ConnectionLoss, and sends later ones after reconnecting', async () => {
    const zk = await behindProxy();
    proxy.freeze();
    const lost = zk.exists('/').catch((error: unknown) => error);
    const suspended = next(zk, 'suspended');
    proxy.cut();
    proxy.thaw();
    await suspended;
    expect(await lost).toMatchObject({ name: 'ConnectionLoss', definite: false });
    expect(await zk.exists('/')).not.toBeNull();
    expect(proxy.made()).toBe(2);
  });

  test('knows that a request which never left it did not happen', async () => {
    const zk = await behindProxy();
    const suspended = next(zk, 'suspended');
    await proxy.close();
    await suspended;
    const error: unknown = await zk.create(fresh(zk)).catch((error: unknown) => error);
    expect(error).toMatchObject({ name: 'ConnectionLoss', definite: true });
  });

  test('reports an unknown outcome for a request that was queued, sent and lost', async () => {
    const zk = await behindProxy();
    const suspended = next(zk, 'suspended');
    proxy.cut();
    await suspended;
    zk.on('connected', () => proxy.cut());
    const error: unknown = await zk.create(fresh(zk), '', { mode: 'ephemeral' }).catch((error: unknown) => error);
    expect(error).toMatchObject({ name: 'ConnectionLoss', definite: false });
  });

  test('closes in time over a connection that has gone silent', async () => {
    // The session machine waits for two thirds of the session timeout: here, longer than a test may take.
    const patient = await serve({ host: '127.0.0.1', port: 0, servers: 1, tickTimeMs: 4000, maxConnections: 0 });
    const silent = await faultProxy(readConnectString(patient.connectString).servers[0]!);
    const zk = await connect(`127.0.0.1:${silent.address.port}`, { timeoutMs: 80_000, closeWithinMs: 100 });
    expect(zk.timeoutMs).toBe(80_000);
    silent.freeze();
    await zk.close();
    expect(zk.state).toBe('closed');
    await silent.close();
    await patient.stop();
  });

  test('goes to another server of its list when one is gone, with the same session', async () => {
    const second = await faultProxy(readConnectString(server).servers[0]!);
    const zk = await client(`127.0.0.1:${proxy.address.port},127.0.0.1:${second.address.port}`);
    const { sessionId } = zk;
    const [used, other] = proxy.made() === 1 ? [proxy, second] : [second, proxy];
    expect([used.made(), other.made()]).toEqual([1, 0]);
    const connected = next(zk, 'connected');
    await used.close();
    expect((await connected).sessionId).toBe(sessionId);
    expect(other.made()).toBe(1);
    await zk.close();
    await other.close();
  });

  test('authenticates on every connection', async () => {
    const zk = await behindProxy();
    await zk.addAuth('digest', 'ana:secret');
    const path = await zk.create(fresh(zk), 'mine', { acl: [{ perms: 31, scheme: 'auth', id: '' }] });
    const suspended = next(zk, 'suspended');
    proxy.cut();
    await suspended;
    expect((await zk.getData(path)).data?.toString()).toBe('mine');
    await zk.delete(path);
  });

  test('does not take its own sleep for the silence of others', async () => {
    // Past the proxy, which would sleep as well. A silent server is hung up on after two thirds.
    const zk = await client(server, { timeoutMs: 3000 });
    let suspensions = 0;
    zk.on('suspended', () => suspensions++);
    await zk.exists('/');
    const answer = zk.exists('/');
    await new Promise((resolve) => setImmediate(resolve));
    standStill(2250);
    expect(await answer).not.toBeNull();
    expect(suspensions).toBe(0);
  });

  test('does not report connected after a pause longer than its session timeout', async () => {
    const zk = await client(server, { timeoutMs: 1000 });
    await zk.exists('/');
    expect(zk.state).toBe('connected');
    const answer = zk.exists('/');
    await new Promise((resolve) => setImmediate(resolve));
    standStill(2000);
    expect(zk.state).toBe('suspended');
    // The answer has been lying there since before the session ended.
    expect(await answer).not.toBeNull();
    expect(zk.state).toBe('suspended');
    expect(await next(zk, 'expired')).toEqual({ by: 'ensemble' });
  });

  test('learns that its session has expired once it reaches the ensemble', async () => {
    const zk = await behindProxy({ timeoutMs: 2000 });
    const other = await client(server);
    const path = await zk.create(fresh(zk), '', { mode: 'ephemeral' });
    const gone = new Promise((resolve) => void other.exists(path, resolve));
    proxy.freeze();
    expect(await gone).toMatchObject({ type: 'NodeDeleted' });
    expect(zk.state).toBe('suspended');
    const expired = next(zk, 'expired');
    proxy.thaw();
    expect(await expired).toEqual({ by: 'ensemble' });
    await expect(zk.exists('/')).rejects.toMatchObject({ name: 'SessionExpired' });
  });

  test('like that of 3.9.3 gives up at four thirds of its timeout if no server accepts its connections', async () => {
    const zk = await behindProxy({ timeoutMs: 900, behaviour: clientPresets.zooKeeper393 });
    await zk.exists('/');
    const began = performance.now();
    const expired = next(zk, 'expired');
    await proxy.close();
    expect(await expired).toEqual({ by: 'clock' });
    expect(performance.now() - began).toBeGreaterThan(1200 - 300);
  });

  test('like Curator or kazoo continues with a new session', async () => {
    const zk = await behindProxy({ timeoutMs: 2000, behaviour: clientPresets.curator5 });
    const { sessionId } = zk;
    const expired = next(zk, 'expired');
    proxy.freeze();
    await expired;
    const connected = next(zk, 'connected');
    proxy.thaw();
    expect((await connected).sessionId).not.toBe(sessionId);
    expect(await zk.exists('/')).not.toBeNull();
  });

  describe('whose server answers a reconnection with another session, as ClickHouse Keeper does', () => {
    let keeper: EditingRelay;
    let closed: Promise<unknown>;
    beforeEach(async () => {
      let heardClose: (value: unknown) => void;
      closed = new Promise((resolve) => (heardClose = resolve));
      keeper = await editingRelay(server, (frame) => {
        const isGreeting = frame.readInt32BE(0) === 0;
        if (!isGreeting && frame.readInt32BE(4) === opCodes.closeSession) heardClose(undefined);
        // In a greeting, the session's id comes after version, last zxid and timeout.
        return { pass: isGreeting ? frame.fill(0, 16, 24) : frame };
      });
    });
    afterEach(() => keeper.close());

    test('has lost its session and all that belonged to it, and closes the other', async () => {
      const zk = await client(keeper.hostPort);
      const lock = await zk.lock(fresh(zk));
      const expired = next(zk, 'expired');
      keeper.cut();
      expect(await expired).toEqual({ by: 'ensemble' });
      expect([zk.state, zk.sessionId]).toEqual(['expired', '0x0']);
      await expect(zk.exists('/')).rejects.toMatchObject({ name: 'SessionExpired' });
      expect(lock.state).toBe('lost');
      await closed;
    });

    test('like Curator continues in a session that it requested', async () => {
      const zk = await client(keeper.hostPort, { behaviour: clientPresets.curator5 });
      const { sessionId } = zk;
      const lock = await zk.lock(fresh(zk));
      const [expired, connected] = [next(zk, 'expired'), next(zk, 'connected')];
      keeper.cut();
      await expired;
      await closed;
      expect((await connected).sessionId).not.toBe(sessionId);
      expect(lock.state).toBe('lost');
      expect(await zk.exists('/')).not.toBeNull();
    });
  });
});
