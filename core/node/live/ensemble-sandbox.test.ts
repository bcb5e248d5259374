import { expect, onTestFinished, test } from 'vitest';
import { editingRelay, type Edit } from '../../../e2e/servers/editing-relay.ts';
import { noPassword, noSession } from '../../zk/messages.ts';
import { opCodes } from '../../zk/wire-codes.ts';
import { connect } from '../client.ts';
import { startEnsemble } from '../testing.ts';
import { readConnectString } from '../wire/servers.ts';
import { ensembleSandbox } from './ensemble-sandbox.ts';

test.each([
  ['deleted below a path that the run created', '/new', [], []],
  ['reported elsewhere', '', ['lock'], [expect.stringContaining('/lock was kept, because the reply')]],
])('a znode whose create got no reply is %s', async (_what, chroot, left, notes) => {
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
  await expect.poll(() => zk.exists(`${chroot}/lock`)).not.toBeNull();
  expect(await sandbox.cleanUp()).toEqual(notes);
  expect((await zk.getChildren('/')).sort()).toEqual([...left, 'zookeeper']);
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
    expect(await zk.exists(chroot)).toEqual(before);
  },
);
