import { expect, onTestFinished, test } from 'vitest';
import { editingRelay, errorReply, type Edit } from '../../../e2e/servers/editing-relay.ts';
import { errors } from '../../zk/errors.ts';
import { noPassword, noSession } from '../../zk/messages.ts';
import { opCodes } from '../../zk/wire-codes.ts';
import { connect, type ZooKeeper } from '../client.ts';
import { startEnsemble } from '../testing.ts';
import { readConnectString } from '../wire/servers.ts';
import { ensembleSandbox } from './ensemble-sandbox.ts';

test.each(['', '/new'])('a znode whose create got no reply is deleted, with the path %j', async (chroot) => {
  const zoo = await startEnsemble();
  onTestFinished(() => zoo.close());
  const zk = await connect(zoo.connectString);
  onTestFinished(() => zk.close());
  const { servers } = readConnectString(zoo.connectString);
  const sandbox = ensembleSandbox({ servers, chroot, auth: [], denied() {} });
  await sandbox.setUp();
  const connection = sandbox.dial(servers[0]!, {
    opened: () =>
      connection.send({
        type: 'connect',
        lastZxidSeen: 0,
        timeoutMs: 4000,
        sessionId: noSession,
        password: noPassword,
      }),
    received() {
      connection.send({
        type: 'request',
        xid: 1,
        request: { op: 'create', path: '/lock', data: '', mode: 'persistent' },
      });
      connection.drop();
    },
    ended() {},
  });
  const own = (await zk.getChildren(chroot || '/')).find((name) => name.startsWith('zootrope-'));
  await expect.poll(() => zk.exists(`${chroot}/${own}/lock`)).not.toBeNull();
  expect(await sandbox.cleanUp()).toEqual([]);
  expect(await zk.getChildren('/')).toEqual(['zookeeper']);
});

test.each<[string, (zk: ZooKeeper) => Promise<unknown>]>([
  ['written to', (zk) => zk.setData('/new', 'mine')],
  ['added a child to', (zk) => zk.create('/new/mine')],
  ['set an ACL on', (zk) => zk.setAcl('/new', [{ perms: 31, scheme: 'world', id: 'anyone' }])],
  [
    'replaced',
    async (zk) => {
      for (const child of await zk.getChildren('/new')) await zk.delete(`/new/${child}`);
      await zk.delete('/new');
      await zk.create('/new');
    },
  ],
])('a path that the run created is kept once another client has %s it', async (_what, use) => {
  const zoo = await startEnsemble();
  onTestFinished(() => zoo.close());
  const zk = await connect(zoo.connectString);
  onTestFinished(() => zk.close());
  const sandbox = ensembleSandbox({ ...readConnectString(`${zoo.connectString}/new`), auth: [], denied() {} });
  await sandbox.setUp();
  await use(zk);
  expect(await sandbox.cleanUp()).toEqual(['/new was kept, because another client uses it']);
  expect(await zk.exists('/new')).not.toBeNull();
});

/** ZooKeeper 3.9 refuses `exists` on an unreadable znode, as every version refuses `getData`. */
const checkingReadOnTeams: Edit = (frame) => {
  const asksForTeams = frame.readInt32BE(4) === opCodes.exists && String(frame.subarray(12, -1)) === '/teams';
  if (asksForTeams) frame.writeInt32BE(opCodes.getData, 4);
  return { pass: frame };
};

test.each(['/teams/a', '/teams/a/new/run', '/teams/new'])(
  '%s can be used although /teams is unreadable',
  async (chroot) => {
    const zoo = await startEnsemble();
    onTestFinished(() => zoo.close());
    const relay = await editingRelay(zoo.connectString, checkingReadOnTeams);
    onTestFinished(relay.close);
    const zk = await connect(relay.hostPort);
    onTestFinished(() => zk.close());
    const allButRead = 30;
    await zk.create('/teams', '', { acl: [{ perms: allButRead, scheme: 'world', id: 'anyone' }] });
    await zk.create('/teams/a');
    await expect(zk.exists('/teams')).rejects.toMatchObject({ name: 'NoAuth' });
    const before = await zk.exists(chroot);

    const sandbox = ensembleSandbox({ ...readConnectString(relay.hostPort + chroot), auth: [], denied() {} });
    await sandbox.setUp();
    expect(await zk.exists(chroot)).not.toBeNull();
    expect(await sandbox.cleanUp()).toEqual([]);
    expect((await zk.exists(chroot))?.czxid).toBe(before?.czxid);
  },
);

test('the cleanup waits for a server that restarts', { tags: 'nightly', timeout: 30_000 }, async () => {
  const zoo = await startEnsemble();
  onTestFinished(() => zoo.close());
  const settings = { ...readConnectString(`${zoo.connectString}/run`), auth: [], denied() {} };
  const sandbox = ensembleSandbox(settings);
  await sandbox.setUp();
  await zoo.fault('restart the server for 4 s');
  expect(await sandbox.cleanUp()).toEqual([]);
  const zk = await connect(zoo.connectString);
  onTestFinished(() => zk.close());
  expect(await zk.getChildren('/')).toEqual(['zookeeper']);
});

test('the cleanup carries on after it has lost its connection during a delete', async () => {
  const zoo = await startEnsemble();
  onTestFinished(() => zoo.close());
  let deletes = 0;
  const relay = await editingRelay(zoo.connectString, (frame) =>
    frame.readInt32BE(4) === opCodes.delete && ++deletes === 1
      ? { refuse: errorReply(frame, errors.ConnectionLoss.code) }
      : { pass: frame },
  );
  onTestFinished(relay.close);
  const sandbox = ensembleSandbox({ ...readConnectString(`${relay.hostPort}/a/b`), auth: [], denied() {} });
  await sandbox.setUp();
  expect(await sandbox.cleanUp()).toEqual([]);
  const zk = await connect(zoo.connectString);
  onTestFinished(() => zk.close());
  expect([deletes, await zk.getChildren('/')]).toEqual([4, ['zookeeper']]);
});
