import { expect, onTestFinished, test } from 'vitest';
import { noPassword, noSession } from '../../zk/messages.ts';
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
