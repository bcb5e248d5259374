/** Servers that say no. recipe-errors.live.long.test.ts tries every error on every request. */
import { randomUUID } from 'node:crypto';
import { describe, test, type TestContext } from 'vitest';
import { createActor, waitFor } from 'xstate';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { connect, type ClientOptions } from '../client.ts';
import { refusingRelay } from '../fixtures/refusing-relay.ts';
import { collectWarnings } from '../fixtures/warnings.ts';
import { invoke, stuckWork } from '../machines/fixtures/invoke.ts';
import { lockOn, sessionOn, withLock } from '../machines/zookeeper.ts';

const server = zookeeper?.split(',')[0] ?? '';
const fresh = () => `/${randomUUID()}`;
const allBut = (perms: number) => [{ perms: 31 - perms, scheme: 'world', id: 'anyone' }];
const mayDelete = 8;

async function client({ onTestFinished }: TestContext, where = server, options: ClientOptions = {}) {
  const zk = await connect(where, { timeoutMs: 4000, ...options });
  onTestFinished(zk.close);
  return zk;
}

describe.concurrent('on a real ZooKeeper', needs(anyZooKeeper), () => {
  const warnings = collectWarnings();
  const about = (text: string) => warnings.filter((warning) => warning.includes(text));

  test('a forbidden release warns once, and succeeds when it is allowed', async (context) => {
    const zk = await client(context);
    const path = await zk.create(fresh(), '', { acl: allBut(mayDelete) });
    await (await zk.lock(path)).release();
    const warning = `can’t release the lock on ${path}: NoAuth, an ACL denies permission. The client keeps trying while its session lasts`;
    context.expect(about(path)).toEqual([warning]);
    await zk.setAcl(path, allBut(0));
    await zk.lock(path);
    context.expect(about(path)).toEqual([warning]);
  });

  test('a lock names the refusal of an ancestor, and leaves nothing to warn of', async (context) => {
    const zk = await client(context);
    const path = await zk.create(fresh(), '', { acl: allBut(31) });
    for (const below of [path, `${path}/a/b/c`])
      await context.expect(zk.lock(below)).rejects.toThrow(`lock ${below}: NoAuth, an ACL denies permission`);
    await zk.sync('/');
    context.expect(about(path)).toEqual([]);
  });

  test('the creation of a chroot is retried too', async (context) => {
    const relay = await refusingRelay(server);
    context.onTestFinished(relay.close);
    let creates = 0;
    relay.refuse = ({ op }) => (op === 'create' && ++creates === 1 ? 'Throttled' : undefined);
    await (await client(context, relay.hostPort + fresh())).lock('/a');
    context.expect(creates).toBe(2);
  });

  test('watches that can’t be renewed get a warning, and miss nothing', async (context) => {
    const relay = await refusingRelay(server);
    context.onTestFinished(relay.close);
    const zk = await client(context, relay.hostPort, { maxRequestBytes: 100 });
    const other = await client(context);
    const paths = [await other.create(fresh()), await other.create(fresh())];
    const changed: string[] = [];
    for (const path of paths) await zk.getData(path, (event) => changed.push(event.path));
    const isSecond = (request: object) => JSON.stringify(request).includes(paths[1]!);
    relay.refuse = (request) =>
      isSecond(request) && !about('can’t renew the watches: Throttled')[0] ? 'Throttled' : undefined;
    relay.cut();
    for (const path of paths) await other.setData(path, '');
    await context.expect.poll(() => changed).toEqual(paths);
  });

  test('an ACL protects every znode that a recipe creates, including the chroot', async (context) => {
    const root = fresh();
    const auth = [{ scheme: 'digest', auth: 'ana:secret' }];
    const acl = [{ perms: 31, scheme: 'auth', id: '' }];
    const zk = await client(context, `${server}${root}/app`, { auth });
    await zk.lock('/a/lock', { acl });
    await zk.readLock('/b', { acl });
    await zk.semaphore('/c', 2, { acl });
    await zk.register('/d/ana', '', { acl });
    const [leader, job] = [stuckWork(context), stuckWork(context)];
    void zk.lead('/e', leader.work, { acl });
    const session = createActor(sessionOn(`${server}${root}/app`, { auth })).start();
    context.onTestFinished(() => void session.stop());
    invoke(withLock(session, '/f', job.work, { acl }));
    const actor = createActor(lockOn(session), { input: { path: '/g', acl } }).start();
    actor.send({ type: 'acquire' });
    await Promise.all([leader.started, job.started, waitFor(actor, (snapshot) => snapshot.matches('held'))]);

    const owner = await client(context, server, { auth });
    const stranger = await client(context);
    const paths = [root];
    for (const path of paths) {
      paths.push(...(await owner.getChildren(path)).map((name) => `${path}/${name}`));
      await context.expect(stranger.setData(path, '')).rejects.toMatchObject({ name: 'NoAuth' });
    }
    context.expect(paths).toHaveLength(17);
  });
});
